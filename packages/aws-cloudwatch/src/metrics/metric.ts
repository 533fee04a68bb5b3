export type Dimension = Readonly<{ Name: string; Value: string }>

/** A metric is its account, Region, namespace, name and exact set of dimensions. */
export type MetricId = Readonly<{
  account: string
  region: string
  namespace: string
  name: string
  dimensions: ReadonlyArray<Dimension>
}>

/** Values with different units are kept apart. */
export type SeriesId = MetricId & Readonly<{ unit: string }>

export const MINUTE = 60

export const secondsOf = (micros: number): number => Math.floor(micros / 1e6)
export const roundDown = (seconds: number, step: number): number => Math.floor(seconds / step) * step

/** The beginning of the keys of all metrics that have these first parts. */
export const prefixOf = (...parts: ReadonlyArray<string>): string => parts.map((part) => JSON.stringify(part)).join('')

export const dimensionsKey = (dimensions: ReadonlyArray<Dimension> = []): string =>
  `[${dimensions
    .map(({ Name, Value }) => prefixOf(Name, Value))
    .toSorted()
    .join('')}]`

/** Equal for equal metrics, in whatever order their dimensions are named. No key begins with another one. */
export const keyOf = ({ account, region, namespace, name, dimensions }: MetricId): string =>
  prefixOf(account, region, namespace, name) + dimensionsKey(dimensions)
