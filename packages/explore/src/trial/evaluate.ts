import { OK } from '@hsmlab/scenario/engine'
import type { Changes } from '../compare/changes.ts'
import { type Difference, extrasOf, undoneWorkOf } from '../compare/differences.ts'
import { droppedOf, lossesOf, overwrittenOf, racedOf, unreadableOf } from '../compare/losses.ts'
import { hasEffect, isPersistent, isRemoval } from '../plan/failure-modes.ts'
import { callFaultsOf, hasRace, type Plan } from '../plan/plan.ts'
import type { Attempt } from './attempt.ts'
import type { Baseline } from './baseline.ts'
import { leakOf } from './leaks.ts'
import { endingText, hasCrashed, listing, reasonOf, type Symptom } from './symptom.ts'

/** What one start of the program did. */
export type Outcome = Pick<Attempt, 'ending' | 'check' | 'storm' | 'changes' | 'calls' | 'held' | 'waited' | 'ofCopy'>

/** `second`: the run without faults that follows a crash, or a clean failure. */
export type TrialOutcomes = Readonly<{ plan: Plan; first: Outcome; second: Outcome | undefined }>

const failsCheck = ({ check }: Outcome): boolean => check !== undefined && check.code !== OK

export const allowsFailure = (plan: Plan): boolean =>
  hasRace(plan) || callFaultsOf(plan).some(({ mode }) => isPersistent(mode))

/** What an outcome is compared with, and what it may do without a finding. `plan`: the faults under which it came about. */
type Expected = Readonly<{
  plan: Plan
  clean: ReadonlyArray<Changes>
  mayFail: boolean
  mayLeaveMore: boolean
  mayFailCheck: boolean
}>

type Detector = (outcome: Outcome, expected: Expected, baseline: Baseline) => Symptom | undefined

const withIds = (differences: ReadonlyArray<Difference>, { idOf }: Baseline): NonNullable<Symptom['differences']> =>
  differences.map((each) => ({ ...each, id: idOf(each) }))

/**
 * Whether the program acted on a failed read. It did not if it repeated the call until it had the answer, and succeeded. After a failed
 * write, it cannot know what it has stored, and under two faults a retry after one would be blamed on the other.
 */
const hasGuessed = (outcome: Outcome, plan: Plan, baseline: Baseline): boolean => {
  const [fault, second] = plan
  if (fault?._tag !== 'call' || second !== undefined || hasEffect(fault.call)) return false
  const answersIn = (calls: Outcome['calls']): number =>
    calls.filter(({ name, struck }) => name === fault.call.name && struck !== true).length
  return (
    answersIn(outcome.calls) < answersIn(baseline.calls) || outcome.ending._tag !== 'succeeded' || failsCheck(outcome)
  )
}

const lossesIn = (outcome: Outcome, { plan, clean }: Expected, baseline: Baseline): ReadonlyArray<Difference> => {
  const { changes, ending, ofCopy = [] } = outcome
  const { hasFixedWork, twice } = baseline
  // Each request of a server may remove something, and the number of requests varies.
  const isComparable = ({ kind }: Difference): boolean =>
    hasFixedWork ||
    clean.every(({ removed, temporary }) => [...removed, ...temporary].every((each) => each.kind !== kind))
  return [
    ...unreadableOf(changes, clean, ending._tag === 'succeeded'),
    ...(twice === undefined ? [] : racedOf(ofCopy, changes, clean, twice.rerun)),
    ...[
      ...lossesOf(changes, clean),
      ...droppedOf(changes, clean, twice?.rerun),
      ...(hasGuessed(outcome, plan, baseline) ? overwrittenOf(changes, clean, twice?.rerun) : []),
    ].filter(isComparable),
  ]
}

const dataLoss: Detector = (outcome, expected, baseline) => {
  const { ending, check } = outcome
  const differences = withIds(lossesIn(outcome, expected, baseline), baseline)
  const ended = endingText(ending, baseline.limits)
  const reason = failsCheck(outcome) ? check?.why : reasonOf(ending)
  if (differences.length > 0) return { kind: 'loses-data', rank: 1, ...listing(`${ended}, and `, differences), reason }
  if (ending._tag === 'succeeded' || !failsCheck(outcome) || !baseline.checkPassesAtStart || expected.mayFailCheck)
    return undefined
  const text = `${ended}, and the check fails (${check?.code}) although it passed on the starting state`
  return { kind: 'check-fails', rank: 1, text, reason, checkOutput: check?.output ?? [] }
}

const silentFailure: Detector = (outcome, { clean, mayFailCheck }, baseline) => {
  const { ending, changes, check } = outcome
  if (ending._tag !== 'succeeded') return undefined
  const ended = endingText(ending, baseline.limits)
  const differences = withIds(baseline.hasFixedWork ? undoneWorkOf(changes, clean) : [], baseline)
  if (failsCheck(outcome) && !mayFailCheck) {
    const text = `${ended}, but the check fails (${check?.code})`
    const checked = { kind: 'check-fails', rank: 2, reason: check?.why, checkOutput: check?.output ?? [] } as const
    return { ...checked, ...(differences.length === 0 ? { text } : listing(`${text}, and `, differences)) }
  }
  return differences.length === 0
    ? undefined
    : { kind: 'work-missing', rank: 2, ...listing(`${ended}, but `, differences) }
}

