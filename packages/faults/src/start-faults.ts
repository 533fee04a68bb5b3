import type { FaultState } from '@hsmlab/protocol/local'

export type StartFaults = Readonly<{
  set: (state: FaultState) => void
  /** Call it once for each start of a program. True if the start must fail. */
  fails: () => boolean
}>

/** The fault `mass-start`. The first start fails, and later failures are spread evenly, so that a short test sees the exact share. */
export const startFaults = (): StartFaults => {
  let percent = 0
  let starts = 0
  const failuresAfter = (count: number): number => Math.ceil((count * percent) / 100)
  return {
    set: ({ faults }) => {
      const next = Math.max(0, ...faults.map((fault) => (fault.fault === 'mass-start' ? (fault.percent ?? 100) : 0)))
      if (next !== percent) starts = 0
      percent = next
    },
    fails: () => {
      starts += 1
      return failuresAfter(starts) > failuresAfter(starts - 1)
    },
  }
}
