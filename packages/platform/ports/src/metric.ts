/** One number of a metric. A histogram has one for each `le`, and its `sum` and `count`. */
export type MetricSample = Readonly<{
  labels: Readonly<Record<string, string>>
  value: number
  part?: 'bucket' | 'sum' | 'count'
}>

/** A metric in the Prometheus data model. */
export type Metric = Readonly<{
  name: string
  help: string
  type: 'counter' | 'gauge' | 'histogram'
  samples: ReadonlyArray<MetricSample>
}>

/** Reads counters at the time of the request. */
export type MetricSource = () => ReadonlyArray<Metric> | Promise<ReadonlyArray<Metric>>
