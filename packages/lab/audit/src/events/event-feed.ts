/**
 * Serves the events after a cursor in pages, for `GET /v1/events`.
 *
 * A request names only its cursor, so any request could be answered by a new reader. But opening one can cost the whole history. Readers
 * therefore stay open between requests, each with its latest events. A request continues with the reader that has passed its cursor.
 */

import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import type { AsyncResult, EventsQuery, Problem } from '@hsmlab/operator-api'
import { type BrokenLog, failsView } from '../replay/departures.ts'
import { isRefusal, parseCursor, START } from './cursor.ts'
import { eventJson } from './event-json.ts'
import type { EventOutput } from './event-reader.ts'
import { type ConnectedInstance, eventFollower, type FollowedInstance, isUnreachable, POLL_MILLIS } from './follow-events.ts'
import { listEventsIn, lossNotes, unreadText } from './list-events.ts'
import { openReader } from './resuming-reader.ts'
import type { EventFilter } from './selection.ts'

const PAGE_EVENTS = 1000
/** A reader keeps this many of the events that it has served, for a consumer that repeats a page. */
const SERVED_EVENTS_MAX = 10_000
const IDLE_READERS_MAX = 4
/** A page that takes longer to fill is sent as it is, so that the client does not give up. */
const FILL_MILLIS_MAX = 5000

/** An event, or only a place. `notes` have come up since the entry before. */
type Entry = Readonly<{ cursor: string; json?: string; notes: ReadonlyArray<string> }>

/** One read of the logs. `unavailable` are the logs whose events may be missing. */
type Round = E.Either<Problem, Readonly<{ unavailable: ReadonlyArray<BrokenLog> }>>

interface PagedReader {
  readonly has: (cursor: string) => boolean
  readonly page: (query: EventsQuery) => AsyncResult<string>
  /** Ends a read that waits for its next request. */
  readonly close: () => void
}

const isUnavailable = (broken: BrokenLog): boolean => failsView(broken) || (broken.departure !== undefined && isUnreachable(broken))

const namesOf = (logs: ReadonlyArray<BrokenLog>): string => logs.map(({ log }) => log).join()

const pagedReader = async (instance: FollowedInstance, filter: EventFilter, start?: string): AsyncResult<PagedReader> => {
  const entries: Entry[] = start === undefined ? [] : [{ cursor: start, notes: [] }]
  const [noted, notes] = [new Set<string>(), [] as string[]]
  /** `dropped` entries came before `entries`. The read pauses at `wanted` events. */
  let [dropped, events, wanted, isClosed] = [0, 0, 0, false]
  let [progress, demand] = [Promise.withResolvers<undefined>(), Promise.withResolvers<undefined>()]
  /** The first entry that each request in progress needs. */
  const pinned = new Set<Readonly<{ index: number }>>()

  const note = (text: string): void => void (noted.has(text) || (noted.add(text) && notes.push(text)))
  const output: EventOutput = {
    note,
    event: (event) => {
      entries.push({ cursor: event.cursor, json: eventJson(event), notes: notes.splice(0) })
      events += 1
    },
    flush: async (cursor = '') => {
      if (cursor !== entries.at(-1)?.cursor) entries.push({ cursor, notes: notes.splice(0) })
      progress.resolve(undefined)
      progress = Promise.withResolvers()
      while (events >= wanted && !isClosed) await demand.promise
      return !isClosed
    },
  }
  const resume = (): void => {
    demand.resolve(undefined)
    demand = Promise.withResolvers()
  }

  const opened = await instance.withLogs((logs) => openReader(logs, filter, output, { isFollowing: true }))
  if (E.isLeft(opened)) return opened
  const reader = opened.right
  const withLogs: FollowedInstance['withLogs'] = (use) =>
    instance.withLogs((logs) => {
      lossNotes(logs, reader).forEach(note)
      return use(logs)
    })
  const follow = eventFollower({ poll: instance.poll, withLogs }, reader, () => undefined)
  let round: Promise<Round> | undefined
  let [lastRoundMillis, reported] = [0, '']

  const startRound = async (isThorough: boolean): Promise<Round> => {
    await after(isThorough ? 0 : Math.max(0, lastRoundMillis + POLL_MILLIS - performance.now()))
    const first = await follow(isThorough)
    // A read also fails when the stop or the start of a service overtakes it.
    const read = E.isLeft(first) && !isRefusal(first.left) ? await follow(true) : first
    ;[round, lastRoundMillis] = [undefined, performance.now()]
    if (E.isLeft(read)) return read
    for (const broken of read.right) if (!isUnavailable(broken)) note(unreadText(broken))
    return E.right({ unavailable: read.right.filter(isUnavailable) })
  }

  const page: PagedReader['page'] = async ({ after: cursor, limit = PAGE_EVENTS, waitMillis = 0 }) => {
    const first = { index: dropped + entries.findLastIndex((entry) => entry.cursor === cursor) + 1 }
    const deadline = performance.now() + waitMillis
    const pending = (): ReadonlyArray<Entry> => entries.slice(first.index - dropped)
    const pendingEvents = (): number => pending().filter(({ json }) => json !== undefined).length
    pinned.add(first)
    try {
      // A read that is under way has cut the logs before this request.
      let [isFresh, unavailable] = [false, undefined as ReadonlyArray<BrokenLog> | undefined]
      while (pendingEvents() <= limit) {
        // The next page is read while the consumer works on this one.
        wanted = Math.max(wanted, events - pendingEvents() + 2 * limit + 1)
        resume()
        isFresh ||= round === undefined
        const ended: Round | undefined = await Promise.race([(round ??= startRound(waitMillis === 0)), progress.promise])
        // Until a reader has passed `from`, its cursor would lead another reader to earlier events.
        const mayStop = filter.from === undefined || events > 0
        if (ended === undefined && mayStop && performance.now() > deadline + FILL_MILLIS_MAX) break
        if (ended === undefined) continue
        if (E.isLeft(ended)) return ended
        const isOver = performance.now() >= deadline || namesOf(ended.right.unavailable) !== reported
        if (isFresh && (isOver || pendingEvents() > 0)) {
          ;({ unavailable } = ended.right)
          reported = namesOf(unavailable)
          break
        }
        isFresh = true
      }
      wanted = Math.max(wanted, events - pendingEvents() + 2 * limit + 1)
      resume()
      let count = 0
      const served = pending().filter(({ json }) => (count += json === undefined ? 0 : 1) <= limit)
      const rest = {
        cursor: served.at(-1)?.cursor ?? cursor,
        hasMore: unavailable === undefined || count > limit,
        unavailable: (unavailable ?? []).map(({ log, code, message }) => ({ log, code, message })),
        notes: [...served.flatMap((entry) => entry.notes), ...(count > limit ? [] : notes.splice(0))],
      }
      return E.right(`{"events":[${served.flatMap(({ json }) => json ?? []).join()}],${JSON.stringify(rest).slice(1)}`)
    } finally {
      const oldest = Math.min(...pinned.values().map(({ index }) => index))
      dropped += entries.splice(0, oldest - dropped - SERVED_EVENTS_MAX).length
      pinned.delete(first)
    }
  }

  return E.right({
    page,
    has: (cursor) => entries.some((entry) => entry.cursor === cursor),
    close: () => {
      isClosed = true
      resume()
    },
  })
}

