/**
 * A reset has these steps:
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
 * A reset to `START_CHECKPOINT` stands for a new instance, so it skips step 2.
 */

import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { systemErrorMessage } from '@hsmlab/adapter-node/local'
import { invariant } from '@hsmlab/base'
import type { CallResult } from '@hsmlab/operator-api'
import { resetProblem } from '../data-folder/data-contents.ts'
import type { ResetScope } from '../services/activity.ts'
import {
  applyRecord,
  applyReset,
  hasCheckpointFiles,
  prepareRecord,
  prepareReset,
  writeRecord,
} from './checkpoint-folder.ts'
import type { Checkpoint } from './checkpoint-store.ts'
import { nextRecord } from './next-record.ts'
import { cleanStateAfter, REGION_SCOPE_LOGS, scopeSince } from './reset-scope.ts'
import type { QueuedWork, ResetState } from './reset-state.ts'
import {
  hasFaults,
  NOT_READY,
  type Restartable,
  type RestartScope,
  restartServices,
  stopAfterFailure,
} from './restart-services.ts'
import { START_CHECKPOINT } from './start-checkpoint.ts'

export const NO_CHECKPOINT = E.left({
  code: 'NoCheckpoint',
  message:
    'There is no checkpoint since this start. Create one with hsmlab checkpoint, POST /v1/checkpoint or cluster.checkpoint().',
})

/** Step 2. */
const recordPeriod = async (
  { checkpoints, follower, bookmarks, stopping, tests }: ResetState,
  instance: Restartable,
  { id, atMicros }: Checkpoint,
  isEvaluated: boolean,
): CallResult<object> => {
  let isReleased = false
  const unblock = (): void => {
    isReleased = true
    instance.release()
  }
  const record = await nextRecord(instance.root, {
    fromMicros: atMicros,
    test: tests.length === 0 ? undefined : tests.join(' … '),
    isEvaluated,
    isSearch: follower.isFollowed(),
    history: { bookmarks, checkpoints: [...checkpoints.byName.values()].map(({ lengths }) => lengths) },
    stopping,
    unblock,
  })
  if (E.isLeft(record)) return record
  if (stopping.aborted) return NOT_READY
  try {
    await prepareRecord(instance.root, id, record.right)
    return E.right({})
  } catch (cause) {
    if (!isReleased) throw cause
    return stopAfterFailure(instance, systemErrorMessage(cause))
  }
}

/** Steps 3 and 4. `isCopyUnused`: the copy of step 1 can serve the next reset. */
const replaceState = async (
  { checkpoints, stopping }: ResetState,
  instance: Restartable,
  { id, faults, logs, record }: Checkpoint,
  { scope, isStart }: Readonly<{ scope: ResetScope; isStart: boolean }>,
): CallResult<Readonly<{ restarted: ResetScope; isCopyUnused: boolean }>> => {
  const { root, memory } = instance
  let isCopyUnused = true
  if (scope === 'nothing') {
    await applyRecord(root)
    return E.right({ restarted: scope, isCopyUnused })
  }
  const restore = async (closed: RestartScope): Promise<void> => {
    await (isStart && E.isRight(record) ? writeRecord(root, record.right) : applyRecord(root))
    if (logs !== undefined && closed === 'region')
      return memory?.restoreFolders(
        logs,
        REGION_SCOPE_LOGS.map((log) => join(root, log)),
      )
    if (logs !== undefined) await memory?.restore(logs)
    isCopyUnused = memory !== undefined && hasCheckpointFiles(root, id)
    if (!isCopyUnused) await applyReset(root, memory !== undefined)
    await checkpoints.discardAfter(root, id)
  }
  const done = await restartServices(instance, { scope, faults, restore }, stopping)
  return E.isLeft(done) ? done : E.right({ restarted: done.right, isCopyUnused })
}

export const resetToCheckpoint: QueuedWork = async (state, instance, { name, copied }) => {
  const { checkpoints, follower } = state
  const checkpoint = checkpoints.byName.get(name)
  const isStart = name === START_CHECKPOINT
  if (checkpoint === undefined) return NO_CHECKPOINT
  const [{ root, memory }, { id, faults, logs }] = [instance, checkpoint]
  invariant(memory === undefined || logs !== undefined, 'a checkpoint includes the logs that are kept in memory')
  const problem = memory === undefined ? resetProblem(root) : undefined
  if (problem !== undefined) return E.left(problem)
  if (copied !== id) await prepareReset(root, id)
  await follower.announce({ type: 'before-reset' })
  const before = state.clean?.id === id && !follower.isFollowed() ? state.clean : undefined
  state.clean = undefined
  const expected = before === undefined ? 'all' : await scopeSince(instance, before)
  if (!isStart) {
    const isEvaluated = expected === 'nothing' && before?.isEvaluated === true
    const recorded = await recordPeriod(state, instance, checkpoint, isEvaluated)
    if (E.isLeft(recorded)) return recorded
  }
  state.tests = []
  instance.hits?.reset(name)
  // A request may have arrived during step 2.
  const scope = expected === instance.activity.scope() ? expected : 'all'
  const done = await replaceState(state, instance, checkpoint, { scope, isStart })
  if (E.isLeft(done)) return done
  const { restarted, isCopyUnused } = done.right
  instance.logger.log('info', 'the instance was reset to its checkpoint', { restarted })
  // The counts and durations of faults start again at each reset.
  if (memory !== undefined && !isStart && faults.faults.length === 0 && !hasFaults(instance.operator))
    state.clean = await cleanStateAfter(instance, id, restarted, before)
  await follower.announce({ type: 'after-reset' })
  checkpoints.prepareAhead(root, checkpoint, isCopyUnused ? id : undefined)
  return E.right({})
}
