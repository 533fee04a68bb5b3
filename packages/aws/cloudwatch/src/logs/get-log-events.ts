import * as E from 'fp-ts/lib/Either.js'
import type { AuditReader, AuditStream } from '@hsmlab/operator-api'
import { type LogEvent, PAGE_EVENTS_MAX } from './log-event.ts'
import { invalidToken } from './page.ts'
import { type Outcome, readBackward, readForward } from './read-events.ts'

/** Where a page begins, and in which direction it is read. */
type PageCursor = Readonly<{ direction: 'f' | 'b'; place: number }>

/** Tokens have the same format as on AWS. */
const TOKEN = /^([fb])\/(\d{56})\/s$/

const tokenOf = (direction: PageCursor['direction'], place: number): string =>
  `${direction}/${String(place).padStart(56, '0')}/s`

const placeOf = (token: string): PageCursor | undefined => {
  const [, direction, digits] = TOKEN.exec(token) ?? []
  const place = Number(digits)
  return Number.isSafeInteger(place) ? { direction: direction === 'f' ? 'f' : 'b', place } : undefined
}

export type EventsRequest = Readonly<{
  startTime?: number | undefined
  endTime?: number | undefined
  limit?: number | undefined
  nextToken?: string | undefined
  startFromHead?: boolean | undefined
}>

export type EventsPage = Readonly<{ events: ReadonlyArray<LogEvent>; forward: string; backward: string }>

/**
 * A page of one stream. Without a token it is the newest page, or with `startFromHead` the oldest. A token selects the next or the previous
 * page. If that page is empty, the response repeats the token.
 */
export const readPage = async (
  audit: AuditReader,
  stream: AuditStream,
  { startTime = 0, endTime = Infinity, limit = PAGE_EVENTS_MAX, nextToken, startFromHead = false }: EventsRequest,
): Outcome<EventsPage> => {
  const fresh: PageCursor = startFromHead ? { direction: 'f', place: 0 } : { direction: 'b', place: stream.records }
  const start = nextToken === undefined ? fresh : placeOf(nextToken)
  if (start === undefined || start.place > stream.records) return invalidToken
  const { direction, place } = start
  const wanted = {
    isWanted: ({ timestamp }: LogEvent): boolean => timestamp >= startTime && timestamp < endTime,
    limit,
  }
  const read =
    direction === 'b'
      ? await readBackward(audit, stream, place, wanted)
      : E.map(({ events }: Readonly<{ events: ReadonlyArray<LogEvent> }>) => events)(
          await readForward(audit, stream, place, wanted),
        )
  if (E.isLeft(read)) return read
  const events = read.right
  return E.right({
    events,
    forward: tokenOf('f', (events.at(-1)?.place ?? place - 1) + 1),
    backward: tokenOf('b', events[0]?.place ?? place),
  })
}
