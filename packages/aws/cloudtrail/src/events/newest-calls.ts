import * as E from 'fp-ts/lib/Either.js'
import type { ReadFailure } from '@hsmlab/event-store'
import type { EventReader } from './event-reader.ts'

/** Call records as JSON lines, newest first. `before`: the position of the next, older page, if there is one. */
export type CallPage = Readonly<{ calls: ReadonlyArray<string>; before?: number }>

const CALLS_MIN = 200

/**
 * Reads a page of at least 200 records, from the batches before `before` or from the end of the log. It covers all accounts and Regions,
 * and includes data events.
 */
export const newestCalls = async (
  reader: EventReader,
  before = reader.end(),
): Promise<E.Either<ReadFailure, CallPage>> => {
  const calls: string[] = []
  let next = 0
  const read = await reader.backwards(before, ({ position, text }) => {
    if (text !== '') calls.push(...text.split('\n').reverse())
    next = position
    return calls.length < CALLS_MIN
  })
  return E.map(() => ({ calls, ...(next > 0 && { before: next }) }))(read)
}
