/**
 * Lists every call of one service for `hsmlab calls --follow`. Any number of readers poll it, each with its own cursor. A reader cannot slow a
 * program down, because old calls are overwritten. The feed turns itself off when the polls end, so a killed reader leaves no cost behind.
 */

import * as E from 'fp-ts/lib/Either.js'
import {
  endMicrosOf,
  type FeedApi,
  type FollowedCall,
  isCliCall,
  isFailure,
  matchesFilter,
  pageRoom,
} from '@hsmlab/operator-api'
import type { CallDescription, CallError, CallLine, Clock, NoteHsm, WatchedCall } from '@hsmlab/ports'
import type { Api } from './call-faults.ts'

export const FEED_CALLS_MAX = 50_000
/** A browser runs the timers of a hidden tab more rarely, and then sees a gap. */
export const LEASE_MILLIS = 10_000
const TEXT_LENGTH_MAX = 600

/** The part of Node's `AsyncLocalStorage` that the feed needs. While it is enabled, every promise is slower. */
export interface CallScope {
  run<A>(store: NoteHsm, run: () => A): A
  getStore(): NoteHsm | undefined
  disable(): void
}

type OpenLine = CallLine &
  Pick<WatchedCall, 'end'> &
  Readonly<{ setHeld: (isHeld: boolean) => void; setStruck: () => void }>

export interface CallFeed extends FeedApi {
  readonly isOn: () => boolean
  /** `faults`: see `WatchedCall`. */
  readonly begin: (name: string, program: string, isStruck: boolean, faults?: ReadonlyArray<string>) => OpenLine
  /** The receiver for the call whose code is running. */
  readonly noteHsmOfCall: () => NoteHsm | undefined
}

type Ring = {
  readonly id: number
  readonly calls: FollowedCall[]
  count: number
  endMicros: number
  leaseMillis: number
}

const withoutEmpty = (members: object): Partial<FollowedCall> =>
  Object.fromEntries(
    Object.entries(members)
      .filter(([, value]) => value !== undefined && value !== '' && value !== false)
      .map(([name, value]) => [name, typeof value === 'string' ? value.slice(0, TEXT_LENGTH_MAX) : value]),
  )

const pageOf = (
  { id: feed, calls, count }: Ring,
  { from, filter, untilMicros }: Parameters<FeedApi['feedPage']>[0],
) => {
  const wanted = from === undefined ? count : from.feed === feed ? Math.min(from.index, count) : 0
  const first = Math.max(wanted, count - FEED_CALLS_MAX)
  const [entries, hasRoom] = [[] as Array<Readonly<{ index: number; call: FollowedCall }>>, pageRoom()]
  let [index, hasMore] = [first, false]
  for (; index < count; index += 1) {
    const call = calls[index % FEED_CALLS_MAX]
    if (call === undefined || endMicrosOf(call) > untilMicros) break
    if (!matchesFilter(call, filter)) continue
    hasMore = !hasRoom(call)
    if (hasMore) break
    entries.push({ index, call })
  }
  return { entries, next: { feed, index }, hasMore, dropped: first - wanted }
}

/** Without `scope`, the calls have no HSMs. */
export const callFeed = (api: Api, clock: Clock, scope?: CallScope): CallFeed => {
  let ring: Ring | undefined
  const now = (): number => Math.floor(clock.wallMicros())

  const begin: CallFeed['begin'] = (name, program, isStruck, faults = []) => {
    const [atMicros, working, asked] = [now(), new Set<string>(), new Set<string>()]
    let facts: CallDescription = {}
    let [struck, failedOver] = [isStruck, false]
    const add = (result: string, error?: CallError): void => {
      if (ring === undefined) return
      // Readers merge by the end, so it must not run backwards.
      ring.endMicros = Math.max(ring.endMicros, atMicros, now())
      const { cause = error?.message, cure: fix, component } = error?.reason ?? {}
      const hsms = [...(working.size > 0 ? working : asked)]
      ring.calls[ring.count++ % FEED_CALLS_MAX] = {
        api: isCliCall(name) ? 'cli' : api,
        program,
        name,
        atMicros,
        micros: ring.endMicros - atMicros,
        result,
        failed: error !== undefined && isFailure({ call: name, code: result }),
        ...withoutEmpty({
          ...facts,
          error: undefined,
          hsms: hsms.length > 0 && hsms,
          cause,
          fix,
          component,
          struck,
          failedOver,
        }),
        ...(faults.length > 0 && { faults: [...faults] }),
      }
    }
    const noteHsm: NoteHsm = (hsmId, role) => {
      failedOver ||= role === 'retry' && !working.has(hsmId)
      ;(role === 'other' ? asked : working).add(hsmId)
    }
    return {
      describe: (more) => void (facts = { ...facts, ...more }),
      within: (run) => (ring === undefined || scope === undefined ? run() : scope.run(noteHsm, run)),
      setHeld: (isHeld) => (isHeld ? add('HELD') : undefined),
      setStruck: () => void (struck = true),
      end: (given) => {
        const { error = given } = facts
        add(error?.code ?? 'OK', error)
      },
    }
  }

  return {
    isOn: () => {
      if (ring === undefined) return false
      if (clock.monotonicMillis() < ring.leaseMillis) return true
      ring = undefined
      scope?.disable()
      return false
    },
    begin,
    noteHsmOfCall: () => ring && scope?.getStore(),
    feedPage: async (params) => {
      ring ??= { id: now(), calls: [], count: 0, endMicros: 0, leaseMillis: 0 }
      ring.leaseMillis = clock.monotonicMillis() + LEASE_MILLIS
      return E.right(pageOf(ring, params))
    },
  }
}
