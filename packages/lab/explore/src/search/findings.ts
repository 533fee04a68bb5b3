import { isOutageError } from '@hsmlab/scenario/engine'
import { countsBy } from '../compare/changes.ts'
import { type Call, callOf, seriesOf } from '../plan/failure-modes.ts'
import { type CallFault, conditionText, keyOf, phaseOf, type PlannedFault } from '../plan/plan.ts'
import { SYMPTOM_KINDS } from '../trial/symptom.ts'
import type { Trial } from '../trial/trial.ts'
import { identify } from './ids.ts'
import { isImportant } from './run-list.ts'

/** The kind of fault that a program does not handle. */
const CAUSES = [
  'pkcs11-retry',
  'aws-retry',
  'cli-retry',
  'lost-answer',
  'login',
  'handles',
  'time-out',
  'stale',
  'persistent',
  'crash',
  'race',
  'expiry',
  'outage',
  'second-fault',
] as const
export type Cause = (typeof CAUSES)[number]

/** The likely cause when a program fails under this single fault. */
export const causeOfFault = (fault: PlannedFault): Cause => {
  if (fault._tag === 'outage') return 'outage'
  switch (fault.mode) {
    case 'error':
    case 'throttled':
      return `${fault.call.api}-retry`
    case 'sessions':
    case 'login':
      return 'login'
    case 'stall':
      return 'time-out'
    case 'unavailable':
      return 'persistent'
    case 'persistent':
    case 'crash':
    case 'race':
    case 'expiry':
    case 'stale':
    case 'lost-answer':
    case 'handles':
      return fault.mode
  }
}

export type FailedTrial = Trial & Readonly<{ _tag: 'finding' }>

export const hasFailed = (trial: Trial): trial is FailedTrial => trial._tag === 'finding'

export const sentenceOf = ({ plan, symptom, isReached }: FailedTrial): string =>
  isReached
    ? `${conditionText(plan)}, ${symptom.text}.`
    : `In a run that did not reach its faults, ${symptom.text}. The program may be flaky.`

/** Failed runs with the same id. The most informative run comes first. */
export type Group = Readonly<{
  id: string
  prefix: string
  cause: Cause
  trials: readonly [FailedTrial, ...FailedTrial[]]
}>

/**
 * A program sees a lost response, a timeout or an outage as an error. If it also fails on plain errors, the cause is the missing retry,
 * unless it survived a plain error of the same call.
 */
const causeOf = (
  { plan, symptom }: FailedTrial,
  trials: ReadonlyMap<string, Trial>,
  unretried: ReadonlyArray<Cause>,
): Cause => {
  const [fault, second] = plan
  if (fault === undefined || second !== undefined) return 'second-fault'
  const own = causeOfFault(fault)
  if (symptom.kind !== 'fails') return own
  if (fault._tag === 'outage') return unretried[0] ?? own
  const error = { ...fault, mode: 'error' } as const
  const plain = trials.get(keyOf([error]))
  const isSurvived = plain?._tag === 'survived'
  const isError =
    (own === 'lost-answer' || own === 'time-out') && !isSurvived && unretried.includes(causeOfFault(error))
  return isError ? causeOfFault(error) : own
}

/** The plain error whose result decides the cause of a clean failure, if any. */
export const plainErrorOf = ({ plan: [fault], symptom, calls }: FailedTrial): CallFault | undefined => {
  if (symptom.kind !== 'fails' || fault === undefined) return undefined
  if (fault._tag === 'call')
    return ['lost-answer', 'stall'].includes(fault.mode) ? { ...fault, mode: 'error' } : undefined
  const failed = calls.find(isOutageError)
  return failed && { _tag: 'call', call: callOf(failed), mode: 'error' }
}

/** Lower is more informative. Outages come last, because they hit a different call in each run. */
const orderOf = ({ plan, symptom, isReached }: FailedTrial): number => {
  const costs = plan.map((fault): number => {
    if (fault._tag === 'outage') return 20
    return (
      (isImportant(fault.call) ? 4 : 6) + (fault.mode === 'error' ? 0 : 1) + (phaseOf(fault) === 'start-up' ? 1 : 0)
    )
  })
  return costs.reduce((sum, cost) => sum + cost, (isReached ? 0 : 100) + (symptom.isOfSecondRun === true ? 1 : 0))
}

/**
 * Groups failed runs, with the most harmful group first, and groups with the same prefix together. Their plans must already be shrunk.
 * `trials`: all runs, by `keyOf`. `clean`: the calls of the clean run.
 */
export const groupsOf = (
  failed: ReadonlyArray<FailedTrial>,
  trials: ReadonlyMap<string, Trial>,
  clean: ReadonlyArray<Call>,
): ReadonlyArray<Group> => {
  const unretried = [...failed, ...trials.values()].flatMap(({ plan: [fault, more], symptom }) =>
    symptom?.kind === 'fails' && more === undefined && fault?._tag === 'call' && fault.mode === 'error'
      ? causeOfFault(fault)
      : [],
  )
  const distinct = [...new Map(failed.map((trial) => [`${keyOf(trial.plan)} ${trial.symptom.kind}`, trial])).values()]
  const counts = countsBy(clean, seriesOf)
  const labelled = distinct
    .toSorted((a, b) => orderOf(a) - orderOf(b))
    .flatMap((trial) => {
      const cause = causeOf(trial, trials, unretried)
      const last = trial.plan.findLast(({ _tag }) => _tag === 'call')
      const trigger = last === undefined ? cause : causeOfFault(last)
      return identify(trial, cause, trigger, (call) => counts(seriesOf(call))).map((each) => ({ ...each, cause }))
    })
  const groups = [...Map.groupBy(labelled, ({ id }) => id).values()].flatMap(
    ([first, ...rest]): ReadonlyArray<Group> => {
      if (first === undefined) return []
      const { trial, ...names } = first
      return [{ ...names, trials: [trial, ...rest.map((each) => each.trial)] }]
    },
  )
  const placeOf = ({ cause, trials: [{ symptom }] }: Group): number =>
    (symptom.rank * SYMPTOM_KINDS.length + SYMPTOM_KINDS.indexOf(symptom.kind)) * CAUSES.length + CAUSES.indexOf(cause)
  const related = [...Map.groupBy(groups, ({ prefix }) => prefix).values()]
  return related.toSorted(([a], [b]) => (a && b ? placeOf(a) - placeOf(b) : 0)).flat()
}
