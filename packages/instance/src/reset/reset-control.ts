/**
 * Checkpoints and resets of a test instance. A checkpoint saves the instance's state, and a reset returns to it, usually before each test.
 *
 * A new instance for each test would be slow, and would have new addresses. Undoing changes in the running services would have to reach
 * every cache and timer. A reset therefore restarts the services inside this process, on a copy of the saved state and at the same
 * addresses. The steps are in `create-checkpoint.ts` and `reset-to-checkpoint.ts`.
 *
 * The user's checkpoint has no name. Checkpoints that hsmlab takes for itself have one, and a reset to an older checkpoint discards the
 * user's. Calls run one at a time, in the order of their arrival. The `follower` tells a running search (`hsmlab chaos explore`) of each
 * test and reset, and waits for it.
 */

import * as E from 'fp-ts/lib/Either.js'
import { writeLogsSnapshot } from '@hsmlab/adapter-leveldb'
import { systemErrorMessage, withControl } from '@hsmlab/adapter-node/local'
import {
  type CallResult,
  type ControlMethods,
  type LocalHandlers,
  missedFaultsOf,
  type ParamsOf,
  type SuiteMethods,
} from '@hsmlab/operator-api'
import { writeMemoryLogs } from '../data-folder/memory-logs.ts'
import { copyCheckpointFiles, writeRecord } from './checkpoint-folder.ts'
import { createCheckpoint } from './create-checkpoint.ts'
import { nextRecord } from './next-record.ts'
import { type QueuedWork, type ResetState, resetState } from './reset-state.ts'
import { NO_CHECKPOINT, resetToCheckpoint } from './reset-to-checkpoint.ts'
import { NOT_READY, type Restartable } from './restart-services.ts'

export interface ResetControl {
  readonly handlers: Pick<
    LocalHandlers<ControlMethods>,
    'checkpoint' | 'reset' | 'copyCheckpoint' | 'releaseWaits' | 'recordInstance' | keyof SuiteMethods
  >
  /** Call this when the instance is ready. */
  readonly open: (instance: Restartable) => void
  /** Cuts the call in progress short, waits for it, and refuses later ones. */
  readonly close: () => Promise<unknown>
}

const NOT_ALLOWED = E.left({
  code: 'ResetNotAllowed',
  message:
    'A reset would discard the history of this data folder. Use a temporary instance (hsmlab run), or start this one with: hsmlab up --allow-reset',
})
const NOT_COUNTED = E.left({
  code: 'NotPossibleHere',
  message: 'This instance does not count the hits of faults. Start it with --allow-reset or --require-hit.',
})

const enqueue = <A>(state: ResetState, work: () => Promise<A>): Promise<A> => {
  const done = state.queueTail.then(work)
  state.queueTail = done.catch(() => undefined)
  return done
}

/** Queues work on the files of the checkpoint `name`. */
const enqueueCopying = <Result>(
  state: ResetState,
  work: QueuedWork<Result>,
  name: string | undefined,
): CallResult<Result> => {
  const arrivedAt = performance.now()
  return enqueue(state, async (): CallResult<Result> => {
    const copied = await state.checkpoints.takeCopy()
    return state.running === undefined ? NOT_READY : work(state, state.running, { name, copied, arrivedAt })
  }).catch((cause: unknown) =>
    E.left({
      code: 'StateNotCopied',
      message: `The state cannot be copied, and is unchanged: ${systemErrorMessage(cause)}`,
    }),
  )
}

/** Writes a checkpoint as a complete data folder. */
const copyCheckpoint: QueuedWork<{ folder: string }> = async ({ checkpoints }, { root }, { name }) => {
  const checkpoint = checkpoints.byName.get(name)
  if (checkpoint === undefined) return NO_CHECKPOINT
  const { id, logs, record } = checkpoint
  if (E.isLeft(record)) return record
  const folder = await copyCheckpointFiles(root, id)
  await writeRecord(folder, record.right)
  const written = logs && (await writeMemoryLogs({ writeToDisk: () => writeLogsSnapshot(logs, root, folder) }, folder))
  return written !== undefined && E.isLeft(written) ? written : E.right({ folder })
}

/** Adds the findings of another instance to the record of resets. */
const recordInstance = async (
  { running, stopping }: ResetState,
  { dataDirectory, sinceMicros }: ParamsOf<ControlMethods['recordInstance']>,
): CallResult<object> => {
  if (running === undefined) return NOT_READY
  const { root } = running
  // If this call fails, the evaluation reports the stall.
  const unblock = (): void => void withControl(dataDirectory, ({ call }) => call('releaseWaits', {}))
  const record = await nextRecord(root, { fromMicros: sinceMicros, other: dataDirectory, unblock, stopping })
  return E.isLeft(record) ? record : writeRecord(root, record.right).then(() => E.right({}))
}

const suiteHandlers = (state: ResetState, isHitRequired: boolean): LocalHandlers<SuiteMethods> => ({
  ...state.follower.handlers,
  beginTest: ({ name }) =>
    enqueue(state, async () => {
      state.tests = [...new Set([state.tests[0] ?? name, name])]
      await state.follower.announce({ type: 'test', name })
      return E.right({})
    }),
  takeMissedFaults: async ({ name }) => {
    const { running, follower } = state
    if (running === undefined) return NOT_READY
    if (running.hits === undefined) return NOT_COUNTED
    // A fault of the search may have kept the program from the call that the test aimed at.
    const isInSearch = follower.isFollowed() || running.operator.saveFaults('search').faults.length > 0
    return E.right(missedFaultsOf(running.hits.take(name), isHitRequired && !isInSearch))
  },
  requestCount: async () =>
    state.running === undefined ? NOT_READY : E.right({ count: state.running.activity.count() }),
})

export const resetControl = (isAllowed: boolean, isHitRequired: boolean): ResetControl => {
  const stopping = new AbortController()
  const state = resetState(stopping.signal)
  const ifAllowed = async <Result>(work: QueuedWork<Result>, name: string | undefined): CallResult<Result> =>
    isAllowed ? enqueueCopying(state, work, name) : NOT_ALLOWED
  return {
    handlers: {
      ...suiteHandlers(state, isHitRequired),
      recordInstance: (params) => enqueue(state, () => recordInstance(state, params)),
      releaseWaits: async () => {
        if (!isAllowed) return NOT_ALLOWED
        state.running?.release()
        return E.right({})
      },
      copyCheckpoint: ({ name }) => ifAllowed(copyCheckpoint, name),
      checkpoint: ({ name }) => ifAllowed(createCheckpoint, name),
      reset: ({ name }) => {
        state.waitingResets += 1
        return ifAllowed(resetToCheckpoint, name).finally(() => (state.waitingResets -= 1))
      },
    },
    open: (instance) => void (state.running = instance),
    close: () => {
      state.running = undefined
      stopping.abort()
      state.follower.close()
      return state.queueTail.then(state.checkpoints.takeCopy)
    },
  }
}
