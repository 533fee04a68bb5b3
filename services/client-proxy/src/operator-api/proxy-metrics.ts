import type { RefusedCalls } from '@hsmlab/client'
import { binMillis } from '@hsmlab/operator-api'
import type { Metric, MetricSample } from '@hsmlab/ports'
import type { ProxyOperation } from '../client-proxy.ts'

/** Every fourth latency bin ends a bucket, so each bucket is twice as long as the one before. */
const BINS_PER_BUCKET = 4
const BUCKETS = 20

const histogram = ({ hsmId, operation, millis, latencies }: ProxyOperation): ReadonlyArray<MetricSample> => {
  const labels = { hsm_id: hsmId, operation }
  const upTo = (bin: number): number => latencies.slice(0, bin + 1).reduce((sum, count) => sum + count, 0)
  const count = upTo(latencies.length)
  const buckets = Array.from({ length: BUCKETS }, (_, i): MetricSample => {
    const bin = i * BINS_PER_BUCKET
    return { part: 'bucket', labels: { ...labels, le: String(binMillis(bin) / 1000) }, value: upTo(bin) }
  })
  return [
    ...buckets,
    { part: 'bucket', labels: { ...labels, le: '+Inf' }, value: count },
    { part: 'sum', labels, value: millis / 1000 },
    { part: 'count', labels, value: count },
  ]
}

/** The client proxy's requests by HSM and operation, and the calls of programs that were refused. */
export const proxyMetrics = (
  operations: ReadonlyArray<ProxyOperation>,
  refusals: ReadonlyArray<RefusedCalls>,
): ReadonlyArray<Metric> => [
  {
    name: 'hsmlab_request_duration_seconds',
    help: 'Time until an HSM answered a request of the client proxy.',
    type: 'histogram',
    samples: operations.flatMap(histogram),
  },
  {
    name: 'hsmlab_requests_failed_total',
    help: 'Requests that an HSM did not answer or could not execute.',
    type: 'counter',
    samples: operations.map(({ hsmId, operation, failed }) => ({
      labels: { hsm_id: hsmId, operation },
      value: failed,
    })),
  },
  {
    name: 'hsmlab_calls_refused_total',
    help: 'Refused calls of programs, by the return value that they got.',
    type: 'counter',
    samples: refusals.map(({ call, code, count }) => ({ labels: { call, code }, value: count })),
  },
]
