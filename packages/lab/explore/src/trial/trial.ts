/**
 * A trial: runs the user's program under one plan (a list of faults), and decides whether the program behaved correctly.
 *
 * One run and its exit code cannot decide that. A program that is killed has done nothing wrong yet, and its bug shows only when it starts
 * again. A second start may be refused for a good reason, and a difference from the clean runs may be chance. The steps are:
 *
 * 1. The lab, a private instance, returns to the starting state, and the program runs under the plan. One such start is an attempt.
 * 2. The program runs again without faults, on the state that it left, if it was killed, or if it failed without damage and either changed
 *    something or was allowed to fail. So does a server that exited late in an outage. A test suite expects a fresh state, so it never runs
 *    again.
 * 3. If the second attempt does not do its work, the first may have left a lease (a lock that expires). `lease.ts` waits and retries. If a
 *    retry is no longer locked out, it replaces the second attempt.
 * 4. `evaluate` compares the attempts with the baseline, which describes the clean runs without faults. It returns the worst symptom, if
 *    any.
 * 5. If the program's names depend on the time, a loss may come from the time between the attempts. `dated-names.ts` then adds clean runs
 *    that are as far apart to the baseline, and the attempts are evaluated again.
 * 6. If work seems to be missing, a name or a content may merely depend on the time. One more clean run is then added to the baseline, and
 *    the attempts are evaluated again. This happens at most `RECHECKS_MAX` times, and not for a kind of difference that is already
 *    confirmed. The same holds for any difference of a server that ran for longer than its clean runs, because a timer may have caused it.
 * 7. The trial is repeated once if its fault reached nothing, or if it exceeded a time limit and a clean run has become slower too.
 *
 * All trials of one `trialRunner` share that growing baseline, also those that run in parallel. A trial can therefore see more clean runs
 * than an earlier one did.
 */

import { LONG_TIMEOUT_MILLIS, type Subject } from '@hsmlab/scenario/engine'
import { changesOf, hasChanged, nameKey } from '../compare/changes.ts'
import type { RecordedCall } from '../plan/failure-modes.ts'
import { allowsFailure, hasRace, type Plan } from '../plan/plan.ts'
import { type Attempt, attempt, type AttemptOptions } from './attempt.ts'
import { type Baseline, cleanRun, FLAKY_HINT, limitsOf, timeoutAfter } from './baseline.ts'
import { hasDatedNames, pauseFor, runApart } from './dated-names.ts'
import { evaluate, type Outcome, possibleLossesOf, type TrialOutcomes } from './evaluate.ts'
import { hitsOf } from './hits.ts'
import type { Lab } from './lab.ts'
import { type Leak, leakOf } from './leaks.ts'
import { leaseWaiter, type OutlastLease } from './lease.ts'
import { notesOf } from './notes.ts'
import { hasExitedLate, RANK, type Symptom } from './symptom.ts'
import { type Verdict, verdictOf } from './verdict.ts'

/** The evaluated run of one plan. */
export type Trial = Verdict &
  Readonly<{
    plan: Plan
    /** The exit code or signal with which the first run failed. */
    failure?: string | undefined
    possibleLosses: NonNullable<Symptom['differences']>
    /** How many milliseconds the program waited for a stalled call. */
    waited: number | undefined
    leak?: Leak | undefined
    notes?: ReadonlyArray<string>
    recovery?: Attempt['recovery']
    lastingErrors?: Attempt['lastingErrors']
    calls: ReadonlyArray<RecordedCall>
    output: ReadonlyArray<string>
  }>

/** Runs one plan on a new instance. `hasFullWait`: see `recovery.ts`. Rejects with `LabFailure`. */
export type RunTrial = (lab: Lab, plan: Plan, signal: AbortSignal, hasFullWait: boolean) => Promise<Trial>

/** `millis`: at most this time lies between two starts of the program. `hasWaited`: further attempts have waited for a lease. */
type Attempts = TrialOutcomes & Readonly<{ millis: number; hasWaited?: boolean }>

