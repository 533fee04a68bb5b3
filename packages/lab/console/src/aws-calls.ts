import * as E from 'fp-ts/lib/Either.js'
import { type AwsCall, callOf } from '@hsmlab/aws-cloudtrail'
import type { AsyncResult, AwsCallFilter } from '@hsmlab/operator-api'
import type { Call } from './operator/http-calls.ts'

/** The calls that match a filter between two positions of the log, newest first. `before` is missing if there are no older calls. */
export type AwsCalls = Readonly<{ calls: ReadonlyArray<AwsCall>; end: number; before?: number | undefined }>

/** The page holds this many matches. A record takes about 2 KB. */
export const CALLS_MAX = 50_000
/** The maximum number of pages that one poll reads to reach the calls that are already loaded. */
const NEW_PAGES_MAX = 25

type Query = Readonly<{ filter: AwsCallFilter; before?: number; after?: number }>

const readPage = async (call: Call, query: Query): AsyncResult<AwsCalls> => {
  const page = await call('awsCalls', query)
  return E.isLeft(page) ? page : E.right({ ...page.right, calls: page.right.calls.map(callOf) })
}

/** Adds the calls since the last poll. If there are too many, they replace the list. */
export const withNewer = async (
  call: Call,
  filter: AwsCallFilter,
  known: AwsCalls | undefined,
): AsyncResult<AwsCalls> => {
  if (known === undefined || known.calls.length >= 2 * CALLS_MAX) return readPage(call, { filter })
  let newer = await readPage(call, { filter, after: known.end })
  for (let pages = 1; E.isRight(newer) && newer.right.before !== undefined && pages < NEW_PAGES_MAX; pages += 1)
    newer = await withOlder(call, filter, newer.right, known.end)
  if (E.isLeft(newer) || newer.right.before !== undefined) return newer
  const { calls, end } = newer.right
  return E.right(end === known.end ? known : { ...known, end, calls: calls.concat(known.calls) })
}

export const withOlder = async (
  call: Call,
  filter: AwsCallFilter,
  known: AwsCalls,
  after = 0,
): AsyncResult<AwsCalls> => {
  if (known.before === undefined || known.calls.length >= CALLS_MAX) return E.right(known)
  const page = await readPage(call, { filter, before: known.before, after })
  if (E.isLeft(page)) return page
  return E.right({ calls: known.calls.concat(page.right.calls), end: known.end, before: page.right.before })
}
