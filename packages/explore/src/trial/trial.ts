/**
 * A trial: runs the user's program under one plan (a list of faults), and decides whether the program behaved correctly.
 *
 * One run and its exit code cannot decide that. A program that is killed has done nothing wrong yet, and its bug shows only when it starts
 * again. A second start may be refused for a good reason, and a difference from the clean runs may be chance. The steps are:
 *
 * 1. The lab, a private instance, returns to the starting state, and the program runs under the plan. One such start is an attempt.
 * 2. The program runs again without faults, on the state that it left, if it was killed, or if it failed without damage and either changed
 *    something or was allowed to fail. A test suite expects a fresh state, so it never runs again.
 * 3. If the second attempt does not do its work, the first may have left a lease (a lock that expires). `lease.ts` waits and retries. If a
 *    retry is no longer locked out, it replaces the second attempt.
 * 4. `evaluate` compares the attempts with the baseline, which describes the clean runs without faults. It returns the worst symptom, if
 *    any.
 * 5. If work seems to be missing, a name or a content may merely depend on the time. One more clean run is then added to the baseline, and
 *    the attempts are evaluated again. This happens at most `RECHECKS_MAX` times, and not for a kind of difference that is already
 *    confirmed.
 *
 * All trials of one `trialRunner` share that growing baseline, also those that run in parallel. A trial can therefore see more clean runs
 * than an earlier one did.
 */

import type { Subject } from '@hsmlab/scenario/engine'
import { identityKey } from '../compare/changes.ts'
import type { RecordedCall } from '../plan/failure-modes.ts'
import { callFaultsOf, isSameCall, type Plan } from '../plan/plan.ts'
import { attempt } from './attempt.ts'
import { type Baseline, cleanRun, FLAKY_HINT } from './baseline.ts'
import { allowsFailure, evaluate, type TrialOutcomes, type Outcome } from './evaluate.ts'
import type { Lab } from './lab.ts'
import { type Leak, leakOf } from './leaks.ts'
import { leaseWaiter, type OutlastLease } from './lease.ts'
import { RANK, type Symptom } from './symptom.ts'

/** The evaluated run of one plan. */
export type Trial = Readonly<{
  plan: Plan
  /** `undefined`: the program behaved correctly. */
  symptom: Symptom | undefined
  /** False if a fault of the plan hit no call. */
  isReached: boolean
  /** The program failed without damage, under a fault that allows this. */
  hasFailedCleanly: boolean
  /** The exit code or signal with which the first run failed. */
  failure?: string | undefined
  /** How many milliseconds the program waited for a stalled call. */
  waited: number | undefined
  leak?: Leak | undefined
  calls: ReadonlyArray<RecordedCall>
  output: ReadonlyArray<string>
}>

/** Runs one plan on a new instance. Rejects with `LabFailure`. */
export type RunTrial = (lab: Lab, plan: Plan, signal: AbortSignal) => Promise<Trial>

/** Limits the clean runs that are added to the baseline. */
const RECHECKS_MAX = 5
/** Longer than the leases of 15 s and 30 s that are common in leader election. */
const LEASE_MILLIS = 35_000

/** Whether the second attempt has removed a resource. An attempt that a lease locks out may write a log, but removes nothing. */
const hasRemoved = (before: Outcome, after: Outcome): boolean => {
  const kept = new Set(after.changes.created.map(identityKey))
  return (
    after.changes.removed.length > before.changes.removed.length ||
    before.changes.created.some((each) => !kept.has(identityKey(each)))
  )
}

/** Steps 1 to 3: the attempt under the plan, and the second attempt if one is needed. */
const runAttempts = async (
  lab: Lab,
  baseline: Baseline,
  plan: Plan,
  outlastLease: OutlastLease,
  signal: AbortSignal,
): Promise<TrialOutcomes> => {
  const options = { ...baseline.limits, clean: baseline.calls, signal }
  await lab.reset()
  const first = await attempt(lab, { ...options, plan })
  const firstOnly = { plan, first, second: undefined }
  const { ending, changes } = first
  const hasChanged = changes.created.length + changes.removed.length + changes.modified.length > 0
  const isHarmless =
    ending._tag === 'failed' && (evaluate(firstOnly, baseline)?.rank ?? RANK.cleanFailure) === RANK.cleanFailure
  const isRunAgain = ending._tag === 'killed' || (isHarmless && (allowsFailure(plan) || hasChanged))
  if (!isRunAgain || baseline.twice === undefined) return firstOnly

  let latest: TrialOutcomes = firstOnly
  const runAgain = async (): Promise<string | undefined> => {
    const second = await attempt(lab, { ...options, plan: [] })
    latest = { plan, first, second }
    const symptom = evaluate(latest, baseline)
    const mayBeLockedOut =
      (symptom?.rank === RANK.silentFailure || symptom?.rank === RANK.noRecovery) && symptom.kind !== 'crashes'
    return mayBeLockedOut && !hasRemoved(first, second) ? symptom.text : undefined
  }
  const refusal = await runAgain()
  const withoutWaiting = latest
  return refusal !== undefined && (await outlastLease(lab, refusal, runAgain, signal)) ? latest : withoutWaiting
}

/** Creates the function that runs and evaluates plans. Additional clean runs use `cleanLab`, or by default the trial's lab. */
export const trialRunner = (subject: Subject, measured: Baseline, cleanLab?: Lab): RunTrial => {
  let baseline = measured
  const confirmedDifferences = new Set<string>()
  const outlastLease = leaseWaiter(subject.lease ?? LEASE_MILLIS)
  return async (lab, plan, signal) => {
    const attempts = await runAttempts(lab, baseline, plan, outlastLease, signal)
    const { calls, waited, ending } = attempts.first
    const output = lab.output()
    const suspected = evaluate(attempts, baseline)
    const difference = suspected?.kind === 'work-missing' ? suspected.differences?.[0] : undefined
    const differenceKey = `${difference?.change} ${difference?.kind}`
    if (
      difference !== undefined &&
      !confirmedDifferences.has(differenceKey) &&
      baseline.once.length < measured.once.length + RECHECKS_MAX
    ) {
      await (cleanLab ?? lab).reset()
      const options = { ...baseline.limits, plan: [], clean: [], signal }
      const { changes } = await cleanRun(cleanLab ?? lab, subject, options, FLAKY_HINT)
      baseline = { ...baseline, once: [...baseline.once, changes] }
      if (evaluate(attempts, baseline) !== undefined) confirmedDifferences.add(differenceKey)
    }
    const symptom = evaluate(attempts, baseline)
    const isReached = callFaultsOf(plan).every((fault) => calls.some((call) => isSameCall(call, fault.call)))
    const failure = ending._tag === 'failed' ? ending.result.code : undefined
    const hasFailedCleanly = symptom === undefined && failure !== undefined
    const leak = leakOf(plan, attempts.first, baseline)
    return { plan, symptom, isReached, hasFailedCleanly, failure, waited, leak, calls, output }
  }
}
