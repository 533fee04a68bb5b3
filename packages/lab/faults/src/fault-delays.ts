import type { Clock } from '@hsmlab/ports'

/** The clock on which faults delay writes, operations, messages and calls. */
export interface FaultDelays extends Clock {
  /** Ends the delays that have begun. */
  readonly flush: () => void
  /** Ends all delays at once, and later ones too. */
  readonly release: () => void
}

/** Links compare their arrival times with the monotonic time, so a release moves it beyond every delay. */
const RELEASE_JUMP_MILLIS = 2 ** 40

export const faultDelays = (clock: Clock): FaultDelays => {
  const pending = new Set<() => void>()
  let isReleased = false
  const flush = (): void => Array.from(pending).forEach((fire) => pending.has(fire) && fire())
  return {
    flush,
    wallMicros: clock.wallMicros,
    monotonicMillis: () => clock.monotonicMillis() + (isReleased ? RELEASE_JUMP_MILLIS : 0),
    after: (delayMillis, run) => {
      const cancel = (): void => {
        pending.delete(fire)
        cancelTimer()
      }
      const fire = (): void => {
        cancel()
        run()
      }
      const cancelTimer = clock.after(isReleased ? 0 : delayMillis, fire)
      if (!isReleased) pending.add(fire)
      return cancel
    },
    release: () => {
      isReleased = true
      flush()
    },
  }
}
