import type { ReadHistory } from '@hsmlab/audit'
import type { CallResult } from '@hsmlab/operator-api'
import { type CheckpointStore, checkpointStore } from './checkpoint-store.ts'
import type { CleanState } from './reset-scope.ts'
import type { Restartable } from './restart-services.ts'
import { type SuiteFollower, suiteFollower } from './suite-follower.ts'

/** The state that the checkpoints and resets of one instance share. */
export type ResetState = {
  readonly checkpoints: CheckpointStore
  readonly follower: SuiteFollower
  readonly bookmarks: ReadHistory['bookmarks']
  readonly stopping: AbortSignal
  /** `undefined` while the instance starts or stops. */
  running: Restartable | undefined
  /** Resolves when the last queued call has ended. */
  queueTail: Promise<unknown>
  waitingResets: number
  /** `undefined`: the next reset restarts all services. */
  clean: CleanState | undefined
  /** The first and the last test that began since the last reset. */
  tests: ReadonlyArray<string>
}

/** `copied`: the id of the checkpoint whose files are already copied for a reset. `arrivedAt`: the monotonic time of the call. */
type QueuedCall = Readonly<{ name: string | undefined; copied: number | undefined; arrivedAt: number }>
export type QueuedWork<Result = object> = (
  state: ResetState,
  instance: Restartable,
  call: QueuedCall,
) => CallResult<Result>

export const resetState = (stopping: AbortSignal): ResetState => ({
  checkpoints: checkpointStore(),
  follower: suiteFollower(),
  bookmarks: new Map(),
  stopping,
  running: undefined,
  queueTail: Promise.resolve(),
  waitingResets: 0,
  clean: undefined,
  tests: [],
})
