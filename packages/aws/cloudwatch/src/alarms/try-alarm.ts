import { rulesOfType } from '@hsmlab/domain/hsm'
import { CLOUDHSM_NAMESPACE } from '../metrics/aws-metrics.ts'
import { memoryHistory } from '../metrics/history.ts'
import { type Dimension, MINUTE } from '../metrics/metric.ts'
import { samplesOf } from '../metrics/statistics.ts'
import { changesOf, rangeOf } from './evaluate-alarms.ts'
import { metricsOf } from './rule.ts'
import type { Alarm } from './state.ts'

/** An HSM, as the values of the dimensions under which it reports. */
export type HsmDimensions = Readonly<{ Region: string; ClusterId: string; HsmId: string }>

/** `usage` stands for the numbers of keys, sessions and users, from 0 for a new cluster. `lost` fails after a healthy period. */
export type Trial = Readonly<{ hsms: ReadonlyArray<HsmDimensions>; usage: number; lost?: HsmDimensions | undefined }>

/** The time of the loss, in seconds: later than the longest evaluation range. */
const LOST_AT = 30 * 86_400
/** Every listing of alarms runs trials, so a long evaluation range is sampled. */
const TRIAL_WORK_MAX = 20_000
/** `admin` and `app_user`. */
const FIRST_USERS = 2

export const reportsUnder = (dimensions: ReadonlyArray<Dimension>, hsm: Readonly<Record<string, string>>): boolean =>
  dimensions.every(({ Name, Value }) => hsm[Name] === Value)

const healthyValue = (name: string, usage: number): number => {
  if (name === 'HsmUnhealthy') return 0
  // The fourth power spreads ten steps from 0 to thousands.
  return name === 'HsmUsersAvailable' ? rulesOfType('hsm2m.medium').usersMax - FIRST_USERS - usage : usage ** 4
}

/** Runs the evaluator on a made-up history of an alarm's CloudHSM metrics, and returns when the alarm first fires. */
export const tryAlarm = (alarm: Alarm, { hsms, usage, lost }: Trial): 'while-healthy' | 'after-loss' | 'never' => {
  const history = memoryHistory()
  for (const { MetricName: name = '', Dimensions: dimensions = [] } of metricsOf(alarm.settings)) {
    const id = {
      account: alarm.account,
      region: alarm.region,
      namespace: CLOUDHSM_NAMESPACE,
      name,
      dimensions,
      unit: 'None',
    }
    const hold = (at: number, failed?: HsmDimensions): void => {
      const values = hsms
        .filter((hsm) => reportsUnder(dimensions, hsm))
        .flatMap((hsm) => (hsm !== failed ? healthyValue(name, usage) : name === 'HsmUnhealthy' ? 1 : []))
      const samples = samplesOf(values.map((value) => [value, 1]))
      history.hold(id, { at, step: MINUTE, times: values.length === 0 ? 0 : LOST_AT / MINUTE, samples })
    }
    hold(0)
    hold(LOST_AT, lost)
  }
  const fresh: Alarm = { ...alarm, state: 'INSUFFICIENT_DATA', putAt: 0, stateAt: 0 }
  const end = lost === undefined ? LOST_AT : LOST_AT + rangeOf(alarm.settings) + MINUTE
  for (const { at, event } of changesOf(history, fresh, LOST_AT - MINUTE, end, TRIAL_WORK_MAX))
    if (event.state === 'ALARM') return at <= LOST_AT ? 'while-healthy' : 'after-loss'
  return 'never'
}
