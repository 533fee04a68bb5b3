/**
 * Decides whether a user's program behaved correctly under the faults of a search's plan, or in an incident. The functions here are pure.
 *
 * The search has no specification of the program, and the exit code is not one. A program can exit with 0 after it has destroyed a key, and
 * it is right to fail while a service stays down. The reference is therefore the baseline: the changes that clean runs, without faults,
 * made to keys, objects and other resources. The user may add a check, a command that tests the result.
 *
 * An outcome is what one start of the program did. Detectors compare it with the baseline in the order of harm, and the first symptom wins:
 *
 * 1. Data loss: something is destroyed (`losses.ts`) or unreadable (`stranded.ts`), or a failed run breaks a check that passed before.
 * 2. Silent failure: the program reports success, but work is missing, data stays under a disabled key, or the check fails.
 * 3. No recovery: the program crashes, hangs or retries without a pause, or a server does not serve again.
 * 4. Leftovers: the run leaves more resources than the clean runs, or leaks sessions or session keys.
 * 5. Clean failure: the program fails, or an incident costs it requests, although a retry would have helped.
 *
 * `Expectation` holds what the plan excuses. A persistent fault allows a clean failure. A race, in which a second copy of the program runs,
 * allows that too, and also the changes of two runs. A program that the plan kills is evaluated only by its second run, which has no
 * faults. A clean failure of a second run is "no recovery", unless the work is finished and the program also refuses a second clean run.
 * A server that exits late in an outage is excused if its second run serves.
 */

import { invariant } from '@hsmlab/base'
import { OK } from '@hsmlab/scenario/engine'
import type { Changes } from '../compare/changes.ts'
import { type Difference, extrasOf, undoneWorkOf } from '../compare/differences.ts'
import { lossesOf, type Reference } from '../compare/losses.ts'
import { underDisabledKeys, unreadableOf } from '../compare/stranded.ts'
import { isRemoval } from '../plan/failure-modes.ts'
import { allowsFailure, callFaultsOf, hasRace, type Plan } from '../plan/plan.ts'
import type { Attempt, ServerFacts } from './attempt.ts'
import type { Baseline } from './baseline.ts'
import { leakOf } from './leaks.ts'
import {
  endingText,
  hasCrashed,
  hasExitedLate,
  type Interruption,
  interruptionText,
  listing,
  RANK,
  reasonOf,
  type Symptom,
} from './symptom.ts'

/** What one start of the program did. */
export type Outcome = Pick<Attempt, 'ending' | 'check' | 'storm' | 'changes' | 'calls' | 'held' | 'waited' | 'copy'> &
  ServerFacts &
  Readonly<{ interruption?: Interruption | undefined }>

/** The part of a baseline that the evaluation needs. */
export type CleanBehaviour = Omit<Baseline, 'isRegular' | 'unrecorded' | 'warnings' | 'millis' | 'hasCheck'> &
  Pick<Reference, 'isSteadyState'>

/** `second`: the run without faults that follows a crash, or a clean failure. */
export type TrialOutcomes = Readonly<{ plan: Plan; first: Outcome; second: Outcome | undefined }>

const failsCheck = ({ check }: Outcome): boolean => check !== undefined && check.code !== OK

/** What an outcome is compared with, and what it may do without a finding. `plan`: the faults under which it came about. */
type Expectation = Readonly<{
  plan: Plan
  clean: ReadonlyArray<Changes>
  mayFail: boolean
  mayExit?: boolean
  mayLeaveMore: boolean
  mayFailCheck: boolean
}>

type Detector = (outcome: Outcome, expected: Expectation, baseline: CleanBehaviour) => Symptom | undefined

const withIds = (
  differences: ReadonlyArray<Difference>,
  { idOf }: CleanBehaviour,
): NonNullable<Symptom['differences']> => differences.map((each) => ({ ...each, id: idOf(each) }))

/** The user's check decides about possible losses. A check that fails is evidence only if it should have passed. */
const lossesIn = (
  outcome: Outcome,
  { clean, mayFailCheck }: Pick<Expectation, 'clean' | 'mayFailCheck'>,
  baseline: CleanBehaviour,
): ReadonlyArray<Difference> => {
  const { changes, ending, copy, check } = outcome
  const hasSucceeded = ending._tag === 'succeeded'
  const losses = [
    ...unreadableOf(changes, clean, hasSucceeded),
    ...lossesOf(outcome, copy?.created ?? [], { ...baseline, clean, rerun: baseline.twice?.rerun }),
  ]
  if (check?.code === OK) return losses.filter(({ isPossible }) => isPossible !== true)
  const isConfirmed = check !== undefined && !mayFailCheck && (hasSucceeded || baseline.checkPassesAtStart)
  return isConfirmed ? losses.map((each) => ({ ...each, isPossible: false })) : losses
}

