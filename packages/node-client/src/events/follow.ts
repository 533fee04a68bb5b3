/**
 * Turns the pages of `GET /v1/events` into items. The iterator asks without waiting until it has reached the end, reports that, and then
 * lets the instance wait for new events. The cursor moves only with a complete page, so a repeated request loses and repeats nothing.
 */

import { setTimeout as sleep } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { EventsError, type EventsOptions, type FeedNotice, type HsmlabEvent } from './items.ts'
import { pageReader, type PageReader } from './page-reader.ts'

type Item = HsmlabEvent | FeedNotice

/** `answerMillis` doubles after each timeout, so that a slow first page arrives in the end. */
const LIMITS = {
  waitMillis: 10_000,
  /** A log can return between two requests, which does not end the second one's wait. */
  unavailableWaitMillis: 1000,
  answerMillis: 15_000,
  answerMillisMax: 240_000,
  pauseMillis: 50,
  pauseMillisMax: 2000,
}

/** The same error as Node's own functions throw. */
const abortError = ({ reason: cause }: AbortSignal): Error =>
  Object.assign(new Error('The operation was aborted', { cause }), { name: 'AbortError', code: 'ABORT_ERR' })

const queryOf = ({ after, from, logs, types, key, all }: EventsOptions): URLSearchParams => {
  if (logs?.length === 0 || types?.length === 0)
    throw new EventsError({
      code: 'InvalidArgument',
      message: 'An empty list of logs or types selects nothing. Leave it out to select all.',
    })
  const start = typeof after === 'string' ? { after } : { from: typeof from === 'string' ? from : from?.toISOString() }
  const values = { ...start, log: logs?.join(), type: types?.join(), key, all: all === true ? 'true' : undefined }
  return new URLSearchParams(
    Object.entries(values).filter((entry): entry is [string, string] => entry[1] !== undefined),
  )
}

async function* itemsOf(
  read: PageReader,
  query: URLSearchParams,
  signal: AbortSignal,
  limits: typeof LIMITS,
): AsyncGenerator<Item, void> {
  let [waitMillis, answerMillis, failures] = [0, limits.answerMillis, 0]
  /** The unavailable logs in the last notice of the end. `undefined` if the end must be reported again. */
  let reported: string | undefined
  let notes: ReadonlyArray<string> = []
  for (;;) {
    query.set('waitMillis', String(waitMillis))
    const result = await read(query, waitMillis + answerMillis)
    if (E.isLeft(result)) {
      if (failures === 0) yield { type: 'Disconnected', message: result.left.message }
      if (result.left.isSilent) answerMillis = Math.min(2 * answerMillis, limits.answerMillisMax)
      await sleep(Math.min(limits.pauseMillis * 2 ** failures++, limits.pauseMillisMax), undefined, { signal })
      ;[waitMillis, reported] = [0, undefined]
      continue
    }
    const { events, cursor, hasMore, unavailable } = result.right
    ;[answerMillis, failures] = [limits.answerMillis, 0]
    query.delete('from')
    query.set('after', cursor)
    yield* events
    for (const message of new Set(result.right.notes))
      if (!notes.includes(message)) yield { type: 'Notice', cursor, message }
    notes = result.right.notes
    const state = unavailable
      .map(({ log, code }) => `${log} ${code}`)
      .toSorted()
      .join()
    if (reported === '' && (events.length > 0 || state !== '')) reported = undefined
    waitMillis = hasMore ? 0 : state === '' ? limits.waitMillis : limits.unavailableWaitMillis
    if (hasMore) continue
    if (state !== reported)
      yield state === '' ? { type: 'CaughtUp', cursor } : { type: 'LogsUnavailable', cursor, logs: unavailable }
    // An instance that is stopping may answer without waiting.
    else if (events.length === 0) await sleep(limits.pauseMillis, undefined, { signal })
    reported = state
  }
}

/** A generator alone would queue `return` behind a `next` that waits, so `return` aborts that wait. */
export const follow = (options: EventsOptions, limits: Partial<typeof LIMITS> = {}): AsyncIterableIterator<Item> => {
  const [{ signal: given }, closing] = [options, new AbortController()]
  if (given?.aborted === true) throw abortError(given)
  const signal = AbortSignal.any([closing.signal, ...(given ? [given] : [])])
  const items = itemsOf(pageReader(options, signal), queryOf(options), signal, { ...LIMITS, ...limits })
  const close = (): Promise<IteratorResult<Item>> => {
    closing.abort()
    return items.return()
  }
  return {
    [Symbol.asyncIterator]() {
      return this
    },
    return: close,
    next: async () => {
      try {
        const next = signal.aborted ? undefined : await items.next()
        if (next !== undefined && !signal.aborted) return next
      } catch (error) {
        if (!signal.aborted) throw error
      }
      const [isClosed, end] = [closing.signal.aborted, await close()]
      if (isClosed) return end
      throw abortError(signal)
    },
  }
}
