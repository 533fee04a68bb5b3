import type { Lab } from './lab.ts'

/** Makes a lease expire that the program measures by AWS's clock. */
const FORWARD_MILLIS = 3_600_000
const FIRST_WAIT_MILLIS = 1000
/** Longer than the leases of 15 s and 30 s that are common in leader election. */
const LEASE_MILLIS = 35_000

/** Runs the program once more, and resolves to its symptom if it still refuses to do its work. */
type Retry = () => Promise<string | undefined>

/** Waits for a lease, and resolves to true if the program then did its work. `symptom`: how it has refused. Rejects with `LabFailure`. */
export type OutlastLease = (
  lab: Pick<Lab, 'forwardClock' | 'now' | 'pause'>,
  symptom: string,
  retry: Retry,
  signal: AbortSignal,
) => Promise<boolean>

/**
 * A killed program may leave a lease, which keeps the next run from its work until the lease expires. The program measures that time
 * with its own clock, so the search must really wait, for at most `limitMillis`. It remembers the waits that helped and those that did
 * not, so that one search spends that time only once for each symptom.
 */
export const leaseWaiter = (limitMillis = LEASE_MILLIS): OutlastLease => {
  const permanent = new Set<string>()
  let sufficient = 0
  return async (lab, symptom, retry, signal) => {
    if (permanent.has(symptom)) return false
    await lab.forwardClock(FORWARD_MILLIS)
    const begin = lab.now()
    for (let until = sufficient; !permanent.has(symptom);) {
      await lab.pause(Math.max(0, begin + until - lab.now()), signal)
      if ((await retry()) === undefined) {
        sufficient = Math.max(sufficient, until)
        return true
      }
      if (until >= limitMillis) permanent.add(symptom)
      until = Math.min(limitMillis, Math.max(FIRST_WAIT_MILLIS, 2 * until, lab.now() - begin))
    }
    return false
  }
}
