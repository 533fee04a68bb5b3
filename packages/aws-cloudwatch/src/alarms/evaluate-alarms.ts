import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/event-sourcing'
import type { CloudWatch } from '../cloudwatch.ts'
import type { History } from '../metrics/history.ts'
import { MINUTE, roundDown, secondsOf } from '../metrics/metric.ts'
import type { AlarmEvent } from './events.ts'
import { EXTRA_PERIODS, evaluateAlarm } from './evaluate-alarm.ts'
import { periodOf } from './rule.ts'
import type { Alarm } from './state.ts'

/** The evaluation interval of alarms whose period is shorter than a minute. */
const FAST_SECONDS = 10
/** The maximum number of evaluations of one alarm after a time jump. */
const CATCH_UP_MAX = 120

const tickOf = (settings: Alarm['settings']): number => (periodOf(settings) < MINUTE ? FAST_SECONDS : MINUTE)

/**
 * The times at which an alarm is evaluated after `since` and until `now`, in seconds. In a long time jump, only a countdown changes once
 * the earlier data has left the evaluation range, so the rest of the jump is skipped.
 */
const momentsFor = ({ settings, putAt, stateAt }: Alarm, since: number, now: number): ReadonlyArray<number> => {
  const period = periodOf(settings)
  const tick = tickOf(settings)
  const first = roundDown(Math.max(since, secondsOf(putAt), secondsOf(stateAt)), tick) + tick
  const last = roundDown(now, tick)
  if (first > last) return []
  const end = Math.min(last, first + (settings.EvaluationPeriods + EXTRA_PERIODS + 1) * period)
  const step = Math.max(Math.ceil((end - first) / tick / CATCH_UP_MAX), 1) * tick
  return [...Array.from({ length: Math.ceil((end - first) / step) }, (_, place) => first + place * step), last]
}

type Change = Readonly<{ at: number; event: AlarmEvent; sentence: string }>

/** Bisects for the first tick after `after` at which `holds` is true. It must be true at `until`. */
const firstTick = (after: number, until: number, tick: number, holds: (at: number) => boolean): number => {
  if (until - after <= tick) return until
  const middle = roundDown((after + until) / 2, tick)
  return holds(middle) ? firstTick(after, middle, tick, holds) : firstTick(middle, until, tick, holds)
}

const changesOf = (history: History, alarm: Alarm, since: number, now: number): ReadonlyArray<Change> => {
  const { arn, settings } = alarm
  const [moments, tick] = [momentsFor(alarm, since, now), tickOf(settings)]
  const changes: Change[] = []
  let { state } = alarm
  const isChanged = (at: number): boolean => evaluateAlarm(history, alarm, state, at) !== undefined
  let at = (moments[0] ?? 0) - tick
  for (const moment of moments) {
    while (at < moment && isChanged(moment)) {
      at = firstTick(at, moment, tick, isChanged)
      const verdict = evaluateAlarm(history, alarm, state, at)
      invariant(verdict !== undefined, 'the search ends at a change')
      const sentence = `The alarm ${settings.AlarmName} went from ${state} to ${verdict.state}.`
      changes.push({ at, event: { type: 'AlarmStateChanged', arn, ...verdict }, sentence })
      ;({ state } = verdict)
    }
    at = moment
  }
  return changes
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
    .flatMap((alarm) => changesOf(history, alarm, since, now))
    .sort((one, other) => one.at - other.at)
  // All changes are submitted before any is awaited, so no API call can change an alarm in between.
  const messages = changes.map(async ({ at, event, sentence }) => {
    const written = await log.submit(() => E.right({ events: [event], reply: sentence, at: at * 1e6 }))
    // After a failed write the alarm keeps its state, and the next evaluation starts from that state.
    return E.isRight(written) ? [sentence] : []
  })
  return (await Promise.all(messages)).flat()
}
