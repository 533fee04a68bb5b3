import type { Figure } from '@hsmlab/operator-api'
import type { Metric, MetricSample } from '@hsmlab/ports'

type Labels = MetricSample['labels']
type Source = Readonly<{ metric: string; part?: MetricSample['part']; lineOf: (labels: Labels) => string | undefined }>

const DURATION = 'hsmlab_request_duration_seconds'
const AWS_CALLS = 'hsmlab_aws_requests_total'
const ofHsm = (labels: Labels): string | undefined => labels['hsm_id']

/** The counters behind the charts, by chart name. The charts show their increase per second. */
const RATES: Readonly<Record<string, Source>> = {
  requests: { metric: DURATION, part: 'count', lineOf: ({ operation }) => operation },
  load: { metric: 'hsmlab_hsm_requests_total', lineOf: ofHsm },
  failed: { metric: 'hsmlab_requests_failed_total', lineOf: ofHsm },
  refused: { metric: 'hsmlab_calls_refused_total', lineOf: ({ call, code }) => `${call} ${code}` },
  awsCalls: { metric: AWS_CALLS, lineOf: ({ service }) => service },
  awsErrors: { metric: AWS_CALLS, lineOf: ({ service, error }) => (error === '' ? undefined : `${service} ${error}`) },
}

/** The gauges behind the charts that have one line per HSM. */
const GAUGES: Readonly<Record<string, string>> = {
  unhealthy: 'aws_cloudhsm_hsm_unhealthy_average',
  sessions: 'hsmlab_hsm_sessions',
  keys: 'aws_cloudhsm_hsm_keys_token_occupied_average',
  lag: 'hsmlab_hsm_sync_lag_records',
}

const BUCKETS: Source = { metric: DURATION, part: 'bucket', lineOf: ({ le }) => le }

const sumsOf = (metrics: ReadonlyArray<Metric>, { metric, part, lineOf }: Source): ReadonlyMap<string, number> => {
  const sums = new Map<string, number>()
  for (const sample of metrics.flatMap(({ name, samples }) => (name === metric ? samples : []))) {
    const line = sample.part === part ? lineOf(sample.labels) : undefined
    if (line !== undefined) sums.set(line, (sums.get(line) ?? 0) + sample.value)
  }
  return sums
}

/** Histogram buckets are cumulative. Each request is counted at the upper bound of its bucket, in milliseconds. */
const latenciesOf = (grown: ReadonlyArray<readonly [string, number]>): Figure['values'] => {
  let [before, end] = [0, 0]
  return grown.flatMap(([le, upTo]): Figure['values'] => {
    const count = upTo - before
    before = Math.max(before, upTo)
    end = le === '+Inf' ? 2 * end : 1000 * Number(le)
    return count > 0 ? [[end, count]] : []
  })
}

/** Converts metric readings to chart samples by comparing each reading with the previous one. `atSeconds` must increase. */
export const figureReader = (): ((metrics: ReadonlyArray<Metric>, atSeconds: number) => ReadonlyArray<Figure>) => {
  const counters = new Map<string, Readonly<{ value: number; at: number }>>()
  let lastAt: number | undefined
  return (metrics, at) => {
    const since = lastAt
    lastAt = at
    const growthOf = (name: string, source: Source): ReadonlyArray<readonly [string, number, number]> =>
      [...sumsOf(metrics, source)].flatMap(([line, value]) => {
        const before = counters.get(`${name} ${line}`) ?? { value: 0, at: since ?? at }
        counters.set(`${name} ${line}`, { value, at })
        // A service's counters are reset to 0 when it restarts.
        const grown = value < before.value ? value : value - before.value
        return at > before.at ? [[line, grown, at - before.at] as const] : []
      })
    const one = (name: string, line: string, value: number): Figure => ({ name, line, values: [[value, 1]] })
    const latencies = latenciesOf(growthOf('latency', BUCKETS).map(([le, grown]) => [le, grown] as const))
    return [
      { name: 'latency', line: '', values: latencies },
      ...Object.entries(RATES).flatMap(([name, source]) =>
        growthOf(name, source).map(([line, grown, seconds]) => one(name, line, grown / seconds)),
      ),
      ...Object.entries(GAUGES).flatMap(([name, metric]) =>
        [...sumsOf(metrics, { metric, lineOf: ofHsm })].map(([line, value]) => one(name, line, value)),
      ),
    ]
  }
}
