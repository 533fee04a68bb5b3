/**
 * Checkpoints and resets of a test instance. A checkpoint saves the instance's state, and a reset returns to it, usually before each test.
 *
 * A new instance for each test would be slow, and would have new addresses. Undoing changes in the running services would have to reach
 * every cache and timer. A reset therefore restarts the services inside this process, on a copy of the saved state and at the same
 * addresses.
 *
 * `createCheckpoint` runs while the services do. It copies the data folder in passes, until one pass finds no change, which makes the copy
 * consistent. It also saves the active faults, and the logs if they are kept in memory. Long logs get a snapshot first, so that no reset
 * replays them. A reset has these steps:
 *
 * 1. It copies the checkpoint's files, unless `prepareAhead` has done that during the test.
 * 2. It evaluates the audit findings of the history that it will discard, for the record of resets (decision 42). The records of
 *    the checkpoint are read only the first time.
 * 3. It closes the services, stores that record, and swaps in the files and logs. `checkpoint-folder.ts` makes the swap safe against a
 *    kill.
 * 4. It opens the services, waits for the databases, and restores the faults.
 *
 * If the last reset went to the same checkpoint, steps 3 and 4 cover only the services that can have changed since: none, or the Region
 * alone. `reset-scope.ts` decides that.
 *
 * A failure in steps 1 or 2 leaves the instance unchanged, unless step 2 had to end the waits of faults, which cannot be undone. The
 * instance then stops. A failure to close, swap or open stops it, because it then has no services.
 *
 * The user's checkpoint has no name. Checkpoints that hsmlab takes for itself have one, and a reset to an older checkpoint discards the
 * user's. A reset to `START_CHECKPOINT` stands for a new instance, so it skips step 2. Calls run one at a time, in the order of
 * `queueTail`. The `follower` tells a running search (`hsmlab chaos explore`) of each test and reset, and waits for it.
 */

import * as E from 'fp-ts/lib/Either.js'
import { type LogsSnapshot, writeLogsSnapshot } from '@hsmlab/adapter-leveldb'
import { systemClock } from '@hsmlab/adapter-node'
import { instancePaths, readResetRecord, systemErrorMessage, withControl } from '@hsmlab/adapter-node/local'
import type { ReadHistory } from '@hsmlab/audit'
import { invariant } from '@hsmlab/event-sourcing'
import type { CallResult, SavedFaults } from '@hsmlab/operator'
import {
  type ControlMethods,
  type LocalHandlers,
  missedFaultsOf,
  type Problem,
  type ResetRecord,
  type SuiteMethods,
} from '@hsmlab/protocol/local'
import { REGION_LOGS } from '@hsmlab/region/services'
import { writeMemoryLogs } from '../data-folder/memory-logs.ts'
import type { OperatorServer } from '../operator/open-operator-server.ts'
import { flushRecords } from '../saved-state/flush-records.ts'
import {
  applyRecord,
  applyReset,
  copyCheckpointFiles,
  hasCheckpointFiles,
  prepareRecord,
  prepareReset,
  removeCheckpoint,
  writeCheckpoint,
  writeRecord,
} from './checkpoint-folder.ts'
import { type Discard, nextRecord } from './next-record.ts'
import { type CleanState, cleanStateAfter, type LogLengths, logLengths, scopeSince } from './reset-scope.ts'
import {
  finishesInTime,
  NOT_READY,
  type Restartable,
  type RestartScope,
  restartServices,
  stopAfterFailure,
} from './restart-services.ts'
import { START_CHECKPOINT } from './start-checkpoint.ts'
import { suiteFollower } from './suite-follower.ts'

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

