/**
 * Keeps a server running for longer than its first two requests. Two requests show most bugs, but not a pool that drains, a cache that
 * expires, or a background thread. To keep the search short, only three kinds of run are long:
 *
 * - One clean run is watched: the server is idle for a while, and then gets many requests. That finds the calls of timers and caches.
 * - A run whose fault waits for such a call does the same, until the call is made.
 * - The persistent fault on the first call of each name is a long outage.
 */

import { NO_ANSWER, OK, type Result } from '@hsmlab/scenario/engine'
import { countsBy } from '../compare/changes.ts'
import type { Call, RecordedCall } from '../plan/failure-modes.ts'
import { isSameCall, type Plan } from '../plan/plan.ts'
import type { Lab } from './lab.ts'

/** The default of `--watch`. */
export const WATCH_MILLIS = 3000
/** More than an ordinary pool has entries. */
const MANY_REQUESTS = 36
/** A server that retries slowly gets fewer requests, unless `--watch` is longer. */
const REQUESTS_MILLIS_MAX = 60_000
/** A server may finish the work of a request after its response. */
const SETTLE_MILLIS = 200
const POLL_MILLIS = 100
/** The first call of a name may initialize what the second one renews. */
const TIMED_CALLS_MAX = 2

/** `watch` is in milliseconds. */
type Serving<Needs extends keyof Lab = 'recording'> = Readonly<{
  lab: Pick<Lab, 'now' | 'pause' | Needs>
  send: () => Promise<Result>
  watch: number
  signal: AbortSignal
}>

/** `isCutShort`: the time was over before all requests were sent. */
export type RequestCounts = Readonly<{ sent: number; failed: number; isCutShort: boolean }>

/** `first`: the number of calls of the first requests. `idleNames`: the calls that the server made without a request. */
export type WatchResult = Readonly<{ first: number; idleNames: ReadonlyArray<string> }>

/** Sends requests one after the other, spread over at least `millis`. A request without an answer ends them. */
export const sendMany = async (
  { lab, send, watch, signal }: Serving<never>,
  millis: number,
): Promise<RequestCounts> => {
  const begin = lab.now()
  let [sent, failed] = [0, 0]
  while (sent < MANY_REQUESTS && !signal.aborted) {
    if (lab.now() - begin > Math.max(watch, REQUESTS_MILLIS_MAX)) return { sent, failed, isCutShort: true }
    const { code } = await send()
    sent += 1
    if (code !== OK) failed += 1
    if (code === NO_ANSWER) break
    const early = begin + (millis * sent) / MANY_REQUESTS - lab.now()
    if (early > 0) await lab.pause(early, signal)
  }
  return { sent, failed, isCutShort: false }
}

export const watchCleanRun = async (serving: Serving): Promise<WatchResult> => {
  const { lab, watch, signal } = serving
  const first = (await lab.recording()).calls.length
  await lab.pause(SETTLE_MILLIS, signal)
  const settled = (await lab.recording()).calls.length
  await lab.pause(watch, signal)
  const idle = (await lab.recording()).calls.slice(settled)
  await sendMany(serving, 0)
  return { first, idleNames: [...new Set(idle.map(({ name }) => name))] }
}

/** Continues as the watched clean run did, until `target` is answered. The time is doubled for a busy machine. */
export const untilCalled = async ({ lab, send, watch, signal }: Serving, target: Call): Promise<void> => {
  const isOver = async (): Promise<boolean> =>
    signal.aborted ||
    (await lab.recording()).calls.some(
      ({ name, nth, result }) => name === target.name && nth >= target.nth && result !== undefined,
    )
  const idle = async (): Promise<void> => {
    const end = lab.now() + SETTLE_MILLIS + watch
    while (lab.now() < end && !(await isOver())) await lab.pause(POLL_MILLIS, signal)
  }
  await idle()
  for (let sent = 0; sent < MANY_REQUESTS && !(await isOver()); sent += 1) await send()
  await idle()
}

export const isLongOutage = ([fault, more]: Plan): boolean =>
  more === undefined &&
  fault?._tag === 'call' &&
  fault.mode === 'persistent' &&
  fault.call.phase === 'serving' &&
  fault.call.nth === 1

/**
 * The calls of a watched run that get faults: those until the end of the first requests, and the first ones of every other name. A call is
 * timed unless both clean runs have made it by then. The list is therefore the same if a timer happens to fire during those requests.
 */
export const listedCalls = (
  calls: ReadonlyArray<RecordedCall>,
  { first }: WatchResult,
  ofOtherRun: ReadonlyArray<Call>,
): ReadonlyArray<RecordedCall> => {
  const serving = calls.filter(({ phase }) => phase === 'serving')
  const later = countsBy(serving.slice(first), ({ name }) => name)
  return [
    ...calls.filter(({ phase }) => phase !== 'serving'),
    ...serving.flatMap((call, index): RecordedCall | ReadonlyArray<never> => {
      if (index < first && (later(call.name) === 0 || ofOtherRun.some((each) => isSameCall(each, call)))) return call
      return call.nth <= TIMED_CALLS_MAX ? { ...call, isTimed: true } : []
    }),
  ]
}
