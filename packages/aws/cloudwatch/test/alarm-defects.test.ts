import test from 'ava'
import type { AlarmSettings } from '../src/alarms/events.ts'
import { type Alarm, alarmDefectsOf } from '../src/index.ts'
import { OWNER } from './world.ts'

const CLUSTERS = [{ ...OWNER, clusterId: 'cluster-a', hsmIds: ['hsm-a', 'hsm-c', 'hsm-d'] }]
const dimensions = (all: Record<string, string>) => ({
  Dimensions: Object.entries(all).map(([Name, Value]) => ({ Name, Value })),
})
const SOUND = {
  Namespace: 'AWS/CloudHSM',
  MetricName: 'HsmUnhealthy',
  ...dimensions({ ClusterId: 'cluster-a' }),
  Statistic: 'Maximum',
  Period: 60,
  EvaluationPeriods: 1,
  Threshold: 1,
  ComparisonOperator: 'GreaterThanOrEqualToThreshold',
}

const query = (Id: string, MetricName: string, of: Record<string, string> = {}, Namespace = 'AWS/CloudHSM') => ({
  Id,
  ReturnData: false,
  MetricStat: { Metric: { Namespace, MetricName, ...dimensions(of) }, Period: 60, Stat: 'Maximum' },
})
const math = (Expression: string, ...queries: ReadonlyArray<ReturnType<typeof query>>) => ({
  Metrics: [{ Id: 'e', Expression }, ...queries],
})
const ofHsm = (HsmId: string) => ({ ClusterId: 'cluster-a', HsmId })

const defectsText = (changes: Partial<AlarmSettings>, clusters = CLUSTERS): string =>
  alarmDefectsOf({ ...OWNER, settings: { ...SOUND, ...changes } } as Alarm, clusters)
    .map(({ kind, message, cure }) => `${kind}: ${message} ${cure}`)
    .join('\n')

test('correct alarms have no defects', (t) => {
  for (const changes of [
    {},
    dimensions({}),
    dimensions({ HsmId: 'hsm-a', ClusterId: 'cluster-a' }),
    dimensions({ Region: 'us-east-1' }),
    { Statistic: 'Sum', Threshold: 5, Period: 300 },
    { Period: 86_400, EvaluationPeriods: 7 },
    { EvaluationPeriods: 1440 },
    { Statistic: 'Average', Threshold: 0, ComparisonOperator: 'GreaterThanThreshold' },
    { MetricName: 'HsmSessionCount', ComparisonOperator: 'LessThanThreshold' },
    { MetricName: 'HsmKeysTokenOccupied', Threshold: 3000 },
    math('DIFF(a)', query('a', 'HsmUnhealthy')),
    math('a >= 1 OR b < 50', query('a', 'HsmUnhealthy'), query('b', 'HsmKeysTokenOccupied')),
    math('a != 1019', query('a', 'HsmUsersAvailable')),
    math('a * b', query('a', 'HsmUnhealthy'), query('b', 'Orders', {}, 'Shop')),
    math('a + b', query('a', 'HsmUnhealthy', ofHsm('hsm-a')), query('b', 'HsmUnhealthy', ofHsm('hsm-c'))),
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
  t.regex(defectsText(dimensions({ Region: 'eu-west-1' })), /^no-metric: .* of eu-west-1\. Did you mean us-east-1\?$/)
  t.regex(defectsText(dimensions({ ClusterId: 'cluster-a', HsmId: 'hsm-b' })), /no HSM hsm-b\. An HSM that is replaced/)
})

test('a rule that fires on a healthy cluster is reported', (t) => {
  for (const changes of [
    { ComparisonOperator: 'LessThanThreshold' },
    { Unit: 'Percent', TreatMissingData: 'breaching' },
    { MetricName: 'HsmUsersAvailable', Threshold: 15 },
    { MetricName: 'HsmUsersAvailable', ComparisonOperator: 'LessThanThreshold', Threshold: 1023 },
    math('1 - a', query('a', 'HsmUnhealthy')),
  ] as const)
    t.regex(defectsText(changes), /^wrong-rule: .* holds while all HSMs are healthy/, JSON.stringify(changes))
})

test('a rule on HsmUnhealthy that misses the loss of one HSM is reported', (t) => {
  for (const changes of [
    { ComparisonOperator: 'GreaterThanThreshold' },
    { Statistic: 'Minimum' },
    { Statistic: 'Sum', Threshold: 6, Period: 300 },
    { Statistic: 'SampleCount', Threshold: 3, ComparisonOperator: 'LessThanThreshold' },
    { Unit: 'Percent' },
    math('a + 0 * b', query('a', 'HsmUnhealthy', ofHsm('hsm-a')), query('b', 'HsmUnhealthy', ofHsm('hsm-c'))),
    math('a > 1 OR b > 1000', query('a', 'HsmUnhealthy'), query('b', 'HsmSessionCount')),
  ] as const)
    t.regex(defectsText(changes), /^wrong-rule: .* does not hold when one HSM is lost/, JSON.stringify(changes))
})

test('the fix of a wrong rule names the unit or the period that leaves it without data', (t) => {
  t.regex(defectsText({ Unit: 'Percent' }), /no data with the unit Percent\. Leave the unit out\.$/)
  t.regex(defectsText({ Period: 10, TreatMissingData: 'breaching' }), /wrong-rule: .* Use a period of 60 s\.$/)
})

test('without HSMs, a rule is reported only if it is wrong for clusters of every small size', (t) => {
  const empty = CLUSTERS.map((cluster) => ({ ...cluster, hsmIds: [] }))
  t.regex(defectsText({ Threshold: 0 }, empty), /holds while all HSMs are healthy/)
  t.regex(defectsText({ Statistic: 'Sum', Threshold: 2 }, empty), /does not hold when one HSM is lost/)
  t.is(defectsText({ Statistic: 'Minimum' }, empty), '')
  t.is(defectsText({ Statistic: 'Average', Threshold: 0.3 }, empty), '')
})

test('metrics that exist on AWS but have no data in hsmlab are reported as no-data', (t) => {
  t.regex(defectsText({ MetricName: 'HsmTemperature' }), /^no-data: .*hsm1\.medium/)
  t.regex(defectsText({ Period: 10 }), /^no-data: .*one value a minute/)
})
