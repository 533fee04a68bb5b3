import * as E from 'fp-ts/lib/Either.js'
import { isoTime } from '@hsmlab/base'
import { runQueries, samplesFor } from '../math/queries.ts'
import type { History } from '../metrics/history.ts'
import { percentileIn } from '../metrics/statistics.ts'
import type { AlarmSettings, AlarmState } from './events.ts'
import { reasonDataOf } from './reason-data.ts'
import { COMPARISONS, periodOf, queriesOf, watchedOf } from './rule.ts'
import type { Alarm } from './state.ts'

/** AWS's examples read two periods more than are evaluated. It does not publish the rule. */
export const EXTRA_PERIODS = 2

type Rule = Pick<AlarmSettings, 'EvaluationPeriods' | 'DatapointsToAlarm' | 'TreatMissingData'>

/**
 * "How alarm state is evaluated when data is missing" (Amazon CloudWatch User Guide). `breaches` has an entry for each period of the
 * evaluation range, oldest first, with `undefined` for missing data. Returns `undefined` if the alarm keeps its state.
 */
export const stateFor = (rule: Rule, breaches: ReadonlyArray<boolean | undefined>): AlarmState | undefined => {
  const { EvaluationPeriods: periods, DatapointsToAlarm: needed = periods, TreatMissingData = 'missing' } = rule
  const real = breaches.filter((breach) => breach !== undefined).slice(-periods)
  const breaching = real.filter(Boolean).length
  if (breaching >= needed) return 'ALARM'
  if (TreatMissingData === 'breaching') return breaching + periods - real.length >= needed ? 'ALARM' : 'OK'
  if (TreatMissingData === 'notBreaching' || breaching < real.length) return 'OK'
  if (TreatMissingData === 'ignore') return undefined
  // All data points breach, but there are too few. The alarm fires once the oldest breach is at least `needed` periods old.
  return breaching > 0 && breaches.length - breaches.indexOf(true) >= needed ? 'ALARM' : 'INSUFFICIENT_DATA'
}

/** "Percentile-based CloudWatch alarms and low data samples". */
const hasTooFewSamples = (history: History, alarm: Alarm, to: number): boolean => {
  const { settings } = alarm
  const stat = watchedOf(settings)?.MetricStat
  const share = percentileIn(stat?.Stat ?? '')
  if (stat === undefined || share === undefined || settings.EvaluateLowSampleCountPercentile !== 'ignore') return false
  const Period = stat.Period * settings.EvaluationPeriods
  const [samples] = samplesFor(history, alarm, { ...stat, Period }, { from: to - Period, to }).samples.values()
  return samples !== undefined && samples.count < Math.round(10 / Math.min(share, 1 - share))
}

export type Verdict = Readonly<{ state: AlarmState; reason: string; reasonData: string }>

const POINTS_NAMED_MAX = 5

const reasonFor = (
  settings: AlarmSettings,
  state: AlarmState,
  points: ReadonlyArray<readonly [number, number]>,
): string => {
  const { EvaluationPeriods: periods, ComparisonOperator, Threshold, TreatMissingData } = settings
  if (state === 'INSUFFICIENT_DATA')
    return `Insufficient Data: ${periods - points.length} of ${periods} datapoints were unknown.`
  const { phrase, holds } = COMPARISONS[ComparisonOperator]
  const named = points
    .slice(-POINTS_NAMED_MAX)
    .map(([at, value]) => `${value} (${isoTime(at * 1e6).replace('.000', '')})`)
  const breaching = points.filter(([, value]) => holds(value, Threshold)).length
  const isFilled = points.length < periods && (TreatMissingData === 'breaching' || TreatMissingData === 'notBreaching')
  return [
    'Threshold Crossed:',
    points.length === 0
      ? 'no datapoints were received.'
      : `${breaching} of the last ${points.length} datapoints [${named.join(', ')}] were ${phrase} the threshold (${Threshold}).`,
    ...(isFilled ? [`${periods - points.length} missing datapoints were treated as ${TreatMissingData}.`] : []),
  ].join(' ')
}

/** Evaluates an alarm on the periods that end at `to`, in seconds. Returns `undefined` if the alarm stays in the state `current`. */
export const evaluateAlarm = (history: History, alarm: Alarm, current: AlarmState, to: number): Verdict | undefined => {
  const { settings, account, region } = alarm
  const { EvaluationPeriods, ComparisonOperator, Threshold: threshold } = settings
  const [period, length] = [periodOf(settings), EvaluationPeriods + EXTRA_PERIODS]
  const from = to - length * period
  const results = runQueries(history, { account, region }, queriesOf(settings), { from, to })
  // A query that cannot be computed counts as missing data.
  const points = (E.isLeft(results) ? undefined : results.right[0]?.points) ?? new Map<number, number>()
  const breaches = Array.from({ length }, (_, place) => {
    const value = points.get(from + place * period)
    return value === undefined ? undefined : COMPARISONS[ComparisonOperator].holds(value, threshold)
  })
  const state = stateFor(settings, breaches)
  if (state === undefined || state === current || hasTooFewSamples(history, alarm, to)) return undefined
  const evaluated = [...points].slice(-EvaluationPeriods)
  return {
    state,
    reason: reasonFor(settings, state, evaluated),
    reasonData: reasonDataOf(history, alarm, evaluated, to),
  }
}
