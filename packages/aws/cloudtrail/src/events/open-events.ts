import * as E from 'fp-ts/lib/Either.js'
import { logMacKey, type Opening, type ServiceEnv } from '@hsmlab/aws-kit'
import {
  damagedLog,
  describeOpenFailure,
  isDamage,
  type LogStorage,
  LOSS_UNKNOWN,
  openStateLog,
  payloadOf,
  type StateLog,
} from '@hsmlab/event-store'
import { change, type CloudTrail, decided } from '../cloudtrail.ts'
import { EVENTS_LOG } from '../definition.ts'
import type { TrailEvent, Loss } from '../trails/events.ts'
import { type Batch, eventFold, timeOfBatch } from './event-fold.ts'
import { salvageEvents } from './salvage-events.ts'

export type EventsLog = StateLog<undefined, Batch>
type OpenResult = Awaited<Opening<EventsLog>>

type Env = Pick<ServiceEnv, 'clock' | 'logger' | 'engine' | 'rootKey' | 'now'>

type Options = Readonly<{
  /** Losses are written to the log of trails. */
  trails: CloudTrail['log']
  /** The minimum number of batches that the log has had, according to other logs. */
  lengthKnown: number
  /** Verifies from the first record, not from the newest snapshot. */
  readsAll?: boolean
}>

/** Returns false if the log of trails cannot be written. */
export const noteLoss = async (log: CloudTrail['log'], loss: Loss): Promise<boolean> =>
  E.isRight(await change({ log }, () => decided([{ type: 'HistoryLost', ...loss }], undefined)))

/** The number of empty batches in one append. */
const RUN = 10_000
const NO_LINES = new Uint8Array(0)
const LOSS_UNRECORDED: OpenResult = E.left({ _tag: 'StoreUnavailable', cause: 'the loss cannot be recorded' })

/** Pads the log to its former length, because other logs refer to positions in it. Returns false if the log cannot be written. */
export const pad = async (log: EventsLog, length: number): Promise<boolean> => {
  for (let left = length - log.store.durableHead().revision; left > 0; left -= RUN) {
    const events = Array.from({ length: Math.min(left, RUN) }, () => ({ lines: NO_LINES }))
    if (E.isLeft(await log.submit(() => E.right({ events, reply: undefined, at: 0 })))) return false
  }
  return true
}

const padded = async (log: EventsLog, length: number): Promise<OpenResult> => {
  if (await pad(log, length)) return E.right(log)
  await log.close()
  return LOSS_UNRECORDED
}

/** An intact log can still be too short, if an older copy was restored together with its head file. */
const withWholeLength = async ({ now }: Env, log: EventsLog, { trails, lengthKnown }: Options): Promise<OpenResult> => {
  const { revision: length } = log.store.durableHead()
  if (length >= lengthKnown || trails.isDamaged()) return E.right(log)
  let from = 0
  // If the last batch cannot be read, `from` stays 0, so the reported loss covers the whole history.
  void (await log.store.read(
    Math.max(0, length - 1),
    length,
    (_, record) => void (from = timeOfBatch(payloadOf(record))),
  ))
  const why = shortLogText(length, lengthKnown)
  if (await noteLoss(trails, { why, batches: lengthKnown - length, fromMicros: from, toMicros: now(), keptIn: '' }))
    return padded(log, lengthKnown)
  await log.close()
  return LOSS_UNRECORDED
}

/** The message for an event log that has only `length` batches, fewer than expected. */
export const shortLogText = (length: number, lengthKnown: number): string =>
  `The log of cloudtrail-events is an older copy: it has ${length} of ${lengthKnown} records.`

/**
 * Opens the event log. A damaged history does not prevent startup: its intact records are salvaged. The loss is recorded first, so that a
 * crash cannot hide it.
 */
export const openEvents = async (env: Env, storage: LogStorage, options: Options): Promise<OpenResult> => {
  const { logger, engine, rootKey, now } = env
  const { trails, lengthKnown, readsAll = false } = options
  const { replacement } = storage
  const logEnv = { ...env, ...storage, primitives: engine }
  const owner = { identity: EVENTS_LOG, macKey: logMacKey(engine, rootKey, EVENTS_LOG) }
  const fold = readsAll ? { ...eventFold, snapshots: undefined } : eventFold
  const open = (create: boolean): Promise<OpenResult> => openStateLog({ ...logEnv, create }, { ...owner, fold, now })
  const opened = await open(storage.create)
  if (E.isRight(opened)) return withWholeLength(env, opened.right, options)
  const { left: failure } = opened
  if (replacement === undefined || !isDamage(failure)) return opened
  // The loss cannot be recorded before the log of trails is repaired.
  if (trails.isDamaged()) return E.right(damagedLog(logEnv, { ...owner, fold }, failure))
  const why = describeOpenFailure(failure, owner.identity)
  const salvage = await salvageEvents({ ...logEnv, replacement }, owner)
  if (E.isLeft(salvage)) {
    logger.log('error', 'CloudTrail: the damaged log of events cannot be rebuilt', { why, cause: salvage.left._tag })
    return opened
  }
  const { lost, isLossUnknown, from, length } = salvage.right
  const cutOff = Math.max(0, lengthKnown - length)
  const to = (cutOff === 0 ? salvage.right.to : undefined) ?? now()
  const keptIn = failure._tag === 'StoreMissing' ? '' : salvage.right.keptIn
  const loss = { why: isLossUnknown ? `${why} ${LOSS_UNKNOWN}` : why, batches: lost + cutOff, keptIn }
  const event: TrailEvent =
    loss.batches > 0 || isLossUnknown
      ? { type: 'HistoryLost', ...loss, fromMicros: from, toMicros: to }
      : { type: 'LogRepaired', log: EVENTS_LOG, why, isReset: false, lost: 0, dropped: 0, keptIn }
  if (E.isLeft(await change({ log: trails }, () => decided([event], undefined)))) return LOSS_UNRECORDED
  const finished = await replacement.finish()
  if (E.isLeft(finished)) return finished
  logger.log('error', 'CloudTrail: the log of events was damaged, and is being rebuilt', {
    why,
    lost: lost + cutOff,
    keptIn,
  })
  const anew = await open(false)
  return E.isLeft(anew) ? anew : padded(anew.right, lengthKnown)
}
