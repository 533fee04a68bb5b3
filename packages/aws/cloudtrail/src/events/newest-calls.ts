import * as E from 'fp-ts/lib/Either.js'
import type { ReadFailure } from '@hsmlab/event-store'
import type { AwsCallMethods, ParamsOf, ResultOf } from '@hsmlab/operator-api'
import { callOf, matchesFilter } from '../record/call-summary.ts'
import type { EventReader } from './event-reader.ts'

export type CallQuery = ParamsOf<AwsCallMethods['awsCalls']>

const CALLS_MIN = 200
/** A search pauses after this many records, so that other requests do not wait for it. */
const SCANNED_MAX = 2000

/**
 * Reads the records of the batches from `after` up to `before`, newest first, until it has 200 matches. It covers all accounts and
 * Regions, and includes data events.
 */
export const newestCalls = async (
  reader: EventReader,
  { before = reader.end(), after = 0, filter }: CallQuery,
): Promise<E.Either<ReadFailure, ResultOf<AwsCallMethods['awsCalls']>>> => {
  const calls: string[] = []
  const isMatch = filter && matchesFilter(filter)
  let [next, scanned] = [0, 0]
  const read = await reader.backwards(before > after ? before : 0, ({ position, text }) => {
    const lines = text === '' ? [] : text.split('\n').reverse()
    calls.push(...(isMatch === undefined ? lines : lines.filter((line) => isMatch(callOf(line)))))
    next = position
    scanned += lines.length
    return position > after && calls.length < CALLS_MIN && scanned < SCANNED_MAX
  })
  return E.map(() => ({ calls, end: before, ...(next > after && { before: next }) }))(read)
}
