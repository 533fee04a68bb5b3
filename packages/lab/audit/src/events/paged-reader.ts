import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import type { AsyncResult, EventsQuery, Problem } from '@hsmlab/operator-api'
import { type BrokenLog, failsView } from '../replay/departures.ts'
import { isRefusal } from './cursor.ts'
import { eventJson } from './event-json.ts'
import type { EventOutput } from './event-reader.ts'
import { eventFollower, type FollowedInstance, isUnreachable, POLL_MILLIS } from './follow-events.ts'
import { lossNotes, unreadText } from './list-events.ts'
import { openReader } from './resuming-reader.ts'
import type { EventFilter } from './selection.ts'

const PAGE_EVENTS = 1000
/** A reader keeps this many of the events that it has served, for a consumer that repeats a page. */
const SERVED_EVENTS_MAX = 10_000
/** A page that takes longer to fill is sent as it is, so that the client does not give up. */
const FILL_MILLIS_MAX = 5000

/** An event, or only a place. */
type Entry = Readonly<{ cursor: string; json?: string }>

/** One read of the logs. `unavailable` are the logs whose events may be missing. */
type Round = E.Either<Problem, Readonly<{ unavailable: ReadonlyArray<BrokenLog> }>>

export interface PagedReader {
  readonly has: (cursor: string) => boolean
  readonly page: (query: EventsQuery) => AsyncResult<string>
  /** Ends a read that waits for its next request. */
  readonly close: () => void
}

const isUnavailable = (broken: BrokenLog): boolean =>
  failsView(broken) || (broken.departure !== undefined && isUnreachable(broken))

const namesOf = (logs: ReadonlyArray<BrokenLog>): string => logs.map(({ log }) => log).join()

/** Follows the logs only as far as requests need, and keeps its latest events. `start` is the text of the filter's cursor. */
export const pagedReader = async (
  instance: FollowedInstance,
  filter: EventFilter,
  start?: string,
): AsyncResult<PagedReader> => {
  const entries: Entry[] = start === undefined ? [] : [{ cursor: start }]
  const notes = new Set<string>()
  /** A place before `from` is not an entry, because other events follow it than this reader lists. */
  let [isSeeking, place] = [filter.from !== undefined, '']
  /** `dropped` entries came before `entries`. The read pauses at `wanted` events. */
  let [dropped, events, wanted, isClosed] = [0, 0, 0, false]
  let [progress, demand] = [Promise.withResolvers<undefined>(), Promise.withResolvers<undefined>()]
  /** The first entry that each request in progress needs. */
  const pinned = new Set<Readonly<{ index: number }>>()

  const note = (text: string): void => void notes.add(text)
  const keepPlace = (): void => {
    if (!isSeeking && place !== entries.at(-1)?.cursor) entries.push({ cursor: place })
  }
  const output: EventOutput = {
    note,
    event: (event) => {
      entries.push({ cursor: event.cursor, json: eventJson(event) })
      ;[events, isSeeking] = [events + 1, false]
    },
    flush: async (cursor = '') => {
      place = cursor
      keepPlace()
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
    isSeeking = false
    keepPlace()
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
        const ended: Round | undefined = await Promise.race([
          (round ??= startRound(waitMillis === 0)),
          progress.promise,
        ])
        if (ended === undefined && !isSeeking && performance.now() > deadline + FILL_MILLIS_MAX) break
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
        notes: [...notes],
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
