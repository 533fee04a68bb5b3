import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { runQueries } from '../math/queries.ts'
import { memoryHistory } from '../metrics/history.ts'
import { MINUTE } from '../metrics/metric.ts'
import { nameFault } from '../metrics/name-rules.ts'
import type { PutMetricAlarmInput } from '../model.ts'
import { AlarmSettings } from './events.ts'
import { COMPARISONS, periodOf, queriesOf } from './rule.ts'

/** The rules of PutMetricAlarm in the API reference. As on AWS, nothing checks that the metric exists. */

const METRICS_MAX = 10
const DAY = 86_400
const OF_ONE_METRIC = ['Namespace', 'MetricName', 'Period', 'Unit', 'Statistic', 'ExtendedStatistic'] as const

const membersFault = (input: PutMetricAlarmInput): string | undefined => {
  const { Metrics = [], Dimensions = [], Statistic, ExtendedStatistic, ComparisonOperator } = input
  const { TreatMissingData = 'missing', EvaluateLowSampleCountPercentile: lowCount = 'evaluate' } = input
  const isOnBand = ComparisonOperator !== undefined && !Object.hasOwn(COMPARISONS, ComparisonOperator)
  if (input.EvaluationCriteria !== undefined || input.ThresholdMetricId !== undefined || isOnBand)
    return 'hsmlab has neither anomaly detection nor PromQL. Compare a metric or a math expression with a Threshold.'
  const ofMetric = Metrics.length === 0 ? (['MetricName', 'Namespace', 'Period'] as const) : []
  const missing = [...ofMetric, 'EvaluationPeriods' as const, 'Threshold' as const, 'ComparisonOperator' as const].find(
    (name) => input[name] === undefined,
  )
  if (missing !== undefined) return `The parameter ${missing} is required.`
  if (Metrics.length === 0 && (Statistic === undefined) === (ExtendedStatistic === undefined))
    return 'Exactly one of Statistic and ExtendedStatistic must be specified.'
  const extra = Dimensions.length > 0 ? 'Dimensions' : OF_ONE_METRIC.find((name) => input[name] !== undefined)
  if (Metrics.length > 0 && extra !== undefined) return `The parameter ${extra} cannot be used together with Metrics.`
  if (!['missing', 'breaching', 'notBreaching', 'ignore'].includes(TreatMissingData))
    return 'TreatMissingData must be breaching, notBreaching, ignore or missing.'
  if (lowCount !== 'evaluate' && lowCount !== 'ignore')
    return 'EvaluateLowSampleCountPercentile must be evaluate or ignore.'
  return /\p{Cc}/u.test(input.AlarmName) ? 'AlarmName must not contain control characters.' : undefined
}

const ruleFault = (settings: AlarmSettings): string | undefined => {
  const { EvaluationPeriods, DatapointsToAlarm = 1, OKActions, AlarmActions, InsufficientDataActions } = settings
  const [queries, period] = [queriesOf(settings), periodOf(settings)]
  const [wrongName] = queries.flatMap(({ MetricStat }) => nameFault(MetricStat?.Metric ?? {}) ?? [])
  if (wrongName !== undefined) return wrongName
  const periods = queries.flatMap(({ MetricStat }) => MetricStat?.Period ?? [])
  if (period % MINUTE !== 0 && ![10, 20, 30].includes(period)) return 'Period must be 10, 20, 30 or a multiple of 60.'
  if (periods.length > METRICS_MAX || queries.length - periods.length > METRICS_MAX)
    return `An alarm has at most ${METRICS_MAX} metrics and ${METRICS_MAX} expressions.`
  if (periods.some((each) => each !== period)) return 'All metrics of an alarm must have the same Period.'
  const longest = period < 3600 ? DAY : 7 * DAY
  if (period * EvaluationPeriods > longest) return `EvaluationPeriods times this Period must be at most ${longest}.`
  if (DatapointsToAlarm > EvaluationPeriods) return 'DatapointsToAlarm must be less than or equal to EvaluationPeriods.'
  if ([...OKActions, ...AlarmActions, ...InsufficientDataActions].some((action) => !action.startsWith('arn:')))
    return 'Each action must be an ARN.'
  if (queries.filter(({ ReturnData = true }) => ReturnData).length !== 1)
    return 'Exactly one element of the metrics list should return data.'
  const tried = runQueries(memoryHistory(), { account: '', region: '' }, queries, { from: 0, to: period })
  if (E.isLeft(tried)) return tried.left
  return tried.right[0]?.isOfArray === false
    ? undefined
    : 'The expression of an alarm must give exactly one time series.'
}

/** The settings of a request with AWS's defaults, or `ValidationError`. */
export const checkSettings = (input: PutMetricAlarmInput): Outcome<AlarmSettings> => {
  const wrongMember = membersFault(input)
  if (wrongMember !== undefined) return refuse('ValidationError', wrongMember)
  const { Metrics = [], ...members } = input
  const decoded = AlarmSettings.decode({
    ActionsEnabled: true,
    OKActions: [],
    AlarmActions: [],
    InsufficientDataActions: [],
    ...members,
    ...(Metrics.length > 0 && { Metrics: Metrics.map((query) => ({ ReturnData: true, ...query })) }),
  })
  if (E.isLeft(decoded)) return refuse('ValidationError', 'A list of the alarm has an empty member.')
  const wrongRule = ruleFault(decoded.right)
  return wrongRule === undefined ? decoded : refuse('ValidationError', wrongRule)
}
