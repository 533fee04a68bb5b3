import { Document, isSeq, visit } from 'yaml'
import type { Command } from '../file/own-programs.ts'
import { faultMembers, OUTAGE_MILLIS } from './plan.ts'
import type { Finding } from './search.ts'
import { DEFAULT_TIMEOUT_MILLIS } from './trial.ts'

/** The settings of a search that a scenario needs. `upArguments`: the instance's options as typed. `timeout`: in milliseconds. */
export type Recipe = Readonly<{
  command: Command
  setup: Command | undefined
  check: Command | undefined
  upArguments: ReadonlyArray<string>
  isEmpty: boolean
  timeout: number
}>

export const scenarioName = ({ cause, kind }: Finding): string => `explore-${cause}-${kind}`

/** Generates a scenario that reproduces a finding. The scenario fails until the program is fixed. */
export const scenarioOf = (finding: Finding, description: string, recipe: Recipe): string => {
  const { command, setup, check, upArguments, isEmpty, timeout } = recipe
  const { plan, symptom } = finding.example
  const runs = (own: Command, millis = DEFAULT_TIMEOUT_MILLIS) => ({
    do: 'run',
    command: own,
    timeout: `${millis / 1000}s`,
  })
  const faults = plan.map((fault) => ({
    ...faultMembers(fault, true),
    ...(fault._tag === 'outage' && { for: `${OUTAGE_MILLIS / 1000}s` }),
  }))
  const steps = [
    ...(setup === undefined ? [] : [runs(setup)]),
    ...faults,
    runs(command, timeout),
    ...(check === undefined ? [] : [{ heal: 'all' }, runs(check)]),
  ]
  const product = { ...(isEmpty && { product: 'empty' }), ...(upArguments.length > 0 && { options: upArguments }) }
  const document = new Document({
    name: scenarioName(finding),
    description,
    strict: true,
    ...(Object.keys(product).length > 0 && { setup: product }),
    duration: '100ms',
    timeline: steps.map((step) => ({ at: '0s', ...step })),
    convergence: 'none',
    ...(symptom.limits !== undefined && { assertions: [{ leaves: symptom.limits }] }),
  })
  // Writes each step on one line.
  visit(document, { Map: (_key, map, path) => void (map.flow = isSeq(path.at(-1))) })
  return document.toString({ lineWidth: 0 })
}
