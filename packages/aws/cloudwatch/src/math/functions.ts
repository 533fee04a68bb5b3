import { fault } from './parse.ts'

/** The operators and functions of "Metric math syntax and functions" (Amazon CloudWatch User Guide). Times are seconds. */

/** Values by the start of their period, the oldest first. */
export type TimeSeries = Readonly<{
  label: string
  period: number
  points: ReadonlyMap<number, number>
  /** The units in which a metric has data. */
  units?: ReadonlyArray<string> | undefined
}>

/** A string is a keyword argument such as `REPEAT`. */
export type Value = number | string | TimeSeries | ReadonlyArray<TimeSeries>

export type Scope = Readonly<{
  /** The start of every period in the range. */
  moments: (period: number) => ReadonlyArray<number>
  /** The period of a series that is not derived from another series. */
  period: number
  /** The request's metrics whose ids contain `text`. */
  metrics: (text: string) => ReadonlyArray<TimeSeries>
  /** Counts processed data points, and throws when the request exceeds its limit. */
  spend: (points: number) => void
}>

export const isList = (value: Value | undefined): value is ReadonlyArray<TimeSeries> => Array.isArray(value)
export const isSeries = (value: Value | undefined): value is TimeSeries => typeof value === 'object' && !isList(value)

const wrong = (expected: string): never => fault(`${expected} is expected as an argument`)
const seriesIn = (value: Value | undefined): TimeSeries => (isSeries(value) ? value : wrong('a time series'))
const listIn = (value: Value | undefined): ReadonlyArray<TimeSeries> =>
  isList(value) ? value : wrong('an array of time series')
const singleIn = (value: Value | undefined): number | TimeSeries =>
  typeof value === 'number' || isSeries(value) ? value : wrong('a number or a time series')

type ValueAt = (at: number, place: number) => number | undefined

/** Drops values that are not finite, such as the result of a division by zero. */
const made = ({ spend }: Scope, like: Omit<TimeSeries, 'points'>, moments: ReadonlyArray<number>, valueAt: ValueAt) => {
  spend(moments.length + 1)
  const points = new Map<number, number>()
  for (const [place, at] of moments.entries()) {
    const value = valueAt(at, place)
    if (value !== undefined && Number.isFinite(value)) points.set(at, value)
  }
  return { label: like.label, period: like.period, points }
}

const momentsOf = (...all: ReadonlyArray<number | TimeSeries>): ReadonlyArray<number> =>
  [...new Set(all.flatMap((each) => (typeof each === 'number' ? [] : [...each.points.keys()])))].sort((a, b) => a - b)

const valueOf = (of: number | TimeSeries, at: number): number | undefined =>
  typeof of === 'number' ? of : of.points.get(at)

const and = (a: number, b: number): number => Number(a !== 0 && b !== 0)
const or = (a: number, b: number): number => Number(a !== 0 || b !== 0)

const OPERATORS: Readonly<Record<string, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '^': (a, b) => a ** b,
  '==': (a, b) => Number(a === b),
  '!=': (a, b) => Number(a !== b),
  '<=': (a, b) => Number(a <= b),
  '>=': (a, b) => Number(a >= b),
  '<': (a, b) => Number(a < b),
  '>': (a, b) => Number(a > b),
  AND: and,
  '&&': and,
  OR: or,
  '||': or,
}

/** Where only one of two series has a value, the other one counts as 0. */
export const operate = (scope: Scope, name: string, left: Value, right: Value): Value => {
  const apply = OPERATORS[name] ?? fault(`${name} is not an operator`)
  const pair = (like: TimeSeries, a: number | TimeSeries, b: number | TimeSeries): TimeSeries =>
    made(scope, like, momentsOf(a, b), (at) => apply(valueOf(a, at) ?? 0, valueOf(b, at) ?? 0))
  if (isList(left)) return left.map((each) => pair(each, each, singleIn(right)))
  if (isList(right)) return right.map((each) => pair(each, singleIn(left), each))
  const [a, b] = [singleIn(left), singleIn(right)]
  if (typeof a !== 'number') return pair(a, a, b)
  return typeof b === 'number' ? apply(a, b) : pair(b, a, b)
}

type MathFunction = (scope: Scope, operands: ReadonlyArray<Value>) => Value

/** Lifts a function of one series so that it also accepts an array of series. */
const ofEach =
  (apply: (scope: Scope, series: TimeSeries, others: ReadonlyArray<Value>) => TimeSeries): MathFunction =>
  (scope, [first, ...others]) =>
    isList(first) ? first.map((each) => apply(scope, each, others)) : apply(scope, seriesIn(first), others)

const ofValue = (apply: (value: number) => number): MathFunction =>
  ofEach((scope, series) => made(scope, series, momentsOf(series), (at) => apply(valueOf(series, at) ?? 0)))

