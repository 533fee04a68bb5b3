import * as E from 'fp-ts/lib/Either.js'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import { matchesUnit } from '../metrics/aws-metrics.ts'
import { type History, type Range, samplesIn, type Series } from '../metrics/history.ts'
import { MINUTE } from '../metrics/metric.ts'
import { type Samples, statisticNamed, STATISTICS_TEXT } from '../metrics/statistics.ts'
import type { MetricDataQuery, MetricStat } from '../model.ts'
import { FUNCTIONS, isList, isSeries, operate, type Scope, type TimeSeries, type Value } from './functions.ts'
import { type Expression, fault, MathFault, parse } from './parse.ts'

/** `isOfArray`: the query's expression gives an array, and this is one of its series. */
export type QueryResult = TimeSeries & Readonly<{ id: string; isOfArray: boolean }>

type Span = Omit<Range, 'period'>

/** Data points that one request may read and compute. */
const WORK_MAX = 3_000_000
/** The maximum nesting depth of operands, including the expressions that they refer to. */
const DEPTH_MAX = 1200

export const periodFault = (period: number): string | undefined =>
  period % MINUTE === 0 || [1, 5, 10, 20, 30].includes(period)
    ? undefined
    : 'The parameter Period must be 1, 5, 10, 20, 30 or a multiple of 60.'

export const seriesFor = (
  history: History,
  scope: AccountRegion,
  { Metric, Unit }: MetricStat,
): ReadonlyArray<Series> => {
  const { Namespace: namespace = '', MetricName: name = '', Dimensions: dimensions = [] } = Metric
  return history.seriesOf({ ...scope, namespace, name, dimensions }).filter(({ id }) => matchesUnit(id, Unit))
}

/** The samples of a query's metric in each period. If several `units` match, AWS uses the first in alphabetical order. */
export const samplesFor = (
  history: History,
  scope: AccountRegion,
  stat: MetricStat,
  span: Span,
): Readonly<{ samples: ReadonlyMap<number, Samples>; units: ReadonlyArray<string> }> => {
  const found = seriesFor(history, scope, stat)
    .map((series) => ({ unit: series.id.unit, samples: samplesIn([series], { ...span, period: stat.Period }) }))
    .filter(({ samples }) => samples.size > 0)
    .toSorted((a, b) => (a.unit < b.unit ? -1 : 1))
  return { samples: found[0]?.samples ?? new Map(), units: found.map(({ unit }) => unit) }
}

/** A default label is the metric's name, followed by the statistic and the period if the queries differ in those. */
const labeller = (queries: ReadonlyArray<MetricDataQuery>): ((stat: MetricStat) => string) => {
  const stats = queries.flatMap(({ MetricStat }) => MetricStat ?? [])
  const differing = (['Stat', 'Period'] as const).filter((name) => new Set(stats.map((stat) => stat[name])).size > 1)
  return (stat) => [stat.Metric.MetricName, ...differing.map((name) => stat[name])].join(' ')
}

const queryFault = ({ Id, MetricStat, Expression, Period }: MetricDataQuery): string | undefined => {
  if (!/^[a-z]\w*$/.test(Id)) return 'An Id begins with a lowercase letter, and has only letters, digits and _.'
  if ((MetricStat === undefined) === (Expression === undefined)) return 'It needs either MetricStat or Expression.'
  if (/^\s*SELECT\s/i.test(Expression ?? '')) return 'hsmlab does not have Metrics Insights. Use metric math.'
  if (MetricStat === undefined) return periodFault(Period ?? MINUTE)
  const { Metric, Stat } = MetricStat
  if (Metric.Namespace === undefined || Metric.MetricName === undefined) return 'It needs Namespace and MetricName.'
  return statisticNamed(Stat) === undefined
    ? `hsmlab has the statistics ${STATISTICS_TEXT}.`
    : periodFault(MetricStat.Period)
}

