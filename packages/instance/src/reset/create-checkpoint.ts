import * as E from 'fp-ts/lib/Either.js'
import type { LogsSnapshot } from '@hsmlab/adapter-leveldb'
import { systemClock } from '@hsmlab/adapter-node'
import { readResetRecord } from '@hsmlab/adapter-node/local'
import { faultArguments } from '@hsmlab/operator-api'
import { resetProblem } from '../data-folder/data-contents.ts'
import { flushRecords } from '../saved-state/flush-records.ts'
import { writeCheckpoint } from './checkpoint-folder.ts'
import type { QueuedWork } from './reset-state.ts'
import { finishesInTime, hasFaults, NOT_READY } from './restart-services.ts'
import { START_CHECKPOINT } from './start-checkpoint.ts'

const STILL_WRITING = E.left({
  code: 'StillWriting',
  message: 'The state keeps changing. Stop the programs that use hsmlab, and create the checkpoint again.',
})

/** With the limits of `restartServices`, this one adds up to the bound in docs/testing/instances.md. */
const SETTLE_MILLIS_MAX = 10_000
/** The copy passes that a checkpoint gets even if its time is over or a reset is waiting. They suffice for an idle instance. */
const PASSES_MIN = 4

/**
 * Runs while the services do. It copies the data folder in passes, until one pass finds no change, which makes the copy consistent. It also
 * saves the active faults, and the logs if they are kept in memory. Long logs get a snapshot first, so that no reset replays them.
 */
export const createCheckpoint: QueuedWork = async (state, instance, { name, arrivedAt }) => {
  const { checkpoints, stopping } = state
  const { root, operator, memory, hits, takeSnapshots } = instance
  // A killed service has yet to record what it has lost.
  const kill = operator.saveFaults().faults.find(({ fault }) => fault.fault === 'kill-service')
  if (kill !== undefined) {
    const message = `A checkpoint needs all services, and ${faultArguments(kill.fault)} is active. End that fault with: hsmlab chaos heal ${kill.id}`
    return E.left({ code: 'NotPossibleHere', message })
  }
  const problem = memory === undefined ? resetProblem(root) : undefined
  if (problem !== undefined) return E.left(problem)
  state.clean = undefined
  // The time counts from the arrival, so that any number of queued checkpoints delays a reset no longer than one does.
  const millisLeft = (): number => arrivedAt + SETTLE_MILLIS_MAX - performance.now()
  const mayRunPass = (passes: number): boolean =>
    !stopping.aborted && (passes < PASSES_MIN || (millisLeft() > 0 && state.waitingResets === 0))
  await finishesInTime(stopping, millisLeft(), flushRecords(root))
  // Under a fault, the write of a snapshot could wait, or fail and stop its log.
  if (!hasFaults(operator)) await finishesInTime(stopping, millisLeft(), takeSnapshots())
  // The lengths only save work. Without them, each reset reads the whole logs.
  const lengths = (await instance.logLengths()) ?? new Map<string, number>()
  let logs: LogsSnapshot | undefined
  const copyLogs = (): boolean => memory === undefined || (logs = memory.snapshot()) !== undefined
  const record = await readResetRecord(root)
  if (name === START_CHECKPOINT && E.isLeft(record)) return record
  const id = checkpoints.nextId()
  if (!(await writeCheckpoint(root, id, copyLogs, mayRunPass, memory !== undefined)))
    return stopping.aborted ? NOT_READY : STILL_WRITING
  const created = { id, atMicros: systemClock.wallMicros(), faults: operator.saveFaults(), logs, lengths, record }
  hits?.checkpoint(name)
  await checkpoints.put(root, name, created)
  checkpoints.prepareAhead(root, created)
  return E.right({})
}
