export type Dimension = Readonly<{ Name: string; Value: string }>

/** A metric is identified by its account, Region, namespace, name and exact set of dimensions. */
export type MetricId = Readonly<{
  account: string
  region: string
  namespace: string
  name: string
  dimensions: ReadonlyArray<Dimension>
}>

/** Each unit of a metric has a separate series. */
export type SeriesId = MetricId & Readonly<{ unit: string }>

export const MINUTE = 60
/** PutMetricData accepts timestamps up to this far in the future. */
export const AHEAD_SECONDS_MAX = 2 * 3600

export const secondsOf = (micros: number): number => Math.floor(micros / 1e6)
export const roundDown = (seconds: number, step: number): number => Math.floor(seconds / step) * step

/** The common key prefix of all metrics with these leading fields. */
export const prefixOf = (...parts: ReadonlyArray<string>): string => parts.map((part) => JSON.stringify(part)).join('')

export const dimensionsKey = (dimensions: ReadonlyArray<Dimension> = []): string =>
  `[${dimensions
    .map(({ Name, Value }) => prefixOf(Name, Value))
    .toSorted()
    .join('')}]`

/** The key does not depend on the order of the dimensions. No key is a prefix of another key. */
export const keyOf = ({ account, region, namespace, name, dimensions }: MetricId): string =>
  prefixOf(account, region, namespace, name) + dimensionsKey(dimensions)
