import * as E from 'fp-ts/lib/Either.js'
import { signal } from '@preact/signals'
import { type AwsCall, callOf } from './aws-call.ts'
import { keepPolling } from './keep-polling.ts'
import type { Call } from './operator/http-calls.ts'
import { afterFailure, type Loadable, loadable, LOADING, valueOf } from './loadable.ts'

/** A contiguous range of calls, newest first. `before` is the start of the next older page, if there is one. */
export type AwsCalls = Readonly<{ calls: ReadonlyArray<AwsCall>; before?: number | undefined }>

/** A record takes about 2 KB. */
export const CALLS_MAX = 50_000
/** The maximum number of pages that one poll reads to reach the calls that are already loaded. */
const NEW_PAGES_MAX = 25

const readPage = async (call: Call, before?: number): Promise<E.Either<string, AwsCalls>> => {
  const page = await call('awsCalls', before === undefined ? {} : { before })
  if (E.isLeft(page)) return E.left(page.left.message)
  return E.right({ calls: page.right.calls.map(callOf), before: page.right.before })
}

/** Adds the calls since the last poll. If there are too many, they replace the list. */
export const withNewer = async (call: Call, known: AwsCalls): Promise<E.Either<string, AwsCalls>> => {
  const newest = known.calls.length < 2 * CALLS_MAX ? known.calls[0]?.id : undefined
  const calls: AwsCall[] = []
  let before: number | undefined
  for (let pages = 1; ; pages += 1) {
    const page = await readPage(call, before)
    if (E.isLeft(page)) return page
    calls.push(...page.right.calls)
    before = page.right.before
    const count = calls.findIndex(({ id }) => id === newest)
    if (count >= 0) return E.right(count === 0 ? known : { ...known, calls: calls.slice(0, count).concat(known.calls) })
    if (newest === undefined || before === undefined || pages === NEW_PAGES_MAX) return E.right({ calls, before })
  }
}

export const withOlder = async (call: Call, known: AwsCalls): Promise<E.Either<string, AwsCalls>> => {
  if (known.before === undefined || known.calls.length >= CALLS_MAX) return E.right(known)
  const page = await readPage(call, known.before)
  return E.isLeft(page) ? page : E.right({ calls: known.calls.concat(page.right.calls), before: page.right.before })
}

export const awsCalls = signal<Loadable<AwsCalls>>(LOADING)

const POLL_MILLIS = 1000
const BETWEEN_PAGES_MILLIS = 20

/** Polls for new calls, and for older calls while the end of the list is visible. Returns a function that stops polling. */
export const watchAwsCalls = (call: Call, isAtEnd: () => boolean): (() => void) =>
  keepPolling(async (isWatched) => {
    const known = valueOf(awsCalls.peek()) ?? { calls: [] }
    const newer = await withNewer(call, known)
    const read = E.isRight(newer) && isAtEnd() ? await withOlder(call, newer.right) : newer
    if (!isWatched()) return 0
    const isMore = E.isRight(read) && read.right.before !== known.before
    awsCalls.value = E.isRight(read) ? loadable(read.right) : afterFailure(awsCalls.peek(), read.left)
    return isMore ? BETWEEN_PAGES_MILLIS : POLL_MILLIS
  })
