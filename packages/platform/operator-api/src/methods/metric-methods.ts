import * as t from 'io-ts'
import { struct } from '@hsmlab/base'

/** One Prometheus sample. A histogram has one sample for each `le`, plus its `sum` and `count`. */
export const MetricSample = struct(
  { labels: t.readonly(t.record(t.string, t.string)), value: t.number },
  { part: t.keyof({ bucket: null, sum: null, count: null }) },
)

export type MetricSample = t.TypeOf<typeof MetricSample>

export const Metric = t.strict({
  name: t.string,
  help: t.string,
  type: t.keyof({ counter: null, gauge: null, histogram: null }),
  samples: t.readonlyArray(MetricSample),
})
export type Metric = t.TypeOf<typeof Metric>

export type MetricSource = () => ReadonlyArray<Metric> | Promise<ReadonlyArray<Metric>>

export const METRIC_METHODS = {
  /** The current metrics of one service, or of all services at `control.sock`. Process metrics are not included. */
  metrics: { params: t.strict({}), result: t.strict({ metrics: t.readonlyArray(Metric) }) },
} as const
