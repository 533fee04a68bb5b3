import * as E from 'fp-ts/lib/Either.js'
import { signal } from '@preact/signals'
import type { FollowedCall, FollowedPage } from '@hsmlab/operator-api'
import { keepPolling } from './keep-polling.ts'
import { afterFailure, type Loadable, loadable, LOADING } from './loadable.ts'
import type { Call } from './operator/http-calls.ts'

export type NumberedCall = FollowedCall & Readonly<{ id: string }>

/** `calls` has the newest first. `dropped` includes those that this page has forgotten. */
type CallList = Pick<FollowedPage, 'dropped' | 'missing'> & Readonly<{ calls: ReadonlyArray<NumberedCall> }>

export const followedCalls = signal<Loadable<CallList>>(LOADING)

/** The page keeps this many calls, and as many failed ones, so that a busy program hides no failure. */
const KEPT_MAX = 2000
const POLL_MILLIS = 500

const newest = (calls: ReadonlyArray<NumberedCall>): ReadonlyArray<NumberedCall> => [
  ...calls.slice(0, KEPT_MAX),
  ...calls
    .slice(KEPT_MAX)
    .filter(({ failed }) => failed)
    .slice(0, KEPT_MAX),
]

let list: CallList = { calls: [], dropped: 0, missing: [] }
let from: FollowedPage['next'] = {}
let count = 0

/** Continues the list where it last stopped. Returns a function that stops, because listing slows the programs down. */
export const followCalls = (call: Call): (() => void) =>
  keepPolling(async (isWatched) => {
    const answer = await call('followCalls', { from, filter: {} })
    if (!isWatched()) return 0
    if (E.isLeft(answer)) {
      followedCalls.value = afterFailure(followedCalls.peek(), answer.left.message)
      return POLL_MILLIS
    }
    const page = answer.right
    const all = [...page.calls.map((each) => ({ ...each, id: String((count += 1)) })).reverse(), ...list.calls]
    const calls = newest(all)
    list = {
      calls,
      dropped: list.dropped + page.dropped + all.length - calls.length,
      missing: [...new Set([...list.missing, ...page.missing])],
    }
    followedCalls.value = loadable(list)
    from = page.next
    return page.hasMore ? 0 : POLL_MILLIS
  })