/** Limits the clean runs that step 6 adds to the baseline. */
const RECHECKS_MAX = 5
/** A clean run that takes this many times longer than before shows that the machine has become slower. */
const SLOWER_FACTOR = 2

/** Each attempt that was locked out may have left a note, such as a log. Only the resources of two starts are compared with the clean runs. */
const withoutNotesOf = (lockedOut: Outcome | undefined, first: Outcome, last: Outcome, { idOf }: Baseline): Outcome => {
  const [before, since] = [first, lockedOut].map((each) => new Set(each?.changes.created.map(nameKey)))
  const created = last.changes.created.filter(
    (each) => idOf(each) !== undefined || before?.has(nameKey(each)) === true || since?.has(nameKey(each)) !== true,
  )
  return { ...last, changes: { ...last.changes, created } }
}

/** Steps 1 to 3: the attempt under the plan, and the second attempt if one is needed. */
const runAttempts = async (
  lab: Lab,
  baseline: Baseline,
  plan: Plan,
  outlastLease: OutlastLease,
  signal: AbortSignal,
): Promise<Attempts> => {
  const options = { ...baseline.limits, clean: baseline.calls, signal }
  await lab.reset()
  const begin = lab.now()
  const first = await attempt(lab, { ...options, plan })
  const firstOnly = { plan, first, second: undefined, millis: hasRace(plan) ? lab.now() - begin : 0 }
  const { ending, changes } = first
  const rank = (): number => evaluate(firstOnly, baseline)?.rank ?? RANK.cleanFailure
  const isHarmless = hasExitedLate(ending)
    ? rank() >= RANK.noRecovery
    : ending._tag === 'failed' && rank() === RANK.cleanFailure
  const isRunAgain = ending._tag === 'killed' || (isHarmless && (allowsFailure(plan) || hasChanged(changes)))
  if (!isRunAgain || baseline.twice === undefined) return firstOnly

  let latest: Attempts = firstOnly
  let previous: Outcome | undefined
  const runAgain = async (): Promise<string | undefined> => {
    const second = await attempt(lab, { ...options, plan: [], hasFullWait: false })
    latest = { plan, first, second: withoutNotesOf(previous, first, second, baseline), millis: lab.now() - begin }
    previous = second
    const symptom = evaluate(latest, baseline)
    const mayBeLockedOut =
      (symptom?.rank === RANK.silentFailure || symptom?.rank === RANK.noRecovery) && symptom.kind !== 'crashes'
    return mayBeLockedOut ? symptom.text : undefined
  }
  const refusal = await runAgain()
  const withoutWaiting = latest
  return refusal !== undefined && (await outlastLease(lab, refusal, runAgain, signal))
    ? { ...latest, hasWaited: true }
    : withoutWaiting
}

const trialOf = (attempts: TrialOutcomes, baseline: Baseline, output: Trial['output']): Trial => {
  const { plan, first, second } = attempts
  const { calls, waited, ending } = first
  const hasRecovered = (baseline.limits.server === undefined ? second : (second ?? first))?.ending._tag === 'succeeded'
  return {
    ...verdictOf(evaluate(attempts, baseline), hitsOf(plan, first, baseline), second ?? first, hasRecovered),
    plan,
    failure: ending._tag === 'failed' || ending._tag === 'exited' ? ending.result.code : undefined,
    possibleLosses: possibleLossesOf(attempts, baseline),
    waited,
    notes: notesOf(plan, first, baseline),
    recovery: first.recovery,
    lastingErrors: first.lastingErrors,
    leak: leakOf(plan, first, baseline),
    calls,
    output,
  }
}

const mayComeFromDates = (
  { symptom, possibleLosses }: Trial,
  { first, second }: Attempts,
  measured: Baseline,
): boolean =>
  (symptom?.differences !== undefined || possibleLosses.length > 0) &&
  // The stretches also have what `withoutNotesOf` has left out.
  hasDatedNames(changesOf((second ?? first).changes.stretches), measured)

