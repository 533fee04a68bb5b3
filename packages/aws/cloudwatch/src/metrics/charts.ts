import * as E from 'fp-ts/lib/Either.js'
import { type History, samplesIn } from './history.ts'
import { prefixOf } from './metric.ts'
import { samplesOf, statisticNamed, STATISTICS_TEXT } from './statistics.ts'

/** The values of the console's charts, which are stored in a separate history. All times are whole seconds. */

type Figure = Readonly<{ name: string; line: string; values: ReadonlyArray<readonly [number, number]> }>
type ChartRequest = Readonly<{
  queries: ReadonlyArray<Readonly<{ name: string; statistic: string; lines?: ReadonlyArray<string> }>>
  spans: ReadonlyArray<Readonly<{ from: number; periods: number }>>
  periodSeconds: number
}>
type Line = Readonly<{ name: string; values: ReadonlyArray<number | null> }>
type Result = Readonly<{ lines: ReadonlyArray<Line>; omitted: number }>
type ChartError = Readonly<{ code: string; message: string }>

const QUERIES_MAX = 20
const PERIODS_MAX = 400
const LINES_MAX = 8
const DIGITS = 7

/** Stores one sample that covers `step` seconds from `at` on. */
export const holdFigures = (history: History, at: number, step: number, figures: ReadonlyArray<Figure>): void => {
  for (const { name, line, values } of figures) {
    if (values.length === 0) continue
    const id = { account: '', region: '', namespace: '', name, dimensions: [{ Name: 'line', Value: line }], unit: '' }
    history.hold(id, { at, step, times: 1, samples: samplesOf(values) })
  }
}

const refuse = (message: string): E.Either<ChartError, never> => E.left({ code: 'InvalidParams', message })
const highestOf = ({ values }: Line): number => Math.max(...values.map((value) => value ?? -Infinity))

/** For each query, the lines with the highest values, sorted by name. Fails if the request exceeds a limit. */
export const readCharts = (
  history: History,
  { queries, spans, periodSeconds: period }: ChartRequest,
): E.Either<ChartError, Readonly<{ results: ReadonlyArray<Result> }>> => {
  const count = spans.reduce((sum, { periods }) => sum + periods, 0)
  if (period < 1 || spans.some(({ periods }) => periods < 1))
    return refuse('periodSeconds and periods must be 1 or more.')
  if (count > PERIODS_MAX || queries.length > QUERIES_MAX)
    return refuse(`Ask for at most ${QUERIES_MAX} queries and ${PERIODS_MAX} periods.`)
  const results: Result[] = []
  for (const query of queries) {
    const statistic = statisticNamed(query.statistic)
    if (statistic === undefined) return refuse(`The statistics are ${STATISTICS_TEXT}.`)
    const all = [...history.seriesIn(prefixOf('', '', '', query.name))].map((series): Line => {
      const values = spans.flatMap(({ from, periods }) => {
        const found = samplesIn([series], { from, to: from + periods * period, period })
        return Array.from({ length: periods }, (_, place) => {
          const samples = found.get(from + place * period)
          const value = samples && statistic(samples)
          return value === undefined ? null : Number(value.toPrecision(DIGITS))
        })
      })
      return { name: series.id.dimensions[0]?.Value ?? '', values }
    })
    const seen = all.filter((line) => highestOf(line) > -Infinity && query.lines?.includes(line.name) !== false)
    const highest = new Set(seen.toSorted((a, b) => highestOf(b) - highestOf(a)).slice(0, LINES_MAX))
    results.push({ lines: seen.filter((line) => highest.has(line)), omitted: seen.length - highest.size })
  }
  return E.right({ results })
}
