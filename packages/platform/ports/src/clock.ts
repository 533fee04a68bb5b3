/** Time and timers. Use wall time for timestamps and monotonic time for intervals. */
export interface Clock {
  /** Microseconds since 1970-01-01T00:00:00Z; may jump either way. */
  readonly wallMicros: () => number
  /** The correct wall time while a fault makes `wallMicros` wrong, otherwise `undefined`. Only the audit's records may use it. */
  readonly correctMicros?: () => number | undefined
  /** Milliseconds since an arbitrary start, fractional; never goes back. */
  readonly monotonicMillis: () => number
  /** Calls `run` once after `delayMillis`; the result cancels it. */
  readonly after: (delayMillis: number, run: () => void) => () => void
}

export type HasClock = Readonly<{ clock: Clock }>

/** Resolves after `delayMillis` of `clock`. */
export const sleep = (clock: Clock, delayMillis: number): Promise<void> =>
  new Promise((resolve) => void clock.after(delayMillis, resolve))

/** The result of `work`, or `undefined` if that takes longer than `delayMillis`. No timer is left behind, which would keep a process alive. */
export const inTime = async <A>(clock: Clock, delayMillis: number, work: Promise<A>): Promise<A | undefined> => {
  let cancel = (): void => undefined
  const late = new Promise<undefined>((resolve) => {
    cancel = clock.after(delayMillis, () => resolve(undefined))
  })
  try {
    return await Promise.race([work, late])
  } finally {
    cancel()
  }
}