/** Creates the function that runs and evaluates plans. Additional clean runs use `cleanLab`, or by default the trial's lab. */
export const trialRunner = (subject: Subject, measured: Baseline, cleanLab?: Lab): RunTrial => {
  let baseline = measured
  let [rechecks, longestPause] = [0, 0]
  const confirmedDifferences = new Set<string>()
  const outlastLease = leaseWaiter(subject.lease)
  const cleanOptions = (signal: AbortSignal): AttemptOptions => ({
    ...baseline.limits,
    timeout: LONG_TIMEOUT_MILLIS,
    plan: [],
    clean: [],
    signal,
  })
  const runClean = async (lab: Lab, signal: AbortSignal, watch?: number): Promise<Attempt> => {
    await (cleanLab ?? lab).reset()
    const options = { ...cleanOptions(signal), ...(watch !== undefined && { watch, isWatched: true }) }
    return cleanRun(cleanLab ?? lab, subject, options, FLAKY_HINT)
  }
  const addRunsApart = async (lab: Lab, signal: AbortSignal, pause: number): Promise<void> => {
    if (pause <= longestPause) return
    const { once, twiceApart = [] } = await runApart(cleanLab ?? lab, baseline, cleanOptions(signal), pause)
    baseline = {
      ...baseline,
      once: [...baseline.once, ...once],
      twiceApart: [...(baseline.twiceApart ?? []), ...twiceApart],
    }
    longestPause = Math.max(longestPause, pause)
  }

  /** Steps 1 to 6. */
  const runOnce = async (lab: Lab, plan: Plan, signal: AbortSignal, limits: Baseline['limits']): Promise<Trial> => {
    const hadRunsApart = longestPause > 0
    const attempts = await runAttempts(lab, { ...baseline, limits }, plan, outlastLease, signal)
    let trial = trialOf(attempts, { ...baseline, limits }, lab.output())
    if (mayComeFromDates(trial, attempts, measured)) {
      await addRunsApart(lab, signal, pauseFor(attempts.millis))
      // A new name looks like missing work, so the wait for a lease has started the program more often than any clean run.
      if (attempts.hasWaited === true && !hadRunsApart) return runOnce(lab, plan, signal, limits)
      trial = trialOf(attempts, { ...baseline, limits }, trial.output)
    }
    const { servedMillis = 0, ending } = attempts.first
    const watch =
      servedMillis > limits.watch && ending._tag === 'succeeded' && limits.timeout < Infinity ? servedMillis : undefined
    const difference =
      trial.symptom?.kind === 'work-missing' || watch !== undefined ? trial.symptom?.differences?.[0] : undefined
    const key = `${difference?.change} ${difference?.kind}`
    if (difference === undefined || confirmedDifferences.has(key) || rechecks >= RECHECKS_MAX) return trial
    rechecks += 1
    const { changes } = await runClean(lab, signal, watch)
    baseline = { ...baseline, once: [...baseline.once, changes] }
    if (evaluate(attempts, baseline) !== undefined) confirmedDifferences.add(key)
    return trialOf(attempts, baseline, trial.output)
  }

  return async (lab, plan, signal, hasFullWait) => {
    const [limits, before] = [{ ...baseline.limits, hasFullWait }, baseline.millis]
    const trial = await runOnce(lab, plan, signal, limits)
    // A run in the foreground has no time limit, and its user decides whether to repeat it.
    if (plan.length > 1 || limits.timeout === Infinity) return trial
    if (trial._tag === 'not-hit')
      return runOnce(lab, plan, signal, { ...limits, waiting: { ...limits.waiting, firstCall: limits.timeout } })
    if (trial.symptom?.kind !== 'hangs' || trial.waited !== undefined || subject.timeout !== undefined) return trial
    const { millis } = await runClean(lab, signal)
    if (millis < SLOWER_FACTOR * before) return trial
    const { timeout, server } = limitsOf(subject, timeoutAfter(millis))
    baseline = { ...baseline, millis, limits: { ...baseline.limits, timeout, server } }
    return runOnce(lab, plan, signal, { ...baseline.limits, hasFullWait })
  }
}
