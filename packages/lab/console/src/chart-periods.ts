import { FIGURE_SECONDS } from '@hsmlab/operator-api'

const PERIODS_MAX = 240
/** The shortest range of a chart. A shorter range would have too few samples. */
const SECONDS_MIN = 60

/**
 * `times` holds the start of each period in the machine's time, and `spans` the same periods in the Region's time. All values are seconds.
 */
export type Periods = Readonly<{
  times: ReadonlyArray<number>
  spans: ReadonlyArray<Readonly<{ from: number; periods: number }>>
  periodSeconds: number
}>

/** The periods of a chart between two machine times. Each jump of the Region's clock starts a new span. */
export const periodsBetween = (
  fromMicros: number,
  toMicros: number,
  atRegionTime: (micros: number) => number,
): Periods => {
  const to = toMicros / 1e6
  const from = Math.min(fromMicros / 1e6, to - SECONDS_MIN)
  const periodSeconds =
    FIGURE_SECONDS * 2 ** Math.max(0, Math.ceil(Math.log2((to - from) / PERIODS_MAX / FIGURE_SECONDS)))
  const first = Math.floor(from / periodSeconds)
  const times = Array.from(
    { length: Math.floor(to / periodSeconds) - first + 1 },
    (_, i) => (first + i) * periodSeconds,
  )
  const spans: Array<{ from: number; periods: number }> = []
  for (const time of times) {
    const at = Math.floor(atRegionTime(time * 1e6) / 1e6)
    const last = spans.at(-1)
    if (last !== undefined && last.from + last.periods * periodSeconds === at) last.periods += 1
    else spans.push({ from: at, periods: 1 })
  }
  return { times, spans, periodSeconds }
}
