import * as t from 'io-ts'
import { oneOf } from '@hsmlab/base'

const AlarmState = oneOf('OK', 'ALARM', 'INSUFFICIENT_DATA')

/** A CloudWatch alarm. Timestamps are microseconds on the Region's clock. */
export const AlarmView = t.strict({
  arn: t.string,
  account: t.string,
  region: t.string,
  name: t.string,
  description: t.string,
  /** The condition as text: `Maximum of HsmUnhealthy >= 1 in 1 of 1 periods of 60 s`. */
  rule: t.string,
  threshold: t.number,
  periodSeconds: t.number,
  evaluationPeriods: t.number,
  metrics: t.readonlyArray(
    t.strict({ namespace: t.string, name: t.string, dimensions: t.readonly(t.record(t.string, t.string)) }),
  ),
  state: AlarmState,
  reason: t.string,
  sinceMicros: t.number,
  /** Configuration errors that keep the alarm from working, each with a suggested fix. */
  flaws: t.readonlyArray(t.strict({ kind: t.string, message: t.string, cure: t.string })),
  /** The last 100 changes of its state, the oldest first. */
  changes: t.readonlyArray(t.strict({ atMicros: t.number, from: AlarmState, to: AlarmState, reason: t.string })),
})
export type AlarmView = t.TypeOf<typeof AlarmView>

export const ALARM_METHODS = {
  /** The alarms of all accounts and Regions, and the Region's time. */
  alarms: { params: t.strict({}), result: t.strict({ nowMicros: t.number, alarms: t.readonlyArray(AlarmView) }) },
} as const
export type AlarmMethods = typeof ALARM_METHODS