const dataLoss: Detector = (outcome, expected, baseline) => {
  const { ending, check } = outcome
  const differences = withIds(
    lossesIn(outcome, expected, baseline).filter(({ isPossible }) => isPossible !== true),
    baseline,
  )
  const ended = endingText(ending, baseline.limits)
  const reason = failsCheck(outcome) ? check?.why : reasonOf(ending)
  if (differences.length > 0)
    return { kind: 'loses-data', rank: RANK.dataLoss, ...listing(`${ended}, and `, differences), reason }
  if (ending._tag === 'succeeded' || !failsCheck(outcome) || !baseline.checkPassesAtStart || expected.mayFailCheck)
    return undefined
  const text = `${ended}, and the check fails (${check?.code}) although it passed on the starting state`
  return { kind: 'check-fails', rank: RANK.dataLoss, text, reason, checkOutput: check?.output ?? [] }
}

const silentFailure: Detector = (outcome, { clean, mayFailCheck }, baseline) => {
  const { ending, changes, check } = outcome
  if (ending._tag !== 'succeeded') return undefined
  const ended = endingText(ending, baseline.limits)
  const differences = withIds(
    [...underDisabledKeys(changes, clean), ...(baseline.hasFixedWork ? undoneWorkOf(changes, clean) : [])],
    baseline,
  )
  if (failsCheck(outcome) && !mayFailCheck) {
    const text = `${ended}, but the check fails (${check?.code})`
    const checked = {
      kind: 'check-fails',
      rank: RANK.silentFailure,
      reason: check?.why,
      checkOutput: check?.output ?? [],
    } as const
    return { ...checked, ...(differences.length === 0 ? { text } : listing(`${text}, and `, differences)) }
  }
  return differences.length === 0
    ? undefined
    : { kind: 'work-missing', rank: RANK.silentFailure, ...listing(`${ended}, but `, differences) }
}

const interrupted = (interruption: Interruption, { server }: CleanBehaviour['limits']) => {
  const { _tag, result } = interruption
  const who = `the ${server === undefined ? 'program' : 'server'} ${_tag === 'lost' ? 'has' : 'is'}`
  return {
    text: `${who} ${interruptionText(interruption)}${result.code === undefined ? '' : ` (${result.code})`}`,
    reason: result.why,
    exit: interruption.exit,
    interruption,
  }
}

const noRecovery: Detector = ({ ending, storm, interruption, hasTimerStopped }, { mayExit = false }, { limits }) => {
  if (interruption !== undefined && interruption._tag !== 'lost')
    return { kind: 'no-recovery', rank: RANK.noRecovery, ...interrupted(interruption, limits) }
  const ended = { rank: RANK.noRecovery, text: endingText(ending, limits), reason: reasonOf(ending) } as const
  if (ending._tag === 'not-serving') return { kind: 'no-recovery', ...ended, hasTimerStopped }
  if (hasCrashed(ending) && !mayExit) return { kind: 'crashes', ...ended }
  if (ending._tag === 'exited' && !mayExit) return { kind: 'no-recovery', ...ended, exit: ending }
  if (storm !== undefined) {
    const text = `the program calls ${storm.name} at least ${storm.attempts} times without a pause`
    return { kind: 'retry-storm', rank: RANK.noRecovery, text }
  }
  return ['hung', 'no-timeout', 'not-ready'].includes(ending._tag) ? { kind: 'hangs', ...ended } : undefined
}

const leftovers: Detector = ({ ending, changes }, expected, baseline) => {
  if (ending._tag !== 'succeeded' || expected.mayLeaveMore || !baseline.hasFixedWork) return undefined
  // In a race, both copies may upload the same object. The duplicate is harmless if its name is random.
  const isDuplicate = ({ kind, id }: ReturnType<typeof withIds>[number]): boolean =>
    hasRace(expected.plan) && kind === 'S3 object' && id === undefined
  const differences = withIds(extrasOf(changes, expected.clean), baseline).filter((each) => !isDuplicate(each))
  return differences.length === 0
    ? undefined
    : { kind: 'leaves-more', rank: RANK.leftovers, ...listing('the run leaves ', differences) }
}

