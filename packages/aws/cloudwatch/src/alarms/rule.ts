import { MINUTE } from '../metrics/metric.ts'
import type { MetricDataQuery, MetricStat } from '../model.ts'
import type { AlarmSettings } from './events.ts'

/** An alarm on a single metric is treated as an alarm with one query. */
export const queriesOf = (settings: AlarmSettings): ReadonlyArray<MetricDataQuery> => {
  const { Metrics, Namespace, MetricName, Dimensions, Period = MINUTE, Unit, Statistic, ExtendedStatistic } = settings
  const Stat = Statistic ?? ExtendedStatistic ?? ''
  return Metrics ?? [{ Id: 'm', MetricStat: { Metric: { Namespace, MetricName, Dimensions }, Period, Stat, Unit } }]
}

export const metricsOf = (settings: AlarmSettings): ReadonlyArray<MetricStat['Metric']> =>
  queriesOf(settings).flatMap(({ MetricStat }) => MetricStat?.Metric ?? [])

/** The query whose result is compared with the threshold. */
export const watchedOf = (settings: AlarmSettings): MetricDataQuery | undefined =>
  queriesOf(settings).find(({ ReturnData = true }) => ReturnData)

/** In seconds. */
export const periodOf = (settings: AlarmSettings): number =>
  queriesOf(settings).find(({ MetricStat }) => MetricStat)?.MetricStat?.Period ?? watchedOf(settings)?.Period ?? MINUTE

type Comparison = Readonly<{ sign: string; phrase: string; holds: (value: number, threshold: number) => boolean }>

export const COMPARISONS: Readonly<Record<AlarmSettings['ComparisonOperator'], Comparison>> = {
  GreaterThanOrEqualToThreshold: { sign: '>=', phrase: 'greater than or equal to', holds: (a, b) => a >= b },
  GreaterThanThreshold: { sign: '>', phrase: 'greater than', holds: (a, b) => a > b },
  LessThanThreshold: { sign: '<', phrase: 'less than', holds: (a, b) => a < b },
  LessThanOrEqualToThreshold: { sign: '<=', phrase: 'less than or equal to', holds: (a, b) => a <= b },
}

/** `Maximum of HsmUnhealthy >= 1 in 1 of 1 periods of 60 s`. */
export const ruleText = (settings: AlarmSettings): string => {
  const { ComparisonOperator, Threshold, EvaluationPeriods, DatapointsToAlarm = EvaluationPeriods } = settings
  const { MetricStat, Expression } = watchedOf(settings) ?? {}
  const watched = MetricStat === undefined ? Expression : `${MetricStat.Stat} of ${MetricStat.Metric.MetricName}`
  return `${watched} ${COMPARISONS[ComparisonOperator].sign} ${Threshold} in ${DatapointsToAlarm} of ${EvaluationPeriods} periods of ${periodOf(settings)} s`
}
