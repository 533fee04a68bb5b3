import type { Subject } from '../file/explore-step.ts'
import { type Attempt, attempt } from './attempt.ts'
import { type Baseline, cleanRun, FLAKY_HINT } from './baseline.ts'
import { changesOf } from './changes.ts'
import { allowsFailure, evaluate, type Observed, type Outcome } from './evaluate.ts'
import type { RecordedCall } from './failure-modes.ts'
import type { Lab } from './lab.ts'
import { callFaultsOf, isSameCall, type Plan } from './plan.ts'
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
  /** How many milliseconds the program waited for a stalled call. */
  waited: number | undefined
  calls: ReadonlyArray<RecordedCall>
  output: ReadonlyArray<string>
}>

/** Runs one plan on a new instance. Rejects with `LabFailure`. */
export type RunTrial = (lab: Lab, plan: Plan, signal: AbortSignal) => Promise<Trial>

/** Limits the clean runs that are added to the baseline. */
const RECHECKS_MAX = 5

/** Runs the program under a plan. It runs a second time after a crash, and after a clean failure under a persistent fault. */
const observe = async (
  lab: Lab,
  baseline: Baseline,
  plan: Plan,
  signal: AbortSignal,
): Promise<Observed & Pick<Attempt, 'calls' | 'waited'>> => {
  const options = { ...baseline.limits, clean: baseline.calls, signal }
  const outcomeOf = ({ ending, check, storm, resources }: Attempt): Outcome => ({
    ending,
    check,
    storm,
    changes: changesOf(baseline.start, resources),
  })
  await lab.reset()
  const run = await attempt(lab, { ...options, plan })
  const observed = { plan, first: outcomeOf(run), second: undefined, calls: run.calls, waited: run.waited }
  const { _tag } = run.ending
  const isRunAgain = _tag === 'killed' || (_tag === 'failed' && allowsFailure(plan) && !evaluate(observed, baseline))
  return isRunAgain ? { ...observed, second: outcomeOf(await attempt(lab, { ...options, plan: [] })) } : observed
}

/**
 * Creates the function that runs and evaluates plans. A name or a content may depend on the time, so that the first clean runs agree only
 * by chance. A new kind of difference is therefore compared with one more clean run, on `cleanLab` if the trial's lab is unsuitable.
 */
export const trialRunner = (subject: Subject, measured: Baseline, cleanLab?: Lab): RunTrial => {
  let baseline = measured
  const confirmed = new Set<string>()
  return async (lab, plan, signal) => {
    const observed = await observe(lab, baseline, plan, signal)
    const { calls, waited, first } = observed
    const output = lab.output()
    const suspected = evaluate(observed, baseline)
    const difference = suspected?.kind === 'work-missing' ? suspected.differences?.[0] : undefined
    const key = `${difference?.change} ${difference?.kind}`
    if (difference !== undefined && !confirmed.has(key) && baseline.once.length < measured.once.length + RECHECKS_MAX) {
      await (cleanLab ?? lab).reset()
      const options = { ...baseline.limits, plan: [], clean: [], signal }
      const { resources } = await cleanRun(cleanLab ?? lab, subject, options, FLAKY_HINT)
      baseline = { ...baseline, once: [...baseline.once, changesOf(baseline.start, resources)] }
      if (evaluate(observed, baseline) !== undefined) confirmed.add(key)
    }
    const symptom = evaluate(observed, baseline)
    const isReached = callFaultsOf(plan).every((fault) => calls.some((call) => isSameCall(call, fault.call)))
    const hasFailedCleanly = symptom === undefined && first.ending._tag === 'failed'
    return { plan, symptom, isReached, hasFailedCleanly, waited, calls, output }
  }
}
