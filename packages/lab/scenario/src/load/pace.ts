import type { LoadClient } from '../file/scenario.ts'
import { pause } from '../ports/clock.ts'
import type { LoadGate } from './gate.ts'
import { INTERRUPTED, OK, type Recorder, type Result } from './samples.ts'

/** How long a thread without a rate pauses after a failed call. */
const AFTER_FAILURE_MILLIS = 20

/** When the calls of one thread are due, in milliseconds from the start of the load. */
export type Pace = Readonly<{
  client: number
  thread: number
  first: number
  /** The interval between calls. 0: each call starts when the previous call returns. */
  every: number
  stop: number
}>

/** Calls per second of a client without `rate`. A command has no default rate, and restarts as soon as it exits. */
const RATE_DEFAULT = 20

/** Spreads the calls of a client evenly over its threads. */
export const pacesOf = (own: LoadClient, client: number, threads: number): ReadonlyArray<Pace> => {
  const { kind, rate = kind === 'command' ? 'closed' : RATE_DEFAULT, start = 0, stop = Infinity } = own
  const gap = rate === 'closed' ? 0 : 1000 / rate
  return Array.from({ length: threads }, (_, thread) => ({
    client,
    thread,
    first: start + thread * gap,
    every: threads * gap,
    stop,
  }))
}

export type PaceContext = Readonly<{
  now: () => number
  ended: AbortSignal
  /** The time at which `ended` was aborted, and `Infinity` until then. */
  endedAt: () => number
  recorder: Recorder
  gate: LoadGate
}>

/**
 * Sends the calls of one thread until the load ends. Each call has a scheduled time, and its latency counts from that time even if the
 * previous call was late. Every scheduled call is recorded as sent or as missed. No call is scheduled while the load is paused.
 */
export const keepPace = async (
  { client, thread, first, every, stop }: Pace,
  call: () => Promise<Result>,
  { now, ended, endedAt, recorder, gate }: PaceContext,
): Promise<void> => {
  let due = first
  const missUntil = (until: number, whileFailing: boolean): void => {
    const count = Math.ceil((Math.min(until, stop, endedAt()) - due) / every)
    if (count <= 0) return
    recorder.miss({ client, first: due, every, count, whileFailing })
    due += count * every
  }
  while (!ended.aborted && !recorder.isFull()) {
    await pause(due - now(), ended)
    if (gate.isClosed()) {
      await gate.opened()
      due = Math.max(due, now())
      continue
    }
    const begin = every === 0 ? now() : due
    if (ended.aborted || begin >= stop) break
    const late = Math.max(0, Math.floor(now() - begin))
    const result = await gate.track(call())
    if (result.code === INTERRUPTED) return
    recorder.record({ client, thread, at: begin, millis: now() - begin, late, ...result })
    due += every
    if (result.code === OK) continue
    if (every === 0) due = now() + AFTER_FAILURE_MILLIS
    else missUntil(now(), true)
  }
  // A call that was due in the last interval does not count as missed.
  if (every > 0) missUntil(Math.min(now(), endedAt()) - every, false)
}
