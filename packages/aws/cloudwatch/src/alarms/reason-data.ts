import { isoTime } from '@hsmlab/base'
import { samplesFor } from '../math/queries.ts'
import type { History } from '../metrics/history.ts'
import { periodOf, watchedOf } from './rule.ts'
import type { Alarm } from './state.ts'

/** The model allows 4,000 characters for StateReasonData, and a data point takes up to 125. */
const POINTS_MAX = 30

/** A time in the JSON documents of an alarm: `2026-01-17T17:02:00.000+0000`. */
export const dateText = (micros: number): string => isoTime(micros).replace('Z', '+0000')

/**
 * The StateReasonData of an evaluation at `to`, in seconds. `points` are the evaluated periods and their values, oldest first. AWS lists
 * `evaluatedDatapoints` newest first, and gives only the times of the periods if all data is missing.
 */
export const reasonDataOf = (
  history: History,
  alarm: Alarm,
  points: ReadonlyArray<readonly [at: number, value: number]>,
  to: number,
): string => {
  const { settings } = alarm
  const [period, stat, recent] = [periodOf(settings), watchedOf(settings)?.MetricStat, points.slice(-POINTS_MAX)]
  const from = recent[0]?.[0]
  const samples = stat && from !== undefined ? samplesFor(history, alarm, stat, { from, to }).samples : undefined
  const missing = Array.from({ length: Math.min(settings.EvaluationPeriods, POINTS_MAX) }, (_, place) => ({
    timestamp: dateText((to - (place + 1) * period) * 1e6),
  }))
  const evaluated = recent
    .toReversed()
    .map(([at, value]) => ({ timestamp: dateText(at * 1e6), sampleCount: samples?.get(at)?.count, value }))
  return JSON.stringify({
    version: '1.0',
    queryDate: dateText(to * 1e6),
    startDate: from === undefined ? undefined : dateText(from * 1e6),
    unit: settings.Unit,
    statistic: settings.Statistic ?? settings.ExtendedStatistic,
    period,
    recentDatapoints: recent.map(([, value]) => value),
    threshold: settings.Threshold,
    evaluatedDatapoints: recent.length === 0 ? missing : evaluated,
  })
}
