import * as E from 'fp-ts/lib/Either.js'
import type { LogsSnapshot, MemoryFolders } from '@hsmlab/adapter-leveldb'
import { systemClock } from '@hsmlab/adapter-node'
import { systemErrorMessage } from '@hsmlab/adapter-node/local'
import type { CallResult, Chaos } from '@hsmlab/operator'
import type { Logger } from '@hsmlab/ports'
import type { ControlMethods, Fault, LocalHandlers } from '@hsmlab/protocol/local'
import type { Controlled, OperatorServer } from '../operator/open-operator-server.ts'
import { flushRecords } from '../saved-state/flush-records.ts'
import { describeStartFailure, type StartFailure } from '../start-failure.ts'
import { applyReset, hasCheckpointFiles, prepareReset, removeCheckpoint, writeCheckpoint } from './checkpoint-folder.ts'

/** An instance whose services can be restarted at the same addresses. */
type Restartable = Readonly<{
  root: string
  logger: Logger
  operator: OperatorServer
  /** Set if the instance keeps logs in memory. */
  memory: MemoryFolders | undefined
  closeServices: () => Promise<void>
  openServices: () => Promise<E.Either<StartFailure, Controlled>>
  requestStop: () => void
}>

export interface ResetControl {
  readonly handlers: Pick<LocalHandlers<ControlMethods>, 'checkpoint' | 'reset'>
  /** Call this when the instance is ready. */
  readonly open: (instance: Restartable) => void
  /** Waits for the call in progress, and refuses later ones. */
  readonly close: () => Promise<unknown>
}

/** The faults of a checkpoint, each with the time that it had left. */
type Faults = ReadonlyArray<Readonly<{ fault: Fault; forMillis: number | undefined }>>
/** The part of a checkpoint that is not in files. A newer checkpoint has a greater `id`. */
type Checkpoint = Readonly<{ id: number; faults: Faults; logs: LogsSnapshot | undefined }>
type Done = CallResult<object>
/** `copied`: the id of the checkpoint whose files are already copied for a reset. */
type Work = (instance: Restartable, name: string | undefined, copied: number | undefined) => Done

const NOT_ALLOWED = E.left({
  code: 'ResetNotAllowed',
  message:
    'A reset would discard the history of this data folder. Use a temporary instance (hsmlab run), or start this one with: hsmlab up --allow-reset',
})
const NOT_READY = E.left({ code: 'ServiceAway', message: 'hsmlab is starting or stopping.' })
const NO_CHECKPOINT = E.left({
  code: 'NoCheckpoint',
  message:
    'There is no checkpoint since this start. Create one with hsmlab checkpoint, POST /v1/checkpoint or cluster.checkpoint().',
})
const STILL_WRITING = E.left({
  code: 'StillWriting',
  message: 'The state keeps changing. Stop the programs that use hsmlab, and create the checkpoint again.',
})

/** Faults of a scenario end with their scenario, so only those of users are kept. */
const faultsOf = ({ activeFaults }: OperatorServer): Faults =>
  activeFaults()
    .filter(({ by }) => by === undefined)
    .map(({ fault, untilMicros }) => ({
      fault,
      forMillis: untilMicros && Math.max(1, Math.round((untilMicros - systemClock.wallMicros()) / 1000)),
    }))

const injectAll = async (chaos: Chaos, faults: Faults): Done => {
  for (const { fault, forMillis } of faults) {
    const injected = await chaos.inject(fault, forMillis)
    if (E.isLeft(injected)) return injected
  }
  return E.right({})
}

/** An instance without services is useless, so a failure stops it. */
const restart = async (instance: Restartable, faults: Faults, restore: () => Promise<void>): Done => {
  const { root, operator, logger } = instance
  const stop = (why: string): Awaited<Done> => {
    const message = `The reset failed, and hsmlab stops. ${why}`
    logger.log('error', message)
    instance.requestStop()
    return E.left({ code: 'ResetFailed', message })
  }
  try {
    operator.detach()
    await instance.closeServices()
    await restore()
    const opened = await instance.openServices()
    if (E.isLeft(opened)) return stop(describeStartFailure(opened.left, root))
    logger.log('info', 'the instance was reset to its checkpoint')
    return await operator.attach(opened.right, (chaos) => injectAll(chaos, faults))
  } catch (cause) {
    return stop(systemErrorMessage(cause))
  }
}

/** Implements checkpoint and reset. The calls run one at a time. */
export const resetControl = (isAllowed: boolean): ResetControl => {
  let running: Restartable | undefined
  /** The user's checkpoint has the name `undefined`. */
  const checkpoints = new Map<string | undefined, Checkpoint>()
  let lastId = 0
  let last: Promise<unknown> = Promise.resolve()
  /** The id of the checkpoint whose files are copied for the next reset. */
  let prepared: Promise<number | undefined> = Promise.resolve(undefined)
  /**
   * The copy for the next reset is made while the test runs. If that fails, the reset tries again and reports why. The user's checkpoint
   * has priority, because a suite resets to it before every test.
   */
  const prepareAhead = (root: string, used: Checkpoint, copied?: number): void => {
    const { id } = checkpoints.get(undefined) ?? used
    prepared = (id === copied ? Promise.resolve() : prepareReset(root, id)).then(
      () => id,
      () => undefined,
    )
  }

  const createCheckpoint: Work = async ({ root, operator, memory }, name) => {
    await flushRecords(root)
    let logs: LogsSnapshot | undefined
    const copyLogs = (): boolean => memory === undefined || (logs = memory.snapshot()) !== undefined
    const id = (lastId += 1)
    if (!(await writeCheckpoint(root, id, copyLogs))) return STILL_WRITING
    const [earlier, created] = [checkpoints.get(name), { id, faults: faultsOf(operator), logs }]
    checkpoints.set(name, created)
    if (earlier !== undefined) await removeCheckpoint(root, earlier.id)
    prepareAhead(root, created)
    return E.right({})
  }

  const reset: Work = async (instance, name, copied) => {
    const [checkpoint, ofUser] = [checkpoints.get(name), checkpoints.get(undefined)]
    if (checkpoint === undefined) return NO_CHECKPOINT
    const [{ root, memory }, { id, faults, logs }] = [instance, checkpoint]
    if (copied !== id) await prepareReset(root, id)
    let isCopyUnused = false
    const done = await restart(instance, faults, async () => {
      if (logs !== undefined) await memory?.restore(logs)
      isCopyUnused = memory !== undefined && hasCheckpointFiles(root, id)
      if (!isCopyUnused) await applyReset(root)
      if (ofUser === undefined || ofUser.id <= id) return
      checkpoints.delete(undefined)
      await removeCheckpoint(root, ofUser.id)
    })
    if (E.isRight(done)) prepareAhead(root, checkpoint, isCopyUnused ? id : undefined)
    return done
  }

  const inTurn =
    (work: Work) =>
    async ({ name }: Readonly<{ name?: string | undefined }>): Done => {
      if (!isAllowed) return NOT_ALLOWED
      const done = last
        .then(async (): Done => {
          const copied = await prepared
          prepared = Promise.resolve(undefined)
          return running === undefined ? NOT_READY : work(running, name, copied)
        })
        .catch((cause: unknown) =>
          E.left({
            code: 'StateNotCopied',
            message: `The state cannot be copied, and is unchanged: ${systemErrorMessage(cause)}`,
          }),
        )
      last = done
      return done
    }
  return {
    handlers: { checkpoint: inTurn(createCheckpoint), reset: inTurn(reset) },
    open: (instance) => void (running = instance),
    close: () => {
      running = undefined
      return last.then(() => prepared)
    },
  }
}
