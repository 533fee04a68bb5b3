import type { Fault } from '@hsmlab/operator-api'
import type { Clock } from '@hsmlab/ports'
import type { Gate } from './gate.ts'

/** The current error of a wall clock. */
export type ClockFault = Readonly<{ skewMicros: number; frozenAtMicros: number | undefined }>

export const clockFaultOf = (faults: ReadonlyArray<Fault>, clock: Clock, before: ClockFault): ClockFault => {
  let skewMicros = 0
  let frozen = false
  for (const fault of faults) {
    if (fault.fault === 'clock-skew') skewMicros += fault.millis * 1000
    if (fault.fault === 'clock-freeze') frozen = true
  }
  return { skewMicros, frozenAtMicros: frozen ? (before.frozenAtMicros ?? clock.wallMicros()) : undefined }
}

/** A clock whose wall time may be wrong. Monotonic time is right. Timers of a paused service run when it resumes. */
export const faultyClock = (clock: Clock, fault: () => ClockFault, { isClosed, hold }: Gate): Clock => ({
  wallMicros: () => {
    const { skewMicros, frozenAtMicros } = fault()
    return (frozenAtMicros ?? clock.wallMicros()) + skewMicros
  },
  correctMicros: () => {
    const { skewMicros, frozenAtMicros } = fault()
    return skewMicros === 0 && frozenAtMicros === undefined ? undefined : clock.wallMicros()
  },
  monotonicMillis: clock.monotonicMillis,
  after: (delayMillis, run) => {
    let cancelHeld: (() => void) | undefined
    const cancel = clock.after(delayMillis, () => {
      if (isClosed()) cancelHeld = hold(run)
      else run()
    })
    return () => {
      cancel()
      cancelHeld?.()
    }
  },
})
