import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/base'
import type { CloudWatch } from '../cloudwatch.ts'
import { seriesFor } from '../math/queries.ts'
import type { History, Point } from '../metrics/history.ts'
import { AHEAD_SECONDS_MAX, MINUTE, roundDown, secondsOf } from '../metrics/metric.ts'
import type { AlarmEvent } from './events.ts'
import { EXTRA_PERIODS, evaluateAlarm } from './evaluate-alarm.ts'
import { periodOf, queriesOf } from './rule.ts'
import type { Alarm } from './state.ts'

/** The evaluation interval of alarms whose period is shorter than a minute. */
const FAST_SECONDS = 10
/** The number of periods and points that one alarm may read after a time jump. Beyond it, the alarm skips ticks evenly. */
const CATCH_UP_WORK_MAX = 3_000_000
/** The fixed cost of an evaluation, in the same unit. */
const EVALUATION_WORK = 50
/** The number of evaluations of a countdown in a time jump. Bisection finds the changes between them. */
const COUNTDOWN_EVALUATIONS = 60

const tickOf = (settings: Alarm['settings']): number => (periodOf(settings) < MINUTE ? FAST_SECONDS : MINUTE)

/** The length of the evaluation range, in seconds. */
export const rangeOf = (settings: Alarm['settings']): number =>
  (settings.EvaluationPeriods + EXTRA_PERIODS) * periodOf(settings)

/** At most `count` ticks, evenly spaced, from `from` up to `to`, which is not included. */
const ticksBetween = (from: number, to: number, tick: number, count: number): ReadonlyArray<number> => {
  const step = Math.max(Math.ceil((to - from) / tick / count), 1) * tick
  return Array.from({ length: Math.ceil((to - from) / step) }, (_, place) => from + place * step)
}

/**
 * The times at which an alarm is evaluated after `since` and until `now`, in seconds. Its state can change only while the start or the end
 * of a stored point is in the evaluation range, so the rest of a time jump is skipped.
 */
const momentsFor = (
  history: History,
  alarm: Alarm,
  since: number,
  now: number,
  workMax: number,
): ReadonlyArray<number> => {
  const { settings, putAt, stateAt } = alarm
  const [tick, range] = [tickOf(settings), rangeOf(settings)]
  const first = roundDown(Math.max(since, secondsOf(putAt), secondsOf(stateAt)), tick) + tick
  const last = roundDown(now, tick)
  if (first >= last) return first === last ? [last] : []
  const all = queriesOf(settings)
    .flatMap(({ MetricStat }) => (MetricStat ? seriesFor(history, alarm, MetricStat) : []))
    .map(({ points }) =>
      points.getRange(points.nextLowerKey(first - range) ?? first - range, last).map(([, point]) => point),
    )
  // No other gauge changes during a jump.
  const isCountdown = (points: ReadonlyArray<Point>): boolean =>
    points.some(({ at, step }) => step === MINUTE && at > first + MINUTE)
  const edges = all
    .flatMap((points) => (isCountdown(points) ? [] : points))
    .flatMap(({ at, step, times }) => [at, at + step * times])
  const horizon = Math.min(last, first + AHEAD_SECONDS_MAX)
  // A period below a minute sees a gauge come and go in every minute. That is replayed only for short jumps.
  const start = tick < MINUTE && horizon === last ? last : first - range
  const newest = edges.reduce((latest, edge) => (edge <= horizon ? Math.max(latest, edge) : latest), start)
  const end = Math.min(last, roundDown(newest + range, tick) + tick)
  const evaluations = workMax / (EVALUATION_WORK + range / periodOf(settings) + all.flat().length)
  return [
    ...ticksBetween(first, end, tick, evaluations),
    ...ticksBetween(end, last, tick, all.some(isCountdown) ? COUNTDOWN_EVALUATIONS : 1),
    last,
  ]
}

type Change = Readonly<{
  at: number
  event: Extract<AlarmEvent, Readonly<{ type: 'AlarmStateChanged' }>>
  sentence: string
}>

/** Bisects for the first tick after `after` at which `holds` is true. It must be true at `until`. */
const firstTick = (after: number, until: number, tick: number, holds: (at: number) => boolean): number => {
  if (until - after <= tick) return until
  const middle = roundDown((after + until) / 2, tick)
  return holds(middle) ? firstTick(after, middle, tick, holds) : firstTick(middle, until, tick, holds)
}

/** The state changes of an alarm after `since` and until `now`, in seconds. */
export const changesOf = function* (
  history: History,
  alarm: Alarm,
  since: number,
  now: number,
  workMax = CATCH_UP_WORK_MAX,
): Iterable<Change> {
  const { arn, settings } = alarm
  const [moments, tick] = [momentsFor(history, alarm, since, now, workMax), tickOf(settings)]
  let { state } = alarm
  const isChanged = (at: number): boolean => evaluateAlarm(history, alarm, state, at) !== undefined
  let at = (moments[0] ?? 0) - tick
  for (const moment of moments) {
    while (at < moment && isChanged(moment)) {
      at = firstTick(at, moment, tick, isChanged)
      const verdict = evaluateAlarm(history, alarm, state, at)
      invariant(verdict !== undefined, 'the search ends at a change')
      const sentence = `The alarm ${settings.AlarmName} went from ${state} to ${verdict.state}.`
      yield { at, event: { type: 'AlarmStateChanged', arn, ...verdict }, sentence }
      ;({ state } = verdict)
    }
    at = moment
  }
}

/** Runs all alarm evaluations that are due after `since` and until `now`, in seconds. Returns a message for each state change. */
export const evaluateAlarms = async (
  log: CloudWatch['log'],
  history: History,
  since: number,
  now: number,
): Promise<ReadonlyArray<string>> => {
  const changes = log
    .state()
    .alarms.valuesArray()
    .flatMap((alarm) => [...changesOf(history, alarm, since, now)])
    .sort((one, other) => one.at - other.at)
  // All changes are submitted before any is awaited, so no API call can change an alarm in between.
  const messages = changes.map(async ({ at, event, sentence }) => {
    const written = await log.submit(() => E.right({ events: [event], reply: sentence, at: at * 1e6 }))
    // After a failed write the alarm keeps its state, and the next evaluation starts from that state.
    return E.isRight(written) ? [sentence] : []
  })
  return (await Promise.all(messages)).flat()
}