/** The part of a checkpoint that is not in files. A newer checkpoint has a greater `id`. */
type Checkpoint = Readonly<{
  id: number
  atMicros: number
  faults: SavedFaults
  logs: LogsSnapshot | undefined
  lengths: LogLengths
  record: E.Either<Problem, ResetRecord | undefined>
}>
type EmptyResult = CallResult<object>
/** `copied`: the id of the checkpoint whose files are already copied for a reset. `arrivedAt`: the monotonic time of the call. */
type QueuedCall = Readonly<{ name: string | undefined; copied: number | undefined; arrivedAt: number }>
type QueuedWork<Result = object> = (instance: Restartable, turn: QueuedCall) => CallResult<Result>

const NOT_ALLOWED = E.left({
  code: 'ResetNotAllowed',
  message:
    'A reset would discard the history of this data folder. Use a temporary instance (hsmlab run), or start this one with: hsmlab up --allow-reset',
})
const NO_CHECKPOINT = E.left({
  code: 'NoCheckpoint',
  message:
    'There is no checkpoint since this start. Create one with hsmlab checkpoint, POST /v1/checkpoint or cluster.checkpoint().',
})
const NOT_COUNTED = E.left({
  code: 'NotPossibleHere',
  message: 'This instance does not count the hits of faults. Start it with --allow-reset or --require-hit.',
})
const STILL_WRITING = E.left({
  code: 'StillWriting',
  message: 'The state keeps changing. Stop the programs that use hsmlab, and create the checkpoint again.',
})

/** With the limits of `restartServices`, this one adds up to the bound in docs/reference/test-instances.md. */
const SETTLE_MILLIS_MAX = 10_000
/** The copy passes that a checkpoint gets even if its time is over or a reset is waiting. They suffice for an idle instance. */
const PASSES_MIN = 4

const hasFaults = ({ saveFaults }: OperatorServer): boolean =>
  saveFaults().faults.length + saveFaults('search').faults.length > 0

/** Writes a checkpoint as a complete data folder. */
const copyCheckpoint = async (root: string, { id, logs, record }: Checkpoint): CallResult<{ folder: string }> => {
  if (E.isLeft(record)) return record
  const folder = await copyCheckpointFiles(root, id)
  await writeRecord(folder, record.right)
  const written = logs && (await writeMemoryLogs({ writeToDisk: () => writeLogsSnapshot(logs, root, folder) }, folder))
  return written !== undefined && E.isLeft(written) ? written : E.right({ folder })
}

/** Step 2 of a reset to checkpoint `id`. */
const recordPeriod = async (instance: Restartable, id: number, period: Omit<Discard, 'unblock'>): EmptyResult => {
  let isReleased = false
  const unblock = (): void => {
    isReleased = true
    instance.release()
  }
  const record = await nextRecord(instance.root, { ...period, unblock })
  if (E.isLeft(record)) return record
  if (period.stopping.aborted) return NOT_READY
  try {
    await prepareRecord(instance.root, id, record.right)
    return E.right({})
  } catch (cause) {
    if (!isReleased) throw cause
    return stopAfterFailure(instance, systemErrorMessage(cause))
  }
}

