import type { Subject } from '@hsmlab/scenario/engine'
import { type Plan, testOf } from '../plan/plan.ts'
import { type Baseline, measureBaseline } from './baseline.ts'
import { type Lab, LabFailure } from './lab.ts'
import { type RunTrial, type Trial, trialRunner } from './trial.ts'

/** Runs the plans of a search. */
export interface PlanRunner {
  /** `labOf` creates a lab for the whole program, or for one of its tests. `undefined`: the test is left out. Rejects with `LabFailure`. */
  readonly run: (
    labOf: (subject: Subject) => Lab,
    plan: Plan,
    signal: AbortSignal,
    hasFullWait: boolean,
  ) => Promise<Trial | undefined>
  /** The tests that could not be searched, with the reason. */
  readonly leftOut: ReadonlyMap<string, string>
}

/** A plan for one test of a suite is compared with clean runs of that test alone, which are made when they are first needed. */
export const planRunner = (subject: Subject, baseline: Baseline, stop: AbortSignal): PlanRunner => {
  const ofProgram = trialRunner(subject, baseline)
  const ofTests = new Map<string, Promise<RunTrial | undefined>>()
  const leftOut = new Map<string, string>()
  const measure = async (lab: Lab, own: Subject, test: string): Promise<RunTrial | undefined> => {
    try {
      return trialRunner(own, await measureBaseline(lab, own, stop))
    } catch (error) {
      if (!(error instanceof LabFailure) || !['CleanRunFailed', 'NoCalls'].includes(error.problem.code)) throw error
      leftOut.set(test, error.message)
      return undefined
    }
  }
  return {
    leftOut,
    run: async (labOf, plan, signal, hasFullWait) => {
      const test = testOf(plan)
      if (test === undefined || test === subject.test) return ofProgram(labOf(subject), plan, signal, hasFullWait)
      const own = { ...subject, test }
      const measured = ofTests.getOrInsertComputed(test, () => measure(labOf(own), own, test))
      return (await measured)?.(labOf(own), plan, signal, hasFullWait)
    },
  }
}
