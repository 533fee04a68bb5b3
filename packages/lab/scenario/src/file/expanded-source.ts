import { Document, isSeq, visit } from 'yaml'
import * as E from 'fp-ts/lib/Either.js'
import { isObject } from '@hsmlab/base'
import { decodeYaml } from '@hsmlab/user-files/yaml'
import type { Scenario } from './scenario.ts'
import { withoutSecrets } from './secrets.ts'
import type { Step } from './steps.ts'

const timeText = (millis: number): string => (millis % 1000 === 0 ? `${millis / 1000}s` : `${millis}ms`)

const listIn = (value: unknown): ReadonlyArray<unknown> => (Array.isArray(value) ? value : [])

const writtenFault = (step: Step): unknown =>
  step._tag === 'fault' && {
    at: timeText(step.at),
    ...step.fault,
    ...(step.for !== undefined && { for: timeText(step.for) }),
  }

/** Writes a scenario file with the faults that its random steps have chosen. `own` is the scenario as `source` has it. */
export const expandedSource = (
  source: string,
  own: Scenario,
  expanded: Scenario,
  seed: number,
  variables: NodeJS.ProcessEnv = {},
): string => {
  const read = decodeYaml(source, ({ value }) => E.right(withoutSecrets(value, variables)))
  const file = E.isRight(read) && isObject(read.right) ? read.right : {}
  const written = new Map((own.timeline ?? []).map((step, i) => [step, listIn(file['timeline'])[i]]))
  const added = (expanded.assertions ?? []).flatMap((each) =>
    each._tag === 'recovers' && own.assertions?.includes(each) !== true
      ? { recovers: { within: timeText(each.params.within) } }
      : [],
  )
  const document = new Document(
    {
      ...file,
      duration: timeText(expanded.duration),
      timeline: (expanded.timeline ?? []).map((step) => written.get(step) ?? writtenFault(step)),
      assertions: [...listIn(file['assertions']), ...added],
    },
    { aliasDuplicateObjects: false },
  )
  visit(document, { Map: (_key, map, path) => void (map.flow ||= isSeq(path.at(-1))) })
  document.commentBefore = ` The faults that seed ${seed} has chosen for ${own.name}.`
  return document.toString({ lineWidth: 0 })
}