const filterOf = ({ log, type, key, all }: EventsQuery): EventFilter => ({
  logs: log?.split(','),
  types: type?.split(','),
  key,
  hasRoutine: all,
})

/** The cursor at the ends of the logs. */
const endCursor = async (instance: FollowedInstance, filter: EventFilter): AsyncResult<string | undefined> => {
  let end: string | undefined
  const flush: EventOutput['flush'] = async (cursor) => {
    end = cursor
    return true
  }
  const output = { event: () => undefined, note: () => undefined, flush }
  return E.map(() => end)(await instance.withLogs((logs) => listEventsIn(logs, { ...filter, after: START, last: 0 }, output)))
}

/** Returns the function that answers a request with the JSON of a page. `connect` is called for each reader. */
export const eventFeed = (
  connect: () => ConnectedInstance,
): ((query: EventsQuery) => AsyncResult<string>) => {
  type Open = PagedReader & Readonly<{ selection: string; instance: ConnectedInstance }> & { requests: number }
  /** The least recently used reader comes first. */
  const readers = new Set<Open>()
  const close = (reader: Open): void => {
    reader.close()
    reader.instance.close()
    readers.delete(reader)
  }
  const serve = async (reader: Open, query: EventsQuery): AsyncResult<string> => {
    readers.delete(reader)
    readers.add(reader)
    reader.requests += 1
    const page = await reader.page(query).finally(() => (reader.requests -= 1))
    const idle = [...readers].filter(({ requests }) => requests === 0)
    const isSpent = E.isLeft(page) && isRefusal(page.left) && reader.requests === 0
    for (const each of isSpent ? [reader] : idle.slice(0, -IDLE_READERS_MAX)) close(each)
    return page
  }

  return async ({ from, ...request }) => {
    const [filter, instance] = [filterOf(request), connect()]
    const start = from === 'now' ? await endCursor(instance, filter) : E.right(request.after)
    if (E.isLeft(start)) return start
    const cursor = start.right === undefined ? E.right(START) : parseCursor(start.right)
    if (E.isLeft(cursor)) return cursor
    const [query, selection] = [{ ...request, after: start.right ?? '' }, JSON.stringify(filter)]
    const known = [...readers].findLast((each) => each.selection === selection && each.has(query.after))
    if (known !== undefined) {
      // A reset may have discarded the events that the reader still has.
      const resets = await instance.resets()
      if (E.isLeft(resets)) return resets
      const page = resets.right === cursor.right.resets && readers.has(known) ? await serve(known, query) : undefined
      // The reader's own place can be refused although this earlier cursor is valid.
      if (page !== undefined && (E.isRight(page) || !isRefusal(page.left))) return page
    }
    const time = from === undefined || from === 'now' ? undefined : ({ _tag: 'time', atMicros: Date.parse(from) * 1000 } as const)
    const opened = await pagedReader(instance, { ...filter, from: time, after: cursor.right }, start.right)
    return E.isLeft(opened) ? opened : serve({ ...opened.right, selection, instance, requests: 0 }, query)
  }
}
