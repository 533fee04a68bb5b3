import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import { EVENTS_LOG } from '@hsmlab/aws-cloudtrail'
import { HsmIdCodec } from '@hsmlab/domain'
import { auditOf, firstAuditCursor, type HsmEvent } from '@hsmlab/domain/hsm'
import type { AsyncResult, LogName, Problem } from '@hsmlab/operator-api'
import { parseReference, type ReferencedRecord, referenceTo } from '../keys/reference.ts'
import { foldsToState } from '../logs/folds-to-state.ts'
import { isOfHsms } from '../logs/log-names.ts'
import type { Logs } from '../logs/log-source.ts'
import { withAllLogs } from '../open/with-logs.ts'
import { unreadableRecord } from '../replay/fold.ts'
import { type HistoryPoint, pointText } from '../replay/history-point.ts'
import { hasMachineTime, logDecoder, type LogEntry } from './log-decoder.ts'

/** A point as a user can name it: a time, a position in any log, or a reference of the audit. */
export type TypedPoint = HistoryPoint | (ReferencedRecord & Readonly<{ _tag: 'reference' }>)

type EventPoint = Exclude<TypedPoint, { _tag: 'time' }>

const textOf = (point: EventPoint): string =>
  point._tag === 'position' ? pointText(point.log, point.length) : referenceTo(point.log, point.index)

const logOf = ({ _tag, log }: EventPoint): LogName =>
  _tag === 'reference' && log === 'cloudtrail' ? EVENTS_LOG : log.replace(/-changes$/, '')

/** The result receives all events of the point's log in order. An HSM's event can have several audit records. */
const matcherOf = (point: EventPoint): ((entry: LogEntry) => boolean) => {
  if (point._tag === 'position') return ({ position }) => position === point.length
  if (!HsmIdCodec.is(point.log)) return ({ reference }) => reference === textOf(point)
  let cursor = firstAuditCursor
  return ({ at, event }) => (cursor = auditOf(cursor, { at, event: event as HsmEvent }).cursor).sequence > point.index
}

/** The event that a position or a reference names. Fails if the log lacks it, or cannot be read that far. */
export const entryAt = async ({ sources }: Logs, point: EventPoint): AsyncResult<LogEntry> => {
  const log = logOf(point)
  const source = sources.find((each) => each.log === log)
  if (source === undefined) {
    const absent = sources.find((each) => isOfHsms(log) && isOfHsms(each.log) && each.absent !== undefined)?.absent
    return E.left(absent ?? { code: 'LogUnknown', message: `There is no log of ${log} here.` })
  }
  const [decode, matches] = [logDecoder(log), matcherOf(point)]
  let found: E.Either<Problem, LogEntry> | undefined
  const visit = (index: number, payload: Uint8Array): boolean => {
    const decoded = decode(index, payload)
    const entry = decoded && (typeof decoded === 'function' ? decoded() : [decoded]).find(matches)
    found = decoded === undefined ? E.left(unreadableRecord(log, index)) : entry && E.right(entry)
    return found === undefined
  }
  const read = await source.read(undefined, visit, 0, async () => found === undefined)
  const message = `There is no record ${textOf(point)}. To list that log: hsmlab events --all --log ${log}`
  return found ?? (E.isLeft(read) ? read : E.left({ code: 'BeyondTheEnd', message }))
}

/** The point of the state after an event. A call or a use changes no state, so it stands for its time. */
const pointAfter = ({ log, position, at }: LogEntry): HistoryPoint =>
  foldsToState(log)
    ? { _tag: 'position', log, length: position }
    : { _tag: 'time', atMicros: ({ fromMachine }) => (hasMachineTime(log) ? fromMachine(at) : at) }

/** Converts any typed point to a point of a replay. Fails like `entryAt`. */
export const findPoint = async (instance: InstanceAddress, point: TypedPoint): AsyncResult<HistoryPoint> =>
  point._tag === 'time' || (point._tag === 'position' && foldsToState(point.log))
    ? E.right(point)
    : E.map(pointAfter)(await withAllLogs(instance, (logs) => entryAt(logs, point)))

/** The audit's record of an event. Fails like `entryAt`, and with `NoRecord` for an event that the audit does not record. */
export const findReference = async (instance: InstanceAddress, point: EventPoint): AsyncResult<ReferencedRecord> => {
  const entry = await withAllLogs(instance, (logs) => entryAt(logs, point))
  if (E.isLeft(entry)) return entry
  const { event, reference = '' } = entry.right
  const message = `The event ${textOf(point)} (${event.type}) has no audit record, so it has no proof.`
  return E.fromNullable({ code: 'NoRecord', message })(parseReference(reference))
}