const leaks: Detector = (outcome, { plan }, baseline) => {
  const leak = plan.length === 0 && baseline.isSteadyState !== true ? undefined : leakOf(plan, outcome, baseline)
  if (leak?.isCertain !== true) return undefined
  const text = `${endingText(outcome.ending, baseline.limits)}, but holds ${leak.text}`
  return { kind: 'leaks', rank: RANK.leftovers, text, leaked: leak.what }
}

const cleanFailure: Detector = ({ ending, interruption }, { mayFail }, { limits }) => {
  const failure = { kind: 'fails', rank: RANK.cleanFailure } as const
  if (interruption !== undefined) return { ...failure, ...interrupted(interruption, limits) }
  return ending._tag === 'failed' && !mayFail
    ? { ...failure, text: endingText(ending, limits), reason: reasonOf(ending) }
    : undefined
}

/** In the order of harm. */
const DETECTORS = [dataLoss, silentFailure, noRecovery, leftovers, leaks, cleanFailure]

const symptomOf: Detector = (outcome, expected, baseline) =>
  DETECTORS.reduce<Symptom | undefined>((found, detect) => found ?? detect(outcome, expected, baseline), undefined)

/** What two starts of the program may do: as much as one clean run, or as two in a row. */
const expectationOfTwoStarts = ({
  once,
  twice,
  twiceApart = [],
}: CleanBehaviour): Pick<Expectation, 'clean' | 'mayFailCheck'> => ({
  clean: twice === undefined ? once : [...once, twice.changes, ...twiceApart],
  mayFailCheck: twice?.passesCheck === false,
})

const secondRunSymptom = (second: Outcome, baseline: CleanBehaviour): Symptom | undefined => {
  invariant(baseline.twice !== undefined, 'a second run is compared with two clean runs in a row')
  const twoStarts = expectationOfTwoStarts(baseline)
  // Some programs refuse to run on a finished state. That is correct only if the work is finished.
  const isFinished = !failsCheck(second) && undoneWorkOf(second.changes, twoStarts.clean).length === 0
  const mayFail = !baseline.twice.succeeds && isFinished
  const symptom = symptomOf(second, { ...twoStarts, plan: [], mayFail, mayLeaveMore: false }, baseline)
  if (symptom === undefined) return undefined
  const prefix = 'in a second run without faults '
  return {
    ...symptom,
    ...(symptom.kind === 'fails' && { kind: 'no-recovery', rank: RANK.noRecovery }),
    ...(symptom.lead !== undefined && { lead: prefix + symptom.lead }),
    text: prefix + symptom.text,
    isOfSecondRun: true,
  }
}

const expectationOfFirst = (plan: Plan, baseline: CleanBehaviour): Pick<Expectation, 'clean' | 'mayFailCheck'> =>
  hasRace(plan) ? expectationOfTwoStarts(baseline) : { clean: baseline.once, mayFailCheck: false }

/** The losses at the end of a trial that hsmlab cannot decide, and that no check has decided. */
export const possibleLossesOf = (
  { plan, first, second }: TrialOutcomes,
  baseline: CleanBehaviour,
): NonNullable<Symptom['differences']> => {
  const expected = second === undefined ? expectationOfFirst(plan, baseline) : expectationOfTwoStarts(baseline)
  return withIds(
    lossesIn(second ?? first, expected, baseline).filter(({ isPossible }) => isPossible === true),
    baseline,
  )
}

/** Compares a run with the clean runs. Returns its most harmful symptom, or `undefined` if the program behaved correctly. */
export const evaluate = ({ plan, first, second }: TrialOutcomes, baseline: CleanBehaviour): Symptom | undefined => {
  const mayLeaveMore = callFaultsOf(plan).some(
    ({ mode, call }) => mode === 'unavailable' || (mode === 'persistent' && isRemoval(call)),
  )
  const mayExit = hasExitedLate(first.ending) && second?.ending._tag === 'succeeded'
  const expected = { ...expectationOfFirst(plan, baseline), plan, mayFail: allowsFailure(plan), mayExit, mayLeaveMore }
  const symptom = first.ending._tag === 'killed' ? undefined : symptomOf(first, expected, baseline)
  // A server that loses its sessions during the start-up has the same bug as one that loses them later.
  const losesSessionState = callFaultsOf(plan).some(({ mode }) => ['sessions', 'login', 'handles'].includes(mode))
  if (symptom?.kind === 'hangs' && first.ending._tag === 'not-ready' && losesSessionState)
    return { ...symptom, kind: 'no-recovery' }
  // The second run takes precedence, because it happens only after a kill, a late exit or a clean failure.
  return (second && secondRunSymptom(second, baseline)) ?? symptom
}
