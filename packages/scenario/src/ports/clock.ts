import { setTimeout as after } from 'node:timers/promises'

/** `now` returns the milliseconds since the load began, and 0 until then. */
export type RunClock = Readonly<{ now: () => number; begin: () => void }>

export const runClock = (): RunClock => {
  let begun: number | undefined
  return {
    now: () => (begun === undefined ? 0 : performance.now() - begun),
    begin: () => {
      begun = performance.now()
    },
  }
}

/** Resolves after a time, or at once when the signal is aborted. */
export const pause = (millis: number, signal: AbortSignal): Promise<void> =>
  after(Math.max(0, millis), undefined, { signal }).catch(() => undefined)

const POLL_MILLIS = 100

/** Repeats `ask` until it returns a value. `undefined`: the time is over, or the signal was aborted. */
export const poll = async <A>(
  withinMillis: number,
  signal: AbortSignal,
  ask: () => Promise<A | undefined>,
): Promise<A | undefined> => {
  const end = performance.now() + withinMillis
  for (;;) {
    const found = await ask()
    if (found !== undefined || signal.aborted || performance.now() > end) return found
    await pause(POLL_MILLIS, signal)
  }
}
