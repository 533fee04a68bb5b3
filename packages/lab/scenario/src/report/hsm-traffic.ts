import { binMillis, type HsmTraffic } from '@hsmlab/operator-api'
import type { Latencies } from '../evaluate/statistics.ts'
import type { Observation } from '../ports/events.ts'
import type { Bucket } from './report.ts'

const NONE: HsmTraffic = { failed: 0, latencies: [] }

const answeredOf = ({ latencies }: HsmTraffic): number => latencies.reduce((sum, count) => sum + count, 0)

/** The requests between two observations. A lower count means that the client proxy has restarted and counts from 0. */
export const trafficBetween = (before: HsmTraffic, after: HsmTraffic): HsmTraffic => {
  const isAnew =
    after.failed < before.failed || after.latencies.some((count, bin) => count < (before.latencies[bin] ?? 0))
  const since = isAnew || after.latencies.length < before.latencies.length ? NONE : before
  return {
    failed: after.failed - since.failed,
    latencies: after.latencies.map((count, bin) => count - (since.latencies[bin] ?? 0)),
  }
}

const nearestRank = (latencies: ReadonlyArray<number>, rank: number): number => {
  let below = 0
  return latencies.findIndex((count) => (below += count) >= rank)
}

/** Latencies are rounded up to the upper bound of their histogram bin, which adds at most 19 %. */
export const latenciesOf = ({ latencies }: HsmTraffic): Latencies | undefined => {
  const count = answeredOf({ failed: 0, latencies })
  if (count === 0) return undefined
  const at = (share: number): number => binMillis(nearestRank(latencies, Math.max(1, Math.ceil(count * share))))
  return { p50: at(0.5), p99: at(0.99), max: at(1) }
}

const bucketOf = (at: number, traffic: HsmTraffic): Bucket => ({
  at,
  calls: answeredOf(traffic) + traffic.failed,
  errors: traffic.failed === 0 ? {} : { failed: traffic.failed },
  ...latenciesOf(traffic),
})

/** Requests to one HSM, in the same time buckets as the calls of the clients. */
export const hsmBuckets = (
  observations: ReadonlyArray<Observation>,
  hsmId: string,
  toMillis: number,
  bucketMillis: number,
): ReadonlyArray<Bucket> => {
  const looks = observations.flatMap(({ at, hsms }) => {
    const traffic = hsms.find((hsm) => hsm.hsmId === hsmId)?.traffic
    return traffic === undefined ? [] : [{ at, traffic }]
  })
  let before = looks[0]?.traffic ?? NONE
  return Array.from({ length: Math.ceil(toMillis / bucketMillis) }, (_, i) => {
    const end = (i + 1) * bucketMillis
    const last = looks.findLast(({ at }) => at >= i * bucketMillis && at < end)?.traffic ?? before
    const bucket = bucketOf(i * bucketMillis, trafficBetween(before, last))
    before = last
    return bucket
  })
}

/** The sums of all buckets. */
export const hsmTotals = (buckets: ReadonlyArray<Bucket>): Readonly<{ calls: number; failed: number }> => ({
  calls: buckets.reduce((sum, { calls }) => sum + calls, 0),
  failed: buckets.reduce((sum, { errors }) => sum + (errors['failed'] ?? 0), 0),
})
