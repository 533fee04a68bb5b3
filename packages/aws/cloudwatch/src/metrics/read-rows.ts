import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse, type Table } from '@hsmlab/aws-front'
import { decodeToken, encodeToken, type Listing, pageOf } from '@hsmlab/aws-kit'
import { matchesUnit } from './aws-metrics.ts'
import type { CloudWatch } from '../cloudwatch.ts'
import { periodFault, type QueryResult, runQueries } from '../math/queries.ts'
import type { Datapoint, GetMetricDataInput, GetMetricDataOutput, Metric, Operations } from '../model.ts'
import { WRONG_TOKEN } from '../refusals.ts'
import { newestAtOf, samplesIn } from './history.ts'
import { keyOf, MINUTE, prefixOf, roundDown, secondsOf } from './metric.ts'
import { percentileIn, statisticNamed } from './statistics.ts'

/** The limits of these operations in the API reference. */
const LISTED_MAX = 500
const STATISTICS_POINTS_MAX = 1440
const QUERIES_MAX = 500
const DATA_POINTS_MAX = 100_800

const LISTED_SECONDS = 14 * 86_400
const RECENT_SECONDS = 3 * 3600

const BACKWARDS = 'The parameter StartTime must be less than the parameter EndTime.'

/** A start is rounded down to the minute, or to a shorter period. */
const rangeOf = (start: number, end: number, period: number): Readonly<{ from: number; to: number }> => ({
  from: roundDown(secondsOf(start), Math.min(period, MINUTE)),
  to: Math.ceil(end / 1e6),
})

/** The token counts the data points of earlier pages. */
const pageOfResults = (
  results: ReadonlyArray<QueryResult>,
  input: GetMetricDataInput,
): Outcome<GetMetricDataOutput> => {
  const { NextToken, ScanBy, MaxDatapoints = DATA_POINTS_MAX } = input
  const first = NextToken === undefined ? 0 : Number(/^data (\d{1,9})$/.exec(decodeToken(NextToken) ?? '')?.[1])
  if (Number.isNaN(first)) return WRONG_TOKEN
  const end = first + Math.min(Math.max(MaxDatapoints, 1), DATA_POINTS_MAX)
  let passed = 0
  const MetricDataResults = results.map(({ id: Id, label: Label, points, units = [] }) => {
    const ordered = ScanBy === 'TimestampAscending' ? [...points] : [...points].toReversed()
    const pagePoints = ordered.slice(Math.max(first - passed, 0), Math.max(end - passed, 0))
    passed += ordered.length
    const StatusCode = passed > end && ordered.length > 0 ? ('PartialData' as const) : ('Complete' as const)
    return {
      Id,
      Label,
      Timestamps: pagePoints.map(([at]) => at * 1e6),
      Values: pagePoints.map(([, value]) => value),
      StatusCode,
      ...(units.length > 1 && {
        Messages: [{ Code: 'MultipleUnits', Value: `Multiple units returned: '[${units.join(', ')}]'` }],
      }),
    }
  })
  return E.right({ MetricDataResults, Messages: [], NextToken: passed > end ? encodeToken(`data ${end}`) : undefined })
}

export const readRows = ({ history, now }: CloudWatch): Table<Operations> => ({
  ListMetrics: {
    run: async ({ Namespace, MetricName, Dimensions = [], RecentlyActive, NextToken }, { caller }) => {
      const { account, region } = caller.accountRegion
      const known = Namespace === undefined ? [] : [Namespace, ...(MetricName === undefined ? [] : [MetricName])]
      const prefix = prefixOf(account, region, ...known)
      const since = secondsOf(now()) - (RecentlyActive === undefined ? LISTED_SECONDS : RECENT_SECONDS)
      const { seriesIn } = await history()
      const listing: Listing<Metric> = function* (after) {
        let last = after
        for (const series of seriesIn(prefix, after)) {
          const { namespace, name, dimensions } = series.id
          const key = keyOf(series.id)
          const fits = Dimensions.every(({ Name, Value }) =>
            dimensions.some((has) => has.Name === Name && (Value === undefined || has.Value === Value)),
          )
          if (!fits || key === last || newestAtOf(series) < since || name !== (MetricName ?? name)) continue
          last = key
          yield [key, { Namespace: namespace, MetricName: name, Dimensions: dimensions }]
        }
      }
      const page = pageOf(listing, { list: 'metrics', token: NextToken, size: LISTED_MAX })
      return page === undefined ? WRONG_TOKEN : E.right({ Metrics: page.items, NextToken: page.nextToken })
    },
  },
  GetMetricStatistics: {
    run: async (input, { caller }) => {
      const { Namespace: namespace, MetricName: name, Dimensions: dimensions = [], Period: period, Unit } = input
      const { Statistics = [], ExtendedStatistics = [], StartTime, EndTime } = input
      if (Statistics.length + ExtendedStatistics.length === 0)
        return refuse('InvalidParameterCombination', 'Either Statistics or ExtendedStatistics must be specified.')
      if (ExtendedStatistics.some((each) => percentileIn(each) === undefined))
        return refuse('InvalidParameterValue', 'ExtendedStatistics must be percentiles from p0.0 to p100.')
      const fault = StartTime >= EndTime ? BACKWARDS : periodFault(period)
      if (fault !== undefined) return refuse('InvalidParameterValue', fault)
      const asked = Math.ceil((secondsOf(EndTime) - secondsOf(StartTime)) / period)
      if (asked > STATISTICS_POINTS_MAX) {
        const why = `You have requested up to ${asked} datapoints, which exceeds the limit of ${STATISTICS_POINTS_MAX}. Increase the Period, or shorten the time range.`
        return refuse('InvalidParameterCombination', why)
      }
      const all = (await history()).seriesOf({ ...caller.accountRegion, namespace, name, dimensions })
      const Datapoints = all
        .filter(({ id }) => matchesUnit(id, Unit))
        .flatMap((series) =>
          [...samplesIn([series], { ...rangeOf(StartTime, EndTime, period), period })].map(
            ([at, samples]): Datapoint => {
              const valuesOf = (names: ReadonlyArray<string>): Record<string, number> =>
                Object.fromEntries(
                  names.flatMap((each) => {
                    const value = statisticNamed(each)?.(samples)
                    return value === undefined ? [] : [[each, value]]
                  }),
                )
              const extended = ExtendedStatistics.length === 0 ? undefined : valuesOf(ExtendedStatistics)
              return {
                Timestamp: at * 1e6,
                ...valuesOf(Statistics),
                Unit: Unit ?? series.id.unit,
                ExtendedStatistics: extended,
              }
            },
          ),
        )
      return E.right({ Label: name, Datapoints })
    },
  },
  GetMetricData: {
    run: async (input, { caller }) => {
      const { MetricDataQueries: queries, StartTime, EndTime } = input
      if (queries.length === 0 || queries.length > QUERIES_MAX)
        return refuse('ValidationError', `MetricDataQueries must have 1 to ${QUERIES_MAX} members.`)
      if (StartTime >= EndTime) return refuse('ValidationError', BACKWARDS)
      const shortest = Math.min(...queries.map(({ MetricStat, Period = MINUTE }) => MetricStat?.Period ?? Period))
      const results = runQueries(await history(), caller.accountRegion, queries, rangeOf(StartTime, EndTime, shortest))
      return E.isLeft(results) ? refuse('ValidationError', results.left) : pageOfResults(results.right, input)
    },
  },
})
