import * as E from 'fp-ts/lib/Either.js'
import type { ResourceState } from '@hsmlab/audit'
import type { Problem } from '@hsmlab/operator-api'
import type { CheckOutput, ExitEvidence, Result } from '@hsmlab/scenario/engine'
import type { Stretch } from '../compare/changes.ts'
import type { RecordedCall } from '../plan/failure-modes.ts'
import type { Injection } from '../plan/plan.ts'
import type { UnreleasedCounts } from './leaks.ts'

/** A running command or request. `stop` and `kill` resolve when it has ended, and may be called again. */
export type RunningCommand = Readonly<{
  ended: Promise<Result>
  stop: () => Promise<void>
  kill: () => Promise<void>
  /** What the output says about the exit, once the command has ended. */
  evidence?: () => ExitEvidence
  /** Freezes the command, where the system can. Returns the function that lets it continue. */
  suspend?: () => Promise<() => void>
}>

/** A second copy of the program. Only a server has `isReady`. */
export type Copy = RunningCommand & Readonly<{ isReady?: (signal: AbortSignal) => Promise<boolean> }>

/** hsmlab failed, or the search was interrupted. Neither says anything about the user's program, so the run is abandoned. */
export class LabFailure extends Error {
  readonly problem: Problem
  constructor(problem: Problem) {
    super(problem.message)
    this.problem = problem
  }
}

export const INTERRUPTION: Problem = { code: 'Interrupted', message: 'The command was interrupted.' }

/** Converts a `LabFailure` to a Left. */
export const catchLabFailure = async <A>(work: () => Promise<A>): Promise<E.Either<Problem, A>> => {
  try {
    return E.right(await work())
  } catch (error) {
    if (error instanceof LabFailure) return E.left(error.problem)
    throw error
  }
}

/** A private instance and the user's commands, for one run at a time. The methods reject with `LabFailure`. */
export interface Lab {
  /** Starts a new instance in the saved state, with the files of the setup, and discards the output. */
  readonly reset: () => Promise<void>
  /** Injects faults, and starts a new recording of calls. */
  readonly inject: (faults: ReadonlyArray<Injection>) => Promise<void>
  readonly heal: () => Promise<void>
  readonly recording: () => Promise<Readonly<{ calls: ReadonlyArray<RecordedCall>; dropped: number }>>
  /** Starts a profile. The returned function ends it, and resolves to its results. A failure is one of the warnings. */
  readonly profile: () => Promise<
    () => Promise<Readonly<{ warnings: ReadonlyArray<string>; held: UnreleasedCounts | undefined }>>
  >
  readonly resources: () => Promise<ResourceState>
  /** The stretches since `reset`. The last one ends now. */
  readonly stretches: () => Promise<ReadonlyArray<Stretch>>
  /** Whether the program has borrowed the instance, reset it, or named a test. */
  readonly isSuite: () => boolean
  readonly forwardClock: (millis: number) => Promise<void>
  readonly startProgram: () => Promise<RunningCommand>
  readonly startCopy: () => Promise<Copy>
  /** For a server: the condition that it does not meet yet. */
  readonly whyNotReady: (signal: AbortSignal) => Promise<string | undefined>
  readonly startRequest: () => RunningCommand
  /** `undefined`: the user gave no check. */
  readonly check: (timeoutMillis: number) => Promise<CheckOutput | undefined>
  /** The first and the last lines that the commands printed since the reset. */
  readonly output: () => ReadonlyArray<string>
  /** Milliseconds of a monotonic clock. */
  readonly now: () => number
  /** Resolves early when the signal is aborted. */
  readonly pause: (millis: number, signal: AbortSignal) => Promise<void>
}
