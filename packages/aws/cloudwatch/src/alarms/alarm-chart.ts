import * as E from 'fp-ts/lib/Either.js'
import { runQueries } from '../math/queries.ts'
import type { History } from '../metrics/history.ts'
import { MINUTE, roundDown } from '../metrics/metric.ts'
import { periodOf, queriesOf } from './rule.ts'
import type { Alarm } from './state.ts'

const PERIODS = { least: 30, most: 400 } as const

/** The values that the alarm compares with its threshold, up to the period that contains `at`. Times are in seconds. */
export const alarmChart = (
  history: History,
  { settings, account, region }: Alarm,
  at: number,
): Readonly<{ from: number; periodSeconds: number; values: ReadonlyArray<number | null> }> => {
  const period = periodOf(settings)
  const length = Math.min(PERIODS.most, Math.max(PERIODS.least, 2 * settings.EvaluationPeriods))
  const tick = Math.min(period, MINUTE)
  const to = roundDown(at, tick) + tick
  const from = to - length * period
  const results = runQueries(history, { account, region }, queriesOf(settings), { from, to })
  // As in the evaluation, a query that cannot be computed has no data.
  const points = E.isLeft(results) ? undefined : results.right[0]?.points
  return {
    from,
    periodSeconds: period,
    values: Array.from({ length }, (_, i) => points?.get(from + i * period) ?? null),
  }
}
