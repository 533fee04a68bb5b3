type ValueCount = readonly [value: number, count: number]

/** Some samples of a metric. `values` are in ascending order, and are missing if only a statistic set was published. */
export type Samples = Readonly<{
  count: number
  sum: number
  min: number
  max: number
  values?: ReadonlyArray<ValueCount> | undefined
}>

/** Above this number of distinct values, they are rounded for percentiles: to three significant digits, or to two if necessary. */
const VALUES_MAX = 300

const tallied = (values: ReadonlyArray<ValueCount>, digits?: number): ReadonlyArray<ValueCount> => {
  const counts = new Map<number, number>()
  for (const [exact, count] of values) {
    const value = digits === undefined ? exact : Number(exact.toPrecision(digits))
    counts.set(value, (counts.get(value) ?? 0) + count)
  }
  if (counts.size > VALUES_MAX && digits !== 2) return tallied([...counts], digits === undefined ? 3 : 2)
  return [...counts].sort(([one], [other]) => one - other)
}

/** `values` must not be empty. */
export const samplesOf = (values: ReadonlyArray<ValueCount>): Samples => ({
  count: values.reduce((sum, [, count]) => sum + count, 0),
  sum: values.reduce((sum, [value, count]) => sum + value * count, 0),
  min: values.reduce((least, [value]) => Math.min(least, value), Infinity),
  max: values.reduce((most, [value]) => Math.max(most, value), -Infinity),
  values: tallied(values),
})

export const repeatSamples = (samples: Samples, times: number): Samples => {
  if (times === 1) return samples
  const values = samples.values?.map(([value, count]): ValueCount => [value, count * times])
  return { ...samples, count: samples.count * times, sum: samples.sum * times, values }
}

/** `all` must not be empty. */
export const mergeSamples = (all: ReadonlyArray<Samples>): Samples => {
  const [first] = all
  if (first !== undefined && all.length === 1) return first
  return {
    count: all.reduce((sum, { count }) => sum + count, 0),
    sum: all.reduce((total, { sum }) => total + sum, 0),
    min: all.reduce((least, { min }) => Math.min(least, min), Infinity),
    max: all.reduce((most, { max }) => Math.max(most, max), -Infinity),
    values: all.every(({ values }) => values) ? tallied(all.flatMap(({ values = [] }) => values)) : undefined,
  }
}

/** Returns `undefined` if the statistic cannot be computed from these samples. */
export type Statistic = (samples: Samples) => number | undefined

const PLAIN = new Map<string, Statistic>([
  ['SampleCount', ({ count }) => count],
  ['Average', ({ sum, count }) => sum / count],
  ['Sum', ({ sum }) => sum],
  ['Minimum', ({ min }) => min],
  ['Maximum', ({ max }) => max],
])

/** Parses `p99.9` as 0.999. Returns `undefined` if the name is not a percentile. */
export const percentileIn = (name: string): number | undefined =>
  /^p(?:100|\d{1,2}(?:\.\d{1,10})?)$/i.test(name) ? Number(name.slice(1)) / 100 : undefined

/** Uses the nearest-rank method. As on AWS, samples with a negative value have no percentiles. */
const percentile =
  (share: number): Statistic =>
  ({ values = [], count, min, max }) => {
    if (min < 0) return undefined
    let reached = 0
    const found = values.find(([, times]) => (reached += times) >= share * count * (1 - 1e-12))
    return found && Math.min(Math.max(found[0], min), max)
  }

export const STATISTICS_TEXT = `${[...PLAIN.keys()].join(', ')} and percentiles such as p99`

/** Returns `undefined` if hsmlab does not support the statistic. */
export const statisticNamed = (name: string): Statistic | undefined => {
  const share = percentileIn(name)
  return share === undefined ? PLAIN.get(name) : percentile(share)
}
