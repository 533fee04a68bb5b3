import { setTimeout as after } from 'node:timers/promises'

export type RunClock = Readonly<{
  /** The milliseconds since the load began, and 0 until then. */
  now: () => number
  begin: () => void
  /** Converts a past time of the system clock to that of `now`, also if the machine has slept or its clock was set meanwhile. */
  fromWall: (wallMillis: number) => number
}>

/** A smaller difference between the two clocks may be a pause between reading them. */
const CLOCK_STEP_MILLIS_MIN = 250

/** From the run's time `from` on, the system clock was ahead by `offset` milliseconds. */
type WallOffset = Readonly<{ from: number; offset: number }>

export const runClock = (wall: () => number = Date.now, monotonic = (): number => performance.now()): RunClock => {
  let begun: number | undefined
  let latest = 0
  const offsets: WallOffset[] = []
  const now = (): number => {
    if (begun === undefined) return 0
    const from = latest
    latest = monotonic() - begun
    const offset = wall() - latest
    if (Math.abs(offset - (offsets.at(-1)?.offset ?? Infinity)) > CLOCK_STEP_MILLIS_MIN) offsets.push({ from, offset })
    return latest
  }
  return {
    now,
    begin: () => {
      begun = monotonic()
      now()
    },
    fromWall: (wallMillis) => {
      const end = now() + CLOCK_STEP_MILLIS_MIN
      const fits = ({ from, offset }: WallOffset): boolean => wallMillis - offset >= from && wallMillis - offset <= end
      const found = offsets.findLast(fits) ?? offsets[0]
      return found === undefined ? 0 : Math.max(0, wallMillis - found.offset)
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