const noRecovery: Detector = ({ ending, storm }, _expected, { limits }) => {
  const ended = { rank: 3, text: endingText(ending, limits), reason: reasonOf(ending) } as const
  if (ending._tag !== 'not-serving' && hasCrashed(ending)) return { kind: 'crashes', ...ended }
  if (['exited', 'not-serving'].includes(ending._tag)) return { kind: 'no-recovery', ...ended }
  if (storm !== undefined) {
    const text = `the program calls ${storm.name} at least ${storm.attempts} times without a pause`
    return { kind: 'retry-storm', rank: 3, text }
  }
  return ['hung', 'no-timeout', 'not-ready'].includes(ending._tag) ? { kind: 'hangs', ...ended } : undefined
}

const leftovers: Detector = ({ ending, changes }, expected, baseline) => {
  if (ending._tag !== 'succeeded' || expected.mayLeaveMore || !baseline.hasFixedWork) return undefined
  // Two copies at once may both upload what a later run would have found. Under a random name, that harms nobody.
  const isDuplicate = ({ kind, id }: ReturnType<typeof withIds>[number]): boolean =>
    hasRace(expected.plan) && kind === 'S3 object' && id === undefined
  const differences = withIds(extrasOf(changes, expected.clean), baseline).filter((each) => !isDuplicate(each))
  return differences.length === 0
    ? undefined
    : { kind: 'leaves-more', rank: 4, ...listing('the run leaves ', differences) }
}

const leaks: Detector = (outcome, { plan }, baseline) => {
  const leak = plan.length === 0 ? undefined : leakOf(plan, outcome, baseline)
  if (leak?.isCertain !== true) return undefined
  const text = `${endingText(outcome.ending, baseline.limits)}, but holds ${leak.text}`
  return { kind: 'leaks', rank: 4, text, leaked: leak.what }
}

const cleanFailure: Detector = ({ ending }, { mayFail }, { limits }) =>
  ending._tag === 'failed' && !mayFail
    ? { kind: 'fails', rank: 5, text: endingText(ending, limits), reason: reasonOf(ending) }
    : undefined

/** In the order of harm. */
const DETECTORS = [dataLoss, silentFailure, noRecovery, leftovers, leaks, cleanFailure]

const symptomOf: Detector = (outcome, expected, baseline) =>
  DETECTORS.reduce<Symptom | undefined>((found, detect) => found ?? detect(outcome, expected, baseline), undefined)

/** What two starts of the program may do: as much as one clean run, or as two in a row. */
const ofTwoStarts = ({ once, twice }: Baseline): Pick<Expected, 'clean' | 'mayFailCheck'> => ({
  clean: twice === undefined ? once : [...once, twice.changes],
  mayFailCheck: twice?.passesCheck === false,
})

const ofSecondRun = (second: Outcome, baseline: Baseline): Symptom | undefined => {
  const both = ofTwoStarts(baseline)
  // Some programs refuse to run on a finished state. That is correct only if the work is finished.
  const isFinished = !failsCheck(second) && undoneWorkOf(second.changes, both.clean).length === 0
  const mayFail = baseline.twice?.succeeds === false && isFinished
  const symptom = symptomOf(second, { ...both, plan: [], mayFail, mayLeaveMore: false }, baseline)
  if (symptom === undefined) return undefined
  const prefix = 'in a second run without faults '
  return {
    ...symptom,
    ...(symptom.kind === 'fails' && { kind: 'no-recovery', rank: 3 }),
    ...(symptom.lead !== undefined && { lead: prefix + symptom.lead }),
    text: prefix + symptom.text,
    isOfSecondRun: true,
  }
}

/** Compares a run with the clean runs. Returns its most harmful symptom, or `undefined` if the program behaved correctly. */
export const evaluate = ({ plan, first, second }: TrialOutcomes, baseline: Baseline): Symptom | undefined => {
  const mayLeaveMore = callFaultsOf(plan).some(
    ({ mode, call }) => mode === 'unavailable' || (mode === 'persistent' && isRemoval(call)),
  )
  const compared = hasRace(plan) ? ofTwoStarts(baseline) : { clean: baseline.once, mayFailCheck: false }
  const expected = { ...compared, plan, mayFail: allowsFailure(plan), mayLeaveMore }
  const symptom = first.ending._tag === 'killed' ? undefined : symptomOf(first, expected, baseline)
  // A server that loses its sessions during the start-up has the same bug as one that loses them later.
  const hasLost = callFaultsOf(plan).some(({ mode }) => ['sessions', 'login', 'handles'].includes(mode))
  if (symptom?.kind === 'hangs' && first.ending._tag === 'not-ready' && hasLost)
    return { ...symptom, kind: 'no-recovery' }
  // A second run follows only a harmless first one.
  return (second && ofSecondRun(second, baseline)) ?? symptom
}
