import { Document, isSeq, visit } from 'yaml'
import type { Recipe } from '@hsmlab/scenario'
import { withoutSecrets } from '@hsmlab/scenario/engine'
import { type Plan, stepFaultsOf, testOf } from '../plan/plan.ts'

const DURATIONS = ['timeout', 'stall', 'lease', 'watch', 'within']

/** Generates a scenario that repeats one run of the search. It fails until the program is fixed. */
export const scenarioOf = (
  name: string,
  description: string,
  plan: Plan,
  recipe: Recipe,
  variables: NodeJS.ProcessEnv,
): string => {
  const { setup, strict, steps, subject } = recipe
  const test = testOf(plan)
  const scenario = {
    name,
    description,
    strict,
    ...(Object.keys(setup).length > 0 && { setup }),
    duration: '100ms',
    timeline: [
      ...steps,
      { do: 'explore', ...subject, ...(test !== undefined && { test }), faults: stepFaultsOf(plan) },
    ].map((step) => ({
      at: '0s',
      ...step,
    })),
    convergence: 'none',
  }
  const document = new Document(withoutSecrets(scenario, variables), (key: unknown, value: unknown) =>
    DURATIONS.includes(String(key)) && typeof value === 'number' ? `${value / 1000}s` : value,
  )
  // Writes each command and each fault on one line.
  visit(document, {
    Seq: (_key, seq) => void (seq.flow = seq.items.every((item) => !Object.hasOwn(item as object, 'items'))),
    Map: (_key, map, path) => void (map.flow = isSeq(path.at(-1)) && !map.has('do')),
  })
  return document.toString({ lineWidth: 0 })
}
