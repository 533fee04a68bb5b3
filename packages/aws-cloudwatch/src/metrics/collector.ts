import type { HasClock } from '@hsmlab/ports'
import type { History } from './history.ts'
import { keyOf, MINUTE, roundDown, type SeriesId, secondsOf } from './metric.ts'
import { type Samples, samplesOf } from './statistics.ts'

/** The present value of something, such as the sessions of one HSM. It is one sample a minute of each metric in `of`. */
export type Gauge = Readonly<{
  /** The first one tells it from all other gauges. */
  of: readonly [SeriesId, ...ReadonlyArray<SeriesId>]
  value: number
  /** `peak`: a minute has the highest value that was seen in it. `countdown`: it falls by 1 a second. Else the last value counts. */
  kind?: 'peak' | 'countdown' | undefined
}>

/** What has happened since the last call. Without `atMicros`, it counts for the minute of that call. */
export type Occurred = Readonly<{ id: SeriesId; samples: Samples; atMicros?: number | undefined }>

/** Where the metrics of AWS's services come from. */
export type MetricSources = Readonly<{
  gauges: () => Promise<ReadonlyArray<Gauge>>
  occurred: () => Promise<ReadonlyArray<Occurred>>
}>

export interface Collector {
  /** Reads all sources. Answers the time up to which the history is complete, in seconds. Call it once at a time. */
  readonly collect: (history: History) => Promise<number>
  /** Before a stop. */
  readonly finish: (history: () => Promise<History>) => Promise<void>
}

/** A countdown gets data points for so much of the time that was skipped. */
const COUNTDOWN_SECONDS = 6 * 3600

type Env = HasClock & Readonly<{ now: () => number; metricSources: MetricSources }>

const holdAll = (history: History, gauges: Iterable<Gauge>, at: number, times: number): void => {
  const metrics = new Map<string, Readonly<{ id: SeriesId; values: Array<[number, number]> }>>()
  for (const { of, value } of gauges) {
    for (const id of of) {
      const known = metrics.get(keyOf(id)) ?? { id, values: [] }
      known.values.push([value, 1])
      metrics.set(keyOf(id), known)
    }
  }
  for (const { id, values } of metrics.values())
    history.hold(id, { at, step: MINUTE, times, samples: samplesOf(values) })
}

/** When the Region's time is moved forward, the gauges are taken to have stood still meanwhile. While hsmlab is down they have no data. */
export const collector = ({ clock, now, metricSources }: Env): Collector => {
  const aheadSeconds = (): number => Math.round((now() - clock.wallMicros()) / 1e6)
  let last = { at: secondsOf(now()), ahead: aheadSeconds() }
  let ofMinute = new Map<string, Gauge>()

  const count = (history: History, all: ReadonlyArray<Occurred>): void => {
    for (const { id, samples, atMicros } of all)
      history.add(id, roundDown(atMicros === undefined ? last.at : secondsOf(atMicros), MINUTE), samples)
  }
  const record = (history: History, gauges: ReadonlyArray<Gauge>, minute: number): void => {
    for (const gauge of gauges) {
      const key = keyOf(gauge.of[0])
      if (gauge.kind !== 'peak' || gauge.value > (ofMinute.get(key)?.value ?? -Infinity)) ofMinute.set(key, gauge)
    }
    holdAll(history, ofMinute.values(), minute, 1)
  }
  const fill = (history: History, gauges: ReadonlyArray<Gauge>, from: number, at: number): void => {
    const to = roundDown(at, MINUTE)
    const steady = gauges.filter(({ kind }) => kind !== 'countdown')
    record(history, steady, from)
    if (to > from + MINUTE) holdAll(history, steady, from + MINUTE, (to - from) / MINUTE - 1)
    const falling = gauges.filter(({ kind }) => kind === 'countdown')
    for (let minute = Math.max(from + MINUTE, to - COUNTDOWN_SECONDS); minute < to; minute += MINUTE) {
      const then = falling.map((gauge) => ({ ...gauge, value: gauge.value + at - minute - MINUTE }))
      holdAll(history, then, minute, 1)
    }
  }

  return {
    collect: async (history) => {
      const [gauges, occurred] = await Promise.all([metricSources.gauges(), metricSources.occurred()])
      const [at, ahead] = [secondsOf(now()), aheadSeconds()]
      const [lastMinute, minute] = [roundDown(last.at, MINUTE), roundDown(at, MINUTE)]
      count(history, occurred)
      if (minute > lastMinute && ahead > last.ahead) fill(history, gauges, lastMinute, at)
      if (minute !== lastMinute) ofMinute = new Map()
      record(history, gauges, minute)
      last = { at, ahead }
      return at
    },
    finish: async (history) => {
      const occurred = await metricSources.occurred()
      if (occurred.length > 0) count(await history(), occurred)
    },
  }
}
