import type { FaultState } from '@hsmlab/operator-api'
import { evenShare } from './even-share.ts'

export type StartFaults = Readonly<{
  set: (state: FaultState) => void
  /** Call it once for each start of a program. True if the start must fail. */
  fails: () => boolean
}>

/** The fault `mass-start`. */
export const startFaults = (): StartFaults => {
  const failing = evenShare()
  return {
    set: ({ faults }) =>
      failing.set(Math.max(0, ...faults.map((fault) => (fault.fault === 'mass-start' ? (fault.percent ?? 100) : 0)))),
    fails: failing.next,
  }
}