/** Implements checkpoint and reset. The calls run one at a time. */
export const resetControl = (isAllowed: boolean, isHitRequired: boolean): ResetControl => {
  let running: Restartable | undefined
  /** The user's checkpoint has the name `undefined`. */
  const checkpoints = new Map<string | undefined, Checkpoint>()
  const stopping = new AbortController()
  const follower = suiteFollower()
  const bookmarks: ReadHistory['bookmarks'] = new Map()
  let lastId = 0
  let clean: CleanState | undefined
  let waitingResets = 0
  /** The first and the last test that began since the last reset. */
  let tests: ReadonlyArray<string> = []
  let queueTail: Promise<unknown> = Promise.resolve()
  /** The id of the checkpoint whose files are copied for the next reset. */
  let preparedCopy: Promise<number | undefined> = Promise.resolve(undefined)
  /**
   * The copy for the next reset is made while the test runs. If that fails, the reset tries again and reports why. The user's checkpoint
   * has priority, because a suite resets to it before every test.
   */
  const prepareAhead = (root: string, used: Checkpoint, copied?: number): void => {
    const { id } = checkpoints.get(undefined) ?? used
    preparedCopy = (id === copied ? Promise.resolve() : prepareReset(root, id)).then(
      () => id,
      () => undefined,
    )
  }

  const createCheckpoint: QueuedWork = async ({ root, operator, memory, hits, takeSnapshots }, { name, arrivedAt }) => {
    clean = undefined
    // The time counts from the arrival, so that any number of queued checkpoints delays a reset no longer than one does.
    const millisLeft = (): number => arrivedAt + SETTLE_MILLIS_MAX - performance.now()
    const mayRunPass = (passes: number): boolean =>
      !stopping.signal.aborted && (passes < PASSES_MIN || (millisLeft() > 0 && waitingResets === 0))
    await finishesInTime(stopping.signal, millisLeft(), flushRecords(root))
    // Under a fault, the write of a snapshot could wait, or fail and stop its log.
    if (!hasFaults(operator)) await finishesInTime(stopping.signal, millisLeft(), takeSnapshots())
    // The lengths only save work. Without them, each reset reads the whole logs.
    const lengths = (await logLengths(root)) ?? new Map<string, number>()
    let logs: LogsSnapshot | undefined
    const copyLogs = (): boolean => memory === undefined || (logs = memory.snapshot()) !== undefined
    const record = await readResetRecord(root)
    if (name === START_CHECKPOINT && E.isLeft(record)) return record
    const id = (lastId += 1)
    if (!(await writeCheckpoint(root, id, copyLogs, mayRunPass)))
      return stopping.signal.aborted ? NOT_READY : STILL_WRITING
    const earlier = checkpoints.get(name)
    const created = {
      id,
      atMicros: systemClock.wallMicros(),
      faults: operator.saveFaults(),
      logs,
      lengths,
      record,
    }
    checkpoints.set(name, created)
    hits?.checkpoint(name)
    if (earlier !== undefined) await removeCheckpoint(root, earlier.id)
    prepareAhead(root, created)
    return E.right({})
  }

  const reset: QueuedWork = async (instance, { name, copied }) => {
    const [checkpoint, userCheckpoint] = [checkpoints.get(name), checkpoints.get(undefined)]
    if (checkpoint === undefined) return NO_CHECKPOINT
    const [{ root, memory }, { id, faults, logs }] = [instance, checkpoint]
    invariant(memory === undefined || logs !== undefined, 'a checkpoint includes the logs that are kept in memory')
    if (copied !== id) await prepareReset(root, id)
    await follower.announce({ type: 'before-reset' })
    const before = clean?.id === id && !follower.isFollowed() ? clean : undefined
    clean = undefined
    const expected = before === undefined ? 'all' : await scopeSince(instance, before)
    if (name !== START_CHECKPOINT) {
      const test = tests.length === 0 ? undefined : tests.join(' … ')
      const recorded = await recordPeriod(instance, id, {
        fromMicros: checkpoint.atMicros,
        test,
        isEvaluated: expected === 'nothing' && before?.isEvaluated === true,
        isSearch: follower.isFollowed(),
        history: { bookmarks, checkpoints: [...checkpoints.values()].map(({ lengths }) => lengths) },
        stopping: stopping.signal,
      })
      if (E.isLeft(recorded)) return recorded
    }
    tests = []
    instance.hits?.reset(name)
    let isCopyUnused = true
    const restore = async (scope: RestartScope): Promise<void> => {
      await (name === START_CHECKPOINT && E.isRight(checkpoint.record)
        ? writeRecord(root, checkpoint.record.right)
        : applyRecord(root))
      if (logs !== undefined && scope === 'region')
        return memory?.restoreFolders(logs, REGION_LOGS.map(instancePaths(root).regionLog))
      if (logs !== undefined) await memory?.restore(logs)
      isCopyUnused = memory !== undefined && hasCheckpointFiles(root, id)
      if (!isCopyUnused) await applyReset(root)
      if (userCheckpoint === undefined || userCheckpoint.id <= id) return
      checkpoints.delete(undefined)
      await removeCheckpoint(root, userCheckpoint.id)
    }
    // A request may have arrived during step 2.
    const scope = expected === instance.activity.scope() ? expected : 'all'
    if (scope === 'nothing') await applyRecord(root)
    const done =
      scope === 'nothing'
        ? E.right(scope)
        : await restartServices(instance, { scope, faults, restore }, stopping.signal)
    if (E.isLeft(done)) return done
    instance.logger.log('info', 'the instance was reset to its checkpoint', { restarted: done.right })
    // The counts and durations of faults start again at each reset.
    if (
      memory !== undefined &&
      name !== START_CHECKPOINT &&
      faults.faults.length === 0 &&
      !hasFaults(instance.operator)
    )
      clean = await cleanStateAfter(root, id, done.right, before)
    await follower.announce({ type: 'after-reset' })
    prepareAhead(root, checkpoint, isCopyUnused ? id : undefined)
    return E.right({})
  }

  const queued =
    <Result>(work: QueuedWork<Result>) =>
    async ({ name }: Readonly<{ name?: string | undefined }>): CallResult<Result> => {
      if (!isAllowed) return NOT_ALLOWED
      const arrivedAt = performance.now()
      const done = queueTail
        .then(async (): CallResult<Result> => {
          const copied = await preparedCopy
          preparedCopy = Promise.resolve(undefined)
          return running === undefined ? NOT_READY : work(running, { name, copied, arrivedAt })
        })
        .catch((cause: unknown) =>
          E.left({
            code: 'StateNotCopied',
            message: `The state cannot be copied, and is unchanged: ${systemErrorMessage(cause)}`,
          }),
        )
      queueTail = done
      return done
    }
  return {
    handlers: {
      ...follower.handlers,
      beginTest: async ({ name }) => {
        await (queueTail = queueTail.then(() => {
          tests = [...new Set([tests[0] ?? name, name])]
          return follower.announce({ type: 'test', name })
        }))
        return E.right({})
      },
      takeMissedFaults: async ({ name }) => {
        if (running === undefined) return NOT_READY
        if (running.hits === undefined) return NOT_COUNTED
        // A fault of the search may have kept the program from the call that the test aimed at.
        const isInSearch = follower.isFollowed() || running.operator.saveFaults('search').faults.length > 0
        return E.right(missedFaultsOf(running.hits.take(name), isHitRequired && !isInSearch))
      },
      requestCount: async () => (running === undefined ? NOT_READY : E.right({ count: running.activity.count() })),
      recordInstance: ({ dataDirectory, sinceMicros }) => {
        const done = queueTail.then(async (): EmptyResult => {
          if (running === undefined) return NOT_READY
          const { root } = running
          // If this call fails, the evaluation reports the stall.
          const unblock = (): void => void withControl(dataDirectory, ({ call }) => call('releaseWaits', {}))
          const record = await nextRecord(root, {
            fromMicros: sinceMicros,
            other: dataDirectory,
            unblock,
            stopping: stopping.signal,
          })
          return E.isLeft(record) ? record : writeRecord(root, record.right).then(() => E.right({}))
        })
        queueTail = done.catch(() => undefined)
        return done
      },
      releaseWaits: async () => {
        if (!isAllowed) return NOT_ALLOWED
        running?.release()
        return E.right({})
      },
      copyCheckpoint: queued(async ({ root }, { name }) => {
        const checkpoint = checkpoints.get(name)
        return checkpoint === undefined ? NO_CHECKPOINT : copyCheckpoint(root, checkpoint)
      }),
      checkpoint: queued(createCheckpoint),
      reset: (params) => {
        waitingResets += 1
        return queued(reset)(params).finally(() => (waitingResets -= 1))
      },
    },
    open: (instance) => void (running = instance),
    close: () => {
      running = undefined
      stopping.abort()
      follower.close()
      return queueTail.then(() => preparedCopy)
    },
  }
}