const ofChange = (apply: (change: number, seconds: number) => number): MathFunction =>
  ofEach((scope, series) => {
    const moments = momentsOf(series)
    return made(scope, series, moments, (at, place) => {
      const before = moments[place - 1]
      if (before === undefined) return undefined
      return apply((valueOf(series, at) ?? 0) - (valueOf(series, before) ?? 0), at - before)
    })
  })

/** An aggregate gives a number for one series, and a series for an array. `missing`: the value used where a series has no data point. */
const across =
  (reduce: (values: ReadonlyArray<number>) => number, missing?: number): MathFunction =>
  (scope, [first]) => {
    if (!isList(first)) {
      scope.spend(seriesIn(first).points.size)
      return reduce([...seriesIn(first).points.values()])
    }
    const moments = momentsOf(...first)
    scope.spend(moments.length * first.length)
    return made(scope, first[0] ?? { label: '', period: scope.period }, moments, (at) =>
      reduce(first.flatMap(({ points }) => points.get(at) ?? missing ?? [])),
    )
  }

const sum = (values: ReadonlyArray<number>): number => values.reduce((total, value) => total + value, 0)
const mean = (values: ReadonlyArray<number>): number => sum(values) / values.length

const fill = ofEach((scope, series, [filler]) => {
  const known = momentsOf(series)
  let next = 0
  const between = (at: number): number | undefined => {
    while ((known[next] ?? Infinity) < at) next += 1
    const [before = Number.NaN, after = Number.NaN] = [known[next - 1], known[next]]
    const [from, to = Number.NaN] = [valueOf(series, before), valueOf(series, after)]
    if (from === undefined || filler === 'REPEAT') return from
    return from + ((to - from) * (at - before)) / (after - before)
  }
  const given = filler === 'REPEAT' || filler === 'LINEAR' ? undefined : singleIn(filler)
  const fillerAt = (at: number): number | undefined => (given === undefined ? between(at) : valueOf(given, at))
  return made(scope, series, scope.moments(series.period), (at) => valueOf(series, at) ?? fillerAt(at))
})

const choose: MathFunction = (scope, [first, ifTrue, ifFalse]) => {
  const [condition, yes, no] = [
    singleIn(first),
    singleIn(ifTrue),
    ifFalse === undefined ? undefined : singleIn(ifFalse),
  ]
  if (typeof condition === 'number')
    return condition === 0 ? (no ?? { label: '', period: scope.period, points: new Map() }) : yes
  return made(scope, condition, momentsOf(condition), (at) => {
    if (valueOf(condition, at) !== 0) return valueOf(yes, at) ?? 0
    return no === undefined ? undefined : valueOf(no, at)
  })
}

export const FUNCTIONS: ReadonlyMap<string, MathFunction> = new Map<string, MathFunction>([
  ['ABS', ofValue(Math.abs)],
  ['AVG', across(mean, 0)],
  ['CEIL', ofValue(Math.ceil)],
  ['DATAPOINT_COUNT', across(({ length }) => length)],
  ['DIFF', ofChange((change) => change)],
  ['DIFF_TIME', ofChange((_, seconds) => seconds)],
  ['FILL', fill],
  ['FLOOR', ofValue(Math.floor)],
  ['IF', choose],
  ['LOG', ofValue(Math.log)],
  ['LOG10', ofValue(Math.log10)],
  ['MAX', across((values) => values.reduce((most, value) => Math.max(most, value), -Infinity))],
  ['METRIC_COUNT', (_, [first]) => listIn(first).length],
  ['METRICS', ({ metrics }, [text = '']) => metrics(typeof text === 'string' ? text : wrong('a text in quotes'))],
  ['MIN', across((values) => values.reduce((least, value) => Math.min(least, value), Infinity))],
  ['PERIOD', (_, [first]) => seriesIn(first).period],
  ['RATE', ofChange((change, seconds) => change / seconds)],
  ['REMOVE_EMPTY', (_, [first]) => listIn(first).filter(({ points }) => points.size > 0)],
  [
    'RUNNING_SUM',
    ofEach((scope, series) => {
      let total = 0
      return made(scope, series, momentsOf(series), (at) => (total += valueOf(series, at) ?? 0))
    }),
  ],
  ['STDDEV', across((values) => Math.sqrt(Math.max(mean(values.map((value) => value ** 2)) - mean(values) ** 2, 0)))],
  ['SUM', across(sum)],
  [
    'TIME_SERIES',
    (scope, [first]) => {
      const value = typeof first === 'number' ? first : wrong('a number')
      return made(scope, { label: '', period: scope.period }, scope.moments(scope.period), () => value)
    },
  ],
])
