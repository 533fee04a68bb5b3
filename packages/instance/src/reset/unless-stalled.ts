import type { Clock } from '@hsmlab/ports'

/** A stall is counted in ticks, so the time in which this process computes or waits for a processor does not count. */
const TICK_MILLIS = 100
const TICKS_BEFORE_UNBLOCK = 10
const TICKS_MAX = 300

/**
 * Waits for `work` as long as it reports progress. Calls `unblock` after a short stall. Resolves to `undefined` after a long one, or when
 * `stopping` is aborted.
 */
export const unlessStalled = <A>(
  clock: Clock,
  { unblock, stopping }: Readonly<{ unblock: () => void; stopping: AbortSignal }>,
  work: (progress: () => void) => Promise<A>,
): Promise<A | undefined> =>
  new Promise((resolve, reject) => {
    let ticks = 0
    const tick = (): void => {
      ticks += 1
      if (ticks === TICKS_BEFORE_UNBLOCK) unblock()
      if (ticks === TICKS_MAX || stopping.aborted) resolve(undefined)
      else cancel = clock.after(TICK_MILLIS, tick)
    }
    let cancel = clock.after(TICK_MILLIS, tick)
    work(() => void (ticks = 0))
      .finally(() => cancel())
      .then(resolve, reject)
  })
