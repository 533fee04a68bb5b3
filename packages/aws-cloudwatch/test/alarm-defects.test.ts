import test from 'ava'
import type { AlarmSettings } from '../src/alarms/events.ts'
import { type Alarm, alarmDefectsOf } from '../src/index.ts'
import { OWNER } from './world.ts'

const CLUSTERS = [{ ...OWNER, clusterId: 'cluster-a', hsmIds: ['hsm-a'] }]
const dimensions = (all: Record<string, string>) => ({
  Dimensions: Object.entries(all).map(([Name, Value]) => ({ Name, Value })),
})
const SOUND = {
  Namespace: 'AWS/CloudHSM',
  MetricName: 'HsmUnhealthy',
  ...dimensions({ ClusterId: 'cluster-a' }),
  Statistic: 'Maximum',
  Period: 60,
  Threshold: 1,
  ComparisonOperator: 'GreaterThanOrEqualToThreshold',
}

const defectsText = (changes: Partial<AlarmSettings>): string =>
  alarmDefectsOf({ ...OWNER, settings: { ...SOUND, ...changes } } as Alarm, CLUSTERS)
    .map(({ kind, message, cure }) => `${kind}: ${message} ${cure}`)
    .join('\n')

test('correct alarms have no defects', (t) => {
  for (const changes of [
    {},
    dimensions({}),
    dimensions({ HsmId: 'hsm-a', ClusterId: 'cluster-a' }),
    { Statistic: 'Sum', Threshold: 2 },
    { Statistic: 'Average', Threshold: 0, ComparisonOperator: 'GreaterThanThreshold' },
    { Statistic: 'SampleCount', Threshold: 2, ComparisonOperator: 'LessThanThreshold' },
    { MetricName: 'HsmUsersAvailable', ComparisonOperator: 'LessThanThreshold' },
    { Namespace: 'CloudHSM', MetricName: 'FailedLogins' },
    { Namespace: 'AWS/EC2', MetricName: 'CPUUtilization' },
    { Namespace: 'AWS/KMS', MetricName: 'SuccessfulRequest', ...dimensions({ KeyArn: 'arn', Operation: 'Sign' }) },
  ] as const) {
    t.is(defectsText(changes), '', JSON.stringify(changes))
  }
})

test('an invented metric name is reported with the real metric as a suggestion', (t) => {
  for (const MetricName of ['HsmState', 'HsmStatus', 'HsmCount', 'HSMAvailability', 'HSMUnhealthy', 'HsmUnhelthy']) {
    t.regex(defectsText({ MetricName }), /^no-metric: AWS\/CloudHSM has no metric \w+\. Did you mean HsmUnhealthy\?/)
  }
  t.regex(defectsText({ MetricName: 'SessionCount' }), /Did you mean HsmSessionCount\?/)
  t.regex(defectsText({ MetricName: 'Latency' }), /It has HsmUnhealthy, /)
  t.regex(defectsText({ Namespace: 'AWS/CloudHSMV2' }), /no namespace AWS\/CloudHSMV2\. Did you mean AWS\/CloudHSM\?/)
  t.regex(defectsText({ Namespace: 'AWS/KMS', MetricName: 'SuccessfulRequests' }), /Did you mean SuccessfulRequest\?/)
})

test('wrong dimensions are reported', (t) => {
  t.regex(defectsText(dimensions({ ClusterID: 'cluster-a' })), /no dimension ClusterID\. Did you mean ClusterId\?/)
  t.regex(defectsText(dimensions({ HsmId: 'hsm-a' })), /does not exist with HsmId\. It is published with ClusterId; or/)
  t.regex(
    defectsText(dimensions({ ClusterId: 'cluster-b' })),
    /no cluster cluster-b in us-east-1\. Did you mean cluster-a\?/,
  )
  t.regex(defectsText(dimensions({ ClusterId: 'cluster-a', HsmId: 'hsm-b' })), /no HSM hsm-b\. An HSM that is replaced/)
})

test('a rule that is inverted or can never fire is reported', (t) => {
  t.regex(defectsText({ ComparisonOperator: 'LessThanThreshold' }), /^wrong-rule: .* holds while all HSMs are healthy/)
  t.regex(defectsText({ ComparisonOperator: 'GreaterThanThreshold' }), /> 1 never holds/)
  t.regex(defectsText({ Statistic: 'Minimum' }), /only when all HSMs are unhealthy/)
  t.regex(defectsText({ MetricName: 'HsmUsersAvailable', Threshold: 15 }), /Did you mean Minimum <= 15\?/)
})

test('metrics that exist on AWS but have no data in hsmlab are reported as no-data', (t) => {
  t.regex(defectsText({ MetricName: 'HsmTemperature' }), /^no-data: .*hsm1\.medium/)
  t.regex(defectsText({ Period: 10 }), /^no-data: .*one value a minute/)
})
