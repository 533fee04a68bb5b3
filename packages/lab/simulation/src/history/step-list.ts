import type { ProgramName } from '../cluster/programs.ts'
import type { Fault, Operation, Step } from './steps.ts'

/** Collects the steps of one concern of a plan. */
export interface StepList {
  readonly steps: ReadonlyArray<Step>
  /** Adds an operation, and returns the id of its step. */
  readonly work: (at: number, program: ProgramName, operation: Operation) => number
  readonly fault: (at: number, fault: Fault) => void
}

/** The steps get consecutive ids. Operations after `endsAt` move to that time, and later faults are left out. */
export const stepList = (firstId: number, endsAt: number): StepList => {
  const steps: Step[] = []
  return {
    steps,
    work: (at, program, operation) => {
      const id = firstId + steps.length
      steps.push({ kind: 'work', id, at: Math.round(Math.min(at, endsAt)), program, operation })
      return id
    },
    fault: (at, fault) => {
      if (Math.round(at) < endsAt) steps.push({ kind: 'fault', id: firstId + steps.length, at: Math.round(at), fault })
    },
  }
}
