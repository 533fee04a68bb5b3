import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, awsError, causedBy } from '@hsmlab/aws-front'
import type { HsmId } from '@hsmlab/domain'
import type { AuditReader, AuditStream } from '@hsmlab/operator-api'
import { type LogEvent, logEventOf, PAGE_BYTES_MAX, sizeOf } from './log-event.ts'

export type Outcome<A> = Promise<E.Either<AwsError, A>>

/** The audit sink is unreachable, or cannot read its log. SDKs retry after this error. */
export const auditUnavailable = causedBy(
  'audit-sink',
  awsError('ServiceUnavailableException', 'The audit log cannot be read now.', 503),
)

/** The filter and the maximum number of events for a page. */
export type EventQuery = Readonly<{ isWanted: (event: LogEvent) => boolean; limit: number }>

/** The number of records in one read. */
export const WINDOW = 2000

export const eventsBetween = async (
  audit: AuditReader,
  hsmId: HsmId,
  from: number,
  to: number,
): Outcome<ReadonlyArray<LogEvent>> => {
  const events: LogEvent[] = []
  const read = await audit.read({ hsmId, from, to }, async (records) => {
    for (const record of records) events.push(logEventOf(record))
    return true
  })
  return E.isLeft(read) ? E.left(auditUnavailable) : E.right(events)
}

/** The longest prefix of `events` that fits in a page. The first event always fits. */
const thatFit = (events: ReadonlyArray<LogEvent>, limit: number): ReadonlyArray<LogEvent> => {
  let bytes = 0
  const end = events.findIndex((event, i) => {
    bytes += sizeOf(event)
    return i >= limit || (i > 0 && bytes > PAGE_BYTES_MAX)
  })
  return end < 0 ? events : events.slice(0, end)
}

/**
 * The first matching events from position `from` on. `next` is the position to continue from, or the length of the stream if nothing is
 * left.
 */
export const readForward = async (
  audit: AuditReader,
  { hsmId, records }: AuditStream,
  from: number,
  { isWanted, limit }: EventQuery,
): Outcome<Readonly<{ events: ReadonlyArray<LogEvent>; next: number }>> => {
  let found: ReadonlyArray<LogEvent> = []
  for (let at = from; at < records; at += WINDOW) {
    const read = await eventsBetween(audit, hsmId, at, Math.min(at + WINDOW, records))
    if (E.isLeft(read)) return read
    found = [...found, ...read.right.filter(isWanted)]
    const page = thatFit(found, limit)
    const rest = found[page.length]
    if (rest !== undefined) return E.right({ events: page, next: rest.place })
  }
  return E.right({ events: found, next: Math.max(records, from) })
}

/** The last matching events before position `before`, oldest first. */
export const readBackward = async (
  audit: AuditReader,
  { hsmId }: AuditStream,
  before: number,
  { isWanted, limit }: EventQuery,
): Outcome<ReadonlyArray<LogEvent>> => {
  let found: ReadonlyArray<LogEvent> = []
  for (let end = before; end > 0; end -= WINDOW) {
    const read = await eventsBetween(audit, hsmId, Math.max(end - WINDOW, 0), end)
    if (E.isLeft(read)) return read
    found = [...read.right.filter(isWanted), ...found]
    const page = thatFit(found.toReversed(), limit)
    if (page.length < found.length) return E.right(page.toReversed())
  }
  return E.right(found)
}
