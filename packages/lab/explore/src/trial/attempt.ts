import { type CheckOutput, type ExitEvidence, LONG_TIMEOUT_MILLIS, OK, type Result } from '@hsmlab/scenario/engine'
import { type Changes, changesOf } from '../compare/changes.ts'
import type { RecordedCall } from '../plan/failure-modes.ts'
import { INTERRUPTION, type Lab, LabFailure, type RunningCommand } from './lab.ts'
import type { UnreleasedCounts } from './leaks.ts'
import type { RequestCounts, WatchResult } from './long-serving.ts'
import { Phases } from './phases.ts'
import type { SecondCopy, WaitCriteria } from './race.ts'
import type { RecoveryLimits } from './recovery.ts'
import type { RetryStorm } from './retry-storm.ts'
import { ServerRun } from './server-run.ts'
import type { Cutoff, Supervision } from './supervise.ts'
import { hasCrashed } from './symptom.ts'

/** How the program ended. For a server, `succeeded` means that it serves after the faults were healed. */
export type Ending =
  /** `hasOneFailed`: in a race, only one of the two copies succeeded. */
  | Readonly<{ _tag: 'succeeded'; hasOneFailed?: boolean }>
  | Readonly<{ _tag: Cutoff }>
  /** A command failed, or a server exited before it was ready. */
  | Readonly<{ _tag: 'failed'; result: Result }>
  /** A server exited after it was ready. `failedCalls` includes retries. For `isLate`, see `late-exit.ts`. */
  | (Readonly<{ _tag: 'exited'; result: Result; failedCalls: number; isLate: boolean }> & ExitEvidence)
  | Readonly<{ _tag: 'not-ready'; why: string }>
  /** `millis`: how long the server was given to recover. */
  | Readonly<{ _tag: 'not-serving'; result: Result; millis: number }>

/** One start of the program. `millis`: the run time of a command, or the longer phase of a server. */
export type Attempt = Readonly<{
  ending: Ending
  calls: ReadonlyArray<RecordedCall>
  unrecorded: number
  millis: number
  storm: RetryStorm | undefined
  waited: number | undefined
  /** The changes since the reset, before the check. */
  changes: Changes
  copy: SecondCopy | undefined
  check: CheckOutput | undefined
  /** The results of the profile, which does not include the check. */
  warnings: ReadonlyArray<string>
  held: UnreleasedCounts | undefined
}> &
  ServerFacts

/** What the long runs of a server show. */
export type ServerFacts = Readonly<{
  watched?: WatchResult
  outage?: RequestCounts
  /** A background call has failed, and was not made again. */
  hasTimerStopped?: boolean
  /** The milliseconds from the server's readiness to its last request. */
  servedMillis?: number
  /** `slow`: the server needed more than the short wait to recover. Otherwise, the wait that it did not recover in. */
  recovery?: 'slow' | 'not-in-short-wait' | 'not-in-full-wait'
  /** The calls that kept failing after the faults were healed, if the server did not recover. */
  lastingErrors?: ReadonlyArray<RecordedCall>
  /** The calls of both phases and of the recovery. */
  allCalls?: ReadonlyArray<RecordedCall>
}>

export type AttemptOptions = Supervision &
  Readonly<{
    server: RecoveryLimits | undefined
    /** See `long-serving.ts`. `idleNames` come from the clean run that `isWatched`. */
    watch: number
    isWatched?: boolean
    idleNames: WatchResult['idleNames']
    /** A server gets `FULL_WAIT_MILLIS` to recover. */
    hasFullWait?: boolean
    isTest: boolean
    waiting: WaitCriteria
  }>

const runCommand = async (phases: Phases, start: () => Promise<RunningCommand>): Promise<Ending> => {
  const work = async (): Promise<Result> => (await start()).ended
  const outcome = await phases.run(undefined, work, async () => phases.program?.kill())
  if (typeof outcome === 'string') return { _tag: outcome }
  const results = [outcome.value, phases.copy?.result ?? []].flat()
  const failures = results.filter(({ code }) => code !== OK).map((result) => ({ _tag: 'failed', result }) as const)
  const failure = failures.find(hasCrashed) ?? (failures.length === results.length ? failures[0] : undefined)
  return failure ?? { _tag: 'succeeded', hasOneFailed: failures.length > 0 }
}

/** Starts the program once under the faults of a plan, heals them, reads the resources, and runs the check. Rejects with `LabFailure`. */
export const attempt = async (lab: Lab, options: AttemptOptions): Promise<Attempt> => {
  const phases = new Phases(lab, options)
  let started: Promise<RunningCommand> | undefined
  const start = async (): Promise<RunningCommand> => (phases.program = await (started = lab.startProgram()))
  try {
    const endProfile = await lab.profile()
    const ending = await (options.server === undefined
      ? runCommand(phases, start)
      : new ServerRun(lab, phases, options, options.server).run(start))
    const profile = await endProfile()
    const changes = changesOf(await lab.stretches())
    // A killed program is evaluated after its second run. The check of a server may need that server.
    const isChecked = options.server === undefined ? ending._tag !== 'killed' : ending._tag === 'succeeded'
    const check = isChecked ? await lab.check(LONG_TIMEOUT_MILLIS) : undefined
    if (options.signal.aborted) throw new LabFailure(INTERRUPTION)
    return { ...phases.facts, ...phases.server, ...profile, ending, changes, copy: phases.copy, check }
  } finally {
    await (await started)?.stop()
  }
}
