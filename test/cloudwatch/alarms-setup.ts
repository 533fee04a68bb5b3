import { CloudWatch, type PutMetricAlarmInput } from '@aws-sdk/client-cloudwatch'
import { CloudWatchLogs } from '@aws-sdk/client-cloudwatch-logs'
import type { ExecutionContext } from 'ava'
import { succeeds } from '../support/cluster.ts'
import type { Instance } from '../support/instance.ts'
import { until } from '../support/until.ts'

export const optionsOf = ({ ready: { endpoint } }: Pick<Instance, 'ready'>) => ({
  endpoint,
  region: 'us-east-1',
  credentials: { accessKeyId: 'test', secretAccessKey: 'test' },
})

/** A time range that covers the clock jumps in these tests. */
export const around = () => ({ StartTime: new Date(Date.now() - 3_600_000), EndTime: new Date(Date.now() + 3_600_000) })

export const unhealthy = (clusterId: string): PutMetricAlarmInput => ({
  AlarmName: 'hsm-lost',
  Namespace: 'AWS/CloudHSM',
  MetricName: 'HsmUnhealthy',
  Dimensions: [{ Name: 'ClusterId', Value: clusterId }],
  Statistic: 'Maximum',
  Period: 60,
  EvaluationPeriods: 2,
  Threshold: 1,
  ComparisonOperator: 'GreaterThanOrEqualToThreshold',
})

export const firesAndClears = async (t: ExecutionContext, instance: Instance): Promise<void> => {
  const cloudwatch = new CloudWatch(optionsOf(instance))
  const { clusterId = '', hsms = [] } = (await instance.status()).clusters[0] ?? {}
  const stateAfter = async (time: string) => {
    await succeeds(t, instance, 'clock', 'forward', time)
    return (await cloudwatch.describeAlarms({})).MetricAlarms?.[0]?.StateValue
  }
  const healthIs = (wanted: RegExp) =>
    until(
      () => instance.hsmlab('metrics'),
      ({ text }) => wanted.test(text),
    )
  await cloudwatch.putMetricAlarm(unhealthy(clusterId))
  t.is(await stateAfter('3m'), 'OK')

  await succeeds(t, instance, 'chaos', 'kill-az', 'us-east-1b')
  const dead = hsms.find(({ availabilityZone }) => availabilityZone === 'us-east-1b')?.hsmId ?? ''
  const { text } = await healthIs(new RegExp(`hsm_unhealthy_average\\{.*${dead}.*\\} 1`))
  t.notRegex(text, new RegExp(`session_count_average\\{.*${dead}`), 'a dead HSM has no sessions')
  t.is(await stateAfter('3m'), 'ALARM')

  await succeeds(t, instance, 'chaos', 'heal')
  await healthIs(/^(?![^]*hsm_unhealthy_average\{.*\} 1)/)
  t.is(await stateAfter('3m'), 'OK')
}

/** Puts a filter for failed logins, and fails one login. `records` is the number of audit records that match. */
export const failsOneLogin = async (instance: Instance) => {
  const logs = new CloudWatchLogs(optionsOf(instance))
  const logGroupName = `/aws/cloudhsm/${(await instance.status()).clusters[0]?.clusterId}`
  const [filter, filterPattern] = [{ logGroupName, filterName: 'failed' }, 'CN_LOGIN "HSM Error"']
  const metricTransformations = [{ metricNamespace: 'Hsm', metricName: 'FailedLogins', metricValue: '1' }]
  await logs.putMetricFilter({ ...filter, filterPattern, metricTransformations })
  await instance.cloudhsmCli({ role: 'crypto-user', pin: 'mallory:password1' }, 'key', 'list')
  const { events = [] } = await logs.filterLogEvents({ logGroupName, filterPattern })
  return { logs, filter, records: events.length }
}

export const failedLogins = async (instance: Pick<Instance, 'ready'>): Promise<number> => {
  const input = { Namespace: 'Hsm', MetricName: 'FailedLogins', ...around(), Period: 7200 }
  const { Datapoints } = await new CloudWatch(optionsOf(instance)).getMetricStatistics({
    ...input,
    Statistics: ['Sum'],
  })
  return Datapoints?.[0]?.Sum ?? 0
}
