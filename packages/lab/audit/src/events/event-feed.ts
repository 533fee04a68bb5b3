/**
 * Serves the events after a cursor in pages, for `GET /v1/events`.
 *
 * A request names only its cursor, so any request could be answered by a new reader. But opening one can cost the whole history. Readers
 * therefore stay open between requests, each with its latest events. A request continues with the reader that has passed its cursor.
 */

import * as E from 'fp-ts/lib/Either.js'
import type { AsyncResult, EventsQuery } from '@hsmlab/operator-api'
import { isRefusal, parseCursor, START } from './cursor.ts'
import type { EventOutput } from './event-reader.ts'
import type { ConnectedInstance, FollowedInstance } from './follow-events.ts'
import { listEventsIn } from './list-events.ts'
import { type PagedReader, pagedReader } from './paged-reader.ts'
import type { EventFilter } from './selection.ts'

const IDLE_READERS_MAX = 4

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
  return E.map(() => end)(
    await instance.withLogs((logs) => listEventsIn(logs, { ...filter, after: START, last: 0 }, output)),
  )
}

/** Returns the function that answers a request with the JSON of a page. `connect` is called for each reader. */
export const eventFeed = (connect: () => ConnectedInstance): ((query: EventsQuery) => AsyncResult<string>) => {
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
    const time =
      from === undefined || from === 'now' ? undefined : ({ _tag: 'time', atMicros: Date.parse(from) * 1000 } as const)
    if (Number.isNaN(time?.atMicros)) return E.left({ code: 'InvalidArgument', message: `There is no time ${from}.` })
    const opened = await pagedReader(instance, { ...filter, from: time, after: cursor.right }, start.right)
    return E.isLeft(opened) ? opened : serve({ ...opened.right, selection, instance, requests: 0 }, query)
  }
}
