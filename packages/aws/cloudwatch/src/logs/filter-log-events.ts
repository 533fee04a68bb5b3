import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { decodeToken, encodeToken } from '@hsmlab/aws-kit'
import { parseJson } from '@hsmlab/base'
import { type HsmId, HsmIdCodec } from '@hsmlab/domain'
import type { AuditReader, AuditStream } from '@hsmlab/operator-api'
import type { Matches } from './filter-pattern.ts'
import { type LogEvent, PAGE_BYTES_MAX, PAGE_EVENTS_MAX, sizeOf } from './log-event.ts'
import { invalidToken } from './page.ts'
import { type Outcome, readForward } from './read-events.ts'

/** The search position in each stream. With a position per stream, an event that arrives late with an earlier time is not missed. */
const Places = t.readonlyArray(t.tuple([HsmIdCodec, t.number]))
type Places = ReadonlyMap<HsmId, number>

const placesOf = (token: string): Places | undefined => {
  const places = Places.decode(parseJson(decodeToken(token)))
  return E.isRight(places) ? new Map(places.right) : undefined
}

export type SearchRequest = Readonly<{
  startTime?: number | undefined
  endTime?: number | undefined
  limit?: number | undefined
  nextToken?: string | undefined
}>
type StreamMatches = {
  readonly stream: AuditStream
  readonly events: ReadonlyArray<LogEvent>
  readonly next: number
  at: number
}

/** Merges the streams by time, and preserves the order within each stream. */
const merge = (found: ReadonlyArray<StreamMatches>, limit: number): ReadonlyArray<LogEvent> => {
  const page: LogEvent[] = []
  let bytes = 0
  while (page.length < limit) {
    let first: StreamMatches | undefined
    for (const each of found) {
      const event = each.events[each.at]
      if (event === undefined) {
        // Stop here, because unread events of this stream may precede the remaining events of other streams.
        if (each.next < each.stream.records) return page
        continue
      }
      const least = first?.events[first.at]?.timestamp ?? Infinity
      if (event.timestamp < least) first = each
    }
    const event = first?.events[first.at]
    if (first === undefined || event === undefined) return page
    bytes += sizeOf(event)
    if (page.length > 0 && bytes > PAGE_BYTES_MAX) return page
    page.push(event)
    first.at += 1
  }
  return page
}

/** A page of the matching events of several streams, ordered by time. The last page has no `nextToken`. */
export const searchStreams = async (
  audit: AuditReader,
  streams: ReadonlyArray<AuditStream>,
  matches: Matches,
  { startTime = 0, endTime = Infinity, limit = PAGE_EVENTS_MAX, nextToken }: SearchRequest,
): Outcome<Readonly<{ events: ReadonlyArray<LogEvent>; nextToken: string | undefined }>> => {
  const places = nextToken === undefined ? new Map<HsmId, number>() : placesOf(nextToken)
  const isOfGroup = [...(places?.keys() ?? [])].every((id) => streams.some(({ hsmId }) => hsmId === id))
  if (places === undefined || !isOfGroup) return invalidToken
  const isWanted = ({ timestamp, message }: LogEvent): boolean =>
    timestamp >= startTime && timestamp <= endTime && matches(message)
  const found: StreamMatches[] = []
  for (const stream of streams) {
    const read = await readForward(audit, stream, places.get(stream.hsmId) ?? 0, { isWanted, limit })
    if (E.isLeft(read)) return read
    found.push({ stream, ...read.right, at: 0 })
  }
  const events = merge(found, limit)
  const ends = found.map(({ stream, events: own, next, at }) => [stream.hsmId, own[at]?.place ?? next] as const)
  const hasMore = found.some(({ stream }, i) => (ends[i]?.[1] ?? 0) < stream.records)
  return E.right({ events, nextToken: hasMore ? encodeToken(JSON.stringify(ends)) : undefined })
}