const evaluateAll = (history: History, owner: AccountRegion, queries: ReadonlyArray<MetricDataQuery>, span: Span) => {
  const byId = new Map(queries.map((query) => [query.Id, query]))
  const values = new Map<string, Value | undefined>()
  const labelOf = labeller(queries)
  let [work, depth] = [0, 0]
  const spend = (points: number): void => {
    work += points
    if (work > WORK_MAX)
      fault(`it needs more than ${WORK_MAX} data points. Increase the Period, or shorten the time range`)
  }
  const scopeOf = (period: number): Scope => ({
    period,
    spend,
    moments: (step) => {
      const length = Math.ceil((span.to - span.from) / step)
      spend(length)
      return Array.from({ length }, (_, place) => span.from + place * step)
    },
    metrics: (text) => {
      spend(queries.length)
      return queries.flatMap((query) =>
        query.MetricStat && query.Id.includes(text) ? [valueOf(query)].filter(isSeries) : [],
      )
    },
  })
  const read = (query: MetricDataQuery, stat: MetricStat): TimeSeries => {
    const statistic = statisticNamed(stat.Stat)
    const points = new Map<number, number>()
    // hsmlab has no cross-account sharing of metrics.
    const isOwn = (query.AccountId ?? owner.account) === owner.account
    const found = isOwn ? samplesFor(history, owner, stat, span) : undefined
    for (const [at, samples] of found?.samples ?? []) {
      const value = statistic?.(samples)
      if (value !== undefined) points.set(at, value)
    }
    spend(points.size)
    return { label: query.Label ?? labelOf(stat), period: stat.Period, points, units: found?.units }
  }
  const evaluate = (scope: Scope, expression: Expression): Value => {
    const inner = (operand: Expression): Value => {
      if (++depth > DEPTH_MAX) fault('it is nested too deeply')
      const value = evaluate(scope, operand)
      depth -= 1
      return value
    }
    switch (expression.kind) {
      case 'number':
        return Number.isNaN(expression.value) ? fault('a number cannot be read') : expression.value
      case 'text':
        return expression.text
      case 'name': {
        const { text } = expression
        if (text === 'REPEAT' || text === 'LINEAR') return text
        return valueOf(byId.get(text) ?? fault(`there is no query with the Id ${text}`))
      }
      case 'list':
        return expression.items
          .map(inner)
          .flatMap((item) => (isList(item) || isSeries(item) ? item : fault('an array holds time series only')))
      case 'operator':
        return operate(scope, expression.name, inner(expression.left), inner(expression.right))
      case 'call': {
        const lacking = `hsmlab does not have the function ${expression.name}. It has ${[...FUNCTIONS.keys()].join(', ')}`
        return (FUNCTIONS.get(expression.name) ?? fault(lacking))(scope, expression.operands.map(inner))
      }
    }
  }
  const usualPeriod = queries.find(({ MetricStat }) => MetricStat)?.MetricStat?.Period ?? MINUTE
  const valueOf = (query: MetricDataQuery): Value => {
    const { Id, MetricStat, Expression = '', Period = usualPeriod } = query
    if (values.has(Id)) return values.get(Id) ?? fault(`${Id} refers to itself`)
    values.set(Id, undefined)
    const value = MetricStat === undefined ? evaluate(scopeOf(Period), parse(Expression)) : read(query, MetricStat)
    values.set(Id, value)
    return value
  }
  return valueOf
}

/** The results of the queries that return data, for a time span in seconds. Fails with a message if a query is invalid. */
export const runQueries = (
  history: History,
  owner: AccountRegion,
  queries: ReadonlyArray<MetricDataQuery>,
  span: Span,
): E.Either<string, ReadonlyArray<QueryResult>> => {
  if (new Set(queries.map(({ Id }) => Id)).size < queries.length) return E.left('The Ids of the queries must differ.')
  for (const query of queries) {
    const wrong = queryFault(query)
    if (wrong !== undefined) return E.left(`Error in query '${query.Id}': ${wrong}`)
  }
  const valueOf = evaluateAll(history, owner, queries, span)
  const results: QueryResult[] = []
  for (const query of queries) {
    const { Id: id, Label, MetricStat, ReturnData = true } = query
    try {
      const value = valueOf(query)
      if (!ReturnData) continue
      if (isList(value)) {
        for (const each of value)
          results.push({ ...each, id, label: `${Label ?? id} ${each.label}`.trim(), isOfArray: true })
      } else if (isSeries(value))
        results.push({ ...value, id, label: Label ?? (MetricStat ? value.label : id), isOfArray: false })
      else fault('its result must be a time series, or an array of them')
    } catch (cause) {
      if (!(cause instanceof MathFault)) throw cause
      return E.left(`Error in expression '${id}': ${cause.message}.`)
    }
  }
  return E.right(results)
}
