import { sortedMap, type SortedMap } from '@hsmlab/aws-kit'
import { keyOf, type MetricId, type SeriesId } from './metric.ts'
import { mergeSamples, repeatSamples, type Samples } from './statistics.ts'

/** All times here are whole seconds since 1970, in the Region's time. */

/** The same samples repeated `times` times, `step` seconds apart, starting at `at`. So a constant gauge needs only one point. */
export type Point = Readonly<{ at: number; step: number; times: number; samples: Samples }>

export type Series = Readonly<{ number: number; id: SeriesId; points: SortedMap<number, Point> }>

/** From `from` up to `to`, which is not included. The first period begins at `from`. */
export type Range = Readonly<{ from: number; to: number; period: number }>

export const KEPT_SECONDS = 15 * 86_400
/** A point counts once for each distinct value in it. */
export const KEPT_VALUES = 250_000

/** The data points of many metrics, in memory. Use either `add` or `hold` for a series, never both. */
export interface History {
  /** Merges samples into the point at `at`. */
  readonly add: (id: SeriesId, at: number, samples: Samples) => void
  /** Replaces everything from `point.at` on. */
  readonly hold: (id: SeriesId, point: Point) => void
  /** The series whose keys begin with `prefix`, in the order of their keys, from the key `from` on. */
  readonly seriesIn: (prefix: string, from?: string) => Iterable<Series>
  /** The series of a metric, one for each unit. */
  readonly seriesOf: (metric: MetricId) => ReadonlyArray<Series>
  /** Deletes the points that are older than `KEPT_SECONDS`. */
  readonly expire: (now: number) => void
}

/** Called when the point at `at` is set or removed. A series without points has been deleted. */
export type OnChange = (series: Series, at: number) => void

const lastAtOf = ({ at, step, times }: Point): number => at + step * (times - 1)

export const newestAtOf = ({ points }: Series): number => {
  const newest = points.get(points.maxKey() ?? 0)
  return newest === undefined ? 0 : lastAtOf(newest)
}

/** The samples of each non-empty period, by the period's start, oldest first. */
export const samplesIn = (all: ReadonlyArray<Series>, { from, to, period }: Range): ReadonlyMap<number, Samples> => {
  const periods = new Map<number, Samples[]>()
  for (const { points } of all) {
    for (const point of points.entries(points.nextLowerKey(from) ?? from)) {
      const [, { at, step, times, samples }] = point
      if (at >= to) break
      const countBefore = (moment: number): number => Math.min(Math.max(Math.ceil((moment - at) / step), 0), times)
      for (let done = countBefore(from); done < countBefore(to);) {
        const start = from + Math.floor((at + done * step - from) / period) * period
        const until = countBefore(Math.min(start + period, to))
        periods.getOrInsert(start, []).push(repeatSamples(samples, until - done))
        done = until
      }
    }
  }
  return new Map([...periods].sort(([one], [other]) => one - other).map(([start, each]) => [start, mergeSamples(each)]))
}

const weightOf = (point: Point | undefined): number => (point === undefined ? 0 : (point.samples.values?.length ?? 1))

const isSame = (one: Samples, other: Samples): boolean => JSON.stringify(one) === JSON.stringify(other)

/** Long names count against the limit too. */
const KEY_LENGTH_PER_VALUE = 200

/** A history that starts with the series in `kept`. When it exceeds `KEPT_VALUES`, it deletes its oldest tenth. */
export const memoryHistory = (kept: ReadonlyArray<Series> = [], onChange: OnChange = () => undefined): History => {
  const all = sortedMap<string, Series>()
  let [size, numbers] = [0, 0]
  const seriesKey = (id: SeriesId): string => keyOf(id) + id.unit
  const enter = (series: Series): Series => {
    const key = seriesKey(series.id)
    all.set(key, series)
    size += Math.floor(key.length / KEY_LENGTH_PER_VALUE)
    for (const point of series.points.values()) size += weightOf(point)
    numbers = Math.max(numbers, series.number + 1)
    return series
  }
  for (const series of kept) enter(series)

  const seriesFor = (id: SeriesId): Series =>
    all.get(seriesKey(id)) ?? enter({ number: numbers, id, points: sortedMap() })
  const put = (series: Series, at: number, point: Point | undefined): void => {
    size += weightOf(point) - weightOf(series.points.get(at))
    if (point === undefined) series.points.delete(at)
    else series.points.set(at, point)
    onChange(series, at)
  }
  const forgetBefore = (moment: number): void => {
    for (const [key, series] of all.toArray()) {
      for (const [at, point] of series.points.getRange(-Infinity, moment)) {
        put(series, at, undefined)
        const gone = Math.ceil((moment - at) / point.step)
        const rest = { ...point, at: at + gone * point.step, times: point.times - gone }
        if (rest.times > 0) put(series, rest.at, rest)
      }
      if (series.points.size > 0) continue
      all.delete(key)
      size -= Math.floor(key.length / KEY_LENGTH_PER_VALUE)
    }
  }
  const keepLimit = (): void => {
    while (size > KEPT_VALUES) {
      const ends = Float64Array.from(all.valuesArray().flatMap(({ points }) => points.valuesArray().map(lastAtOf)))
      forgetBefore((ends.sort()[Math.floor(ends.length / 10)] ?? 0) + 1)
    }
  }
  const seriesIn: History['seriesIn'] = function* (prefix, from = prefix) {
    for (const [key, series] of all.entries(from)) {
      if (!key.startsWith(prefix)) return
      yield series
    }
  }

  return {
    add: (id, at, samples) => {
      const series = seriesFor(id)
      const before = series.points.get(at)?.samples
      put(series, at, {
        at,
        step: 1,
        times: 1,
        samples: before === undefined ? samples : mergeSamples([before, samples]),
      })
      keepLimit()
    },
    hold: (id, point) => {
      const series = seriesFor(id)
      const { points } = series
      const newest = points.get(points.maxKey() ?? 0)
      const isKnown = newest !== undefined && newest.at <= point.at && lastAtOf(newest) === lastAtOf(point)
      if (isKnown && isSame(newest.samples, point.samples)) return
      for (const [at] of points.getRange(point.at, Infinity)) put(series, at, undefined)
      const [, before] = points.nextLowerPair(point.at) ?? []
      const steps = before === undefined ? 0 : (point.at - before.at) / before.step
      if (before?.step === point.step && steps <= before.times && isSame(before.samples, point.samples)) {
        put(series, before.at, { ...before, times: Math.ceil(steps) + point.times })
        return
      }
      if (before !== undefined && steps < before.times) put(series, before.at, { ...before, times: Math.ceil(steps) })
      put(series, point.at, point)
      keepLimit()
    },
    seriesIn,
    seriesOf: (metric) => [...seriesIn(keyOf(metric))],
    expire: (now) => forgetBefore(now - KEPT_SECONDS),
  }
}
