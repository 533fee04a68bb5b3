import type { HasClock } from '@hsmlab/ports'
import type { History } from './history.ts'
import { keyOf, MINUTE, roundDown, type SeriesId, secondsOf } from './metric.ts'
import { type Samples, samplesOf } from './statistics.ts'

/** A current value, such as the session count of one HSM. It adds one sample per minute to each metric in `of`. */
export type Gauge = Readonly<{
  /** The first series identifies the gauge. */
  of: readonly [SeriesId, ...ReadonlyArray<SeriesId>]
  value: number
  /**
   * `peak`: each minute records its highest value. `countdown`: the value falls by 1 per second. `once`: the value does not last through
   * a time jump. By default a minute records its last value.
   */
  kind?: 'peak' | 'countdown' | 'once' | undefined
}>

/** Samples that occurred since the previous collection. Without `atMicros`, they count for the minute of that collection. */
export type NewSamples = Readonly<{ id: SeriesId; samples: Samples; atMicros?: number | undefined }>

/** The sources of the metrics of AWS services. */
export type MetricSources = Readonly<{
  gauges: () => Promise<ReadonlyArray<Gauge>>
  occurred: () => Promise<ReadonlyArray<NewSamples>>
}>

export interface Collector {
  /** Reads all sources. Returns the time up to which the history is complete, in seconds. Calls must not overlap. */
  readonly collect: (history: History) => Promise<number>
  /** Call this before shutdown. */
  readonly finish: (history: () => Promise<History>) => Promise<void>
}

/** A countdown is exact in this many last minutes of a time jump. Before them, it falls in at most as many steps, to save memory. */
const COUNTDOWN_STEPS = 360

type Env = HasClock & Readonly<{ now: () => number; metricSources: MetricSources }>

const holdAll = (history: History, gauges: Iterable<Gauge>, at: number, times: number): void => {
  const metrics = new Map<string, Readonly<{ id: SeriesId; values: Array<[number, number]> }>>()
  for (const { of, value } of gauges) {
    for (const id of of) {
      metrics.getOrInsertComputed(keyOf(id), () => ({ id, values: [] })).values.push([value, 1])
    }
  }
  for (const { id, values } of metrics.values())
    history.hold(id, { at, step: MINUTE, times, samples: samplesOf(values) })
}

/** When the Region's clock is advanced, gauges are assumed to be constant during the jump. They have no data while hsmlab is stopped. */
export const collector = ({ clock, now, metricSources }: Env): Collector => {
  const aheadSeconds = (): number => Math.round((now() - clock.wallMicros()) / 1e6)
  let last = { at: secondsOf(now()), ahead: aheadSeconds() }
  let ofMinute = new Map<string, Gauge>()

  const count = (history: History, all: ReadonlyArray<NewSamples>): void => {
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
    if (to > from + MINUTE) holdAll(history, steady, from + MINUTE, (to - from) / MINUTE - 1)
    const falling = gauges.filter(({ kind }) => kind === 'countdown')
    const exactFrom = to - COUNTDOWN_STEPS * MINUTE
    const stepMinutes = Math.ceil((exactFrom - from) / MINUTE / COUNTDOWN_STEPS)
    for (let minute = from + MINUTE; minute < to && falling.length > 0;) {
      const times = minute < exactFrom ? Math.min(stepMinutes, (exactFrom - minute) / MINUTE) : 1
      const then = falling.map((gauge) => ({ ...gauge, value: gauge.value + at - minute - MINUTE }))
      holdAll(history, then, minute, times)
      minute += times * MINUTE
    }
  }

  return {
    collect: async (history) => {
      const [gauges, occurred] = await Promise.all([metricSources.gauges(), metricSources.occurred()])
      const [at, ahead] = [secondsOf(now()), aheadSeconds()]
      const [lastMinute, minute] = [roundDown(last.at, MINUTE), roundDown(at, MINUTE)]
      count(history, occurred)
      const isJump = minute > lastMinute && ahead > last.ahead
      const lasting = gauges.filter(({ kind }) => !isJump || kind !== 'once')
      if (isJump) {
        record(
          history,
          gauges.filter(({ kind }) => kind !== 'countdown'),
          lastMinute,
        )
        fill(history, lasting, lastMinute, at)
      }
      if (minute !== lastMinute) ofMinute = new Map()
      record(history, lasting, minute)
      last = { at, ahead }
      return at
    },
    finish: async (history) => {
      const occurred = await metricSources.occurred()
      if (occurred.length > 0) count(await history(), occurred)
    },
  }
}
