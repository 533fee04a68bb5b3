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
import type { Symptom } from './symptom.ts'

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

/** Whether a run has removed something that it found. A run that is locked out may write a log, but it removes nothing. */
const hasRemoved = (before: Outcome, after: Outcome): boolean => {
  const kept = new Set(after.changes.created.map(identityKey))
  return (
    after.changes.removed.length > before.changes.removed.length ||
    before.changes.created.some((each) => !kept.has(identityKey(each)))
  )
}

/** Runs the program under a plan. Unless it is a suite, it runs a second time after a crash, and after a clean failure that may have left something behind. */
const observe = async (
  lab: Lab,
  baseline: Baseline,
  plan: Plan,
  outlastLease: OutlastLease,
  signal: AbortSignal,
): Promise<TrialOutcomes> => {
  const options = { ...baseline.limits, clean: baseline.calls, signal }
  await lab.reset()
  const first = await attempt(lab, { ...options, plan })
  const alone = { plan, first, second: undefined }
  const { ending, changes } = first
  const hasChanged = changes.created.length + changes.removed.length + changes.modified.length > 0
  const isHarmless = ending._tag === 'failed' && (evaluate(alone, baseline)?.rank ?? 5) === 5
  const isRunAgain = ending._tag === 'killed' || (isHarmless && (allowsFailure(plan) || hasChanged))
  if (!isRunAgain || baseline.twice === undefined) return alone

  let latest: TrialOutcomes = alone
  const runAgain = async (): Promise<string | undefined> => {
    const second = await attempt(lab, { ...options, plan: [] })
    latest = { plan, first, second }
    const symptom = evaluate(latest, baseline)
    const mayBeLockedOut = symptom !== undefined && [2, 3].includes(symptom.rank) && symptom.kind !== 'crashes'
    return mayBeLockedOut && !hasRemoved(first, second) ? symptom.text : undefined
  }
  const refusal = await runAgain()
  const atOnce = latest
  return refusal !== undefined && (await outlastLease(lab, refusal, runAgain, signal)) ? latest : atOnce
}

/**
 * Creates the function that runs and evaluates plans. A name or a content may depend on the time, so that the first clean runs agree only
 * by chance. A new kind of difference is therefore compared with one more clean run, on `cleanLab` if the trial's lab is unsuitable.
 */
export const trialRunner = (subject: Subject, measured: Baseline, cleanLab?: Lab): RunTrial => {
  let baseline = measured
  const confirmed = new Set<string>()
  const outlastLease = leaseWaiter(subject.lease ?? LEASE_MILLIS)
  return async (lab, plan, signal) => {
    const observed = await observe(lab, baseline, plan, outlastLease, signal)
    const { calls, waited, ending } = observed.first
    const output = lab.output()
    const suspected = evaluate(observed, baseline)
    const difference = suspected?.kind === 'work-missing' ? suspected.differences?.[0] : undefined
    const key = `${difference?.change} ${difference?.kind}`
    if (difference !== undefined && !confirmed.has(key) && baseline.once.length < measured.once.length + RECHECKS_MAX) {
      await (cleanLab ?? lab).reset()
      const options = { ...baseline.limits, plan: [], clean: [], signal }
      const { changes } = await cleanRun(cleanLab ?? lab, subject, options, FLAKY_HINT)
      baseline = { ...baseline, once: [...baseline.once, changes] }
      if (evaluate(observed, baseline) !== undefined) confirmed.add(key)
    }
    const symptom = evaluate(observed, baseline)
    const isReached = callFaultsOf(plan).every((fault) => calls.some((call) => isSameCall(call, fault.call)))
    const failure = ending._tag === 'failed' ? ending.result.code : undefined
    const hasFailedCleanly = symptom === undefined && failure !== undefined
    const leak = leakOf(plan, observed.first, baseline)
    return { plan, symptom, isReached, hasFailedCleanly, failure, waited, leak, calls, output }
  }
}
