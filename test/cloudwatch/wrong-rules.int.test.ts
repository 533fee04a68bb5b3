import { CloudHSMV2 } from '@aws-sdk/client-cloudhsm-v2'
import { CloudWatch, paginateDescribeAlarmHistory, type PutMetricAlarmInput } from '@aws-sdk/client-cloudwatch'
import test from 'ava'
import { hsmsOf, succeeds } from '../support/cluster.ts'
import { randomInt } from '../support/seeded.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { until } from '../support/until.ts'
import { optionsOf } from './alarms-setup.ts'

/** The oracle is what each generated alarm really does, first on a healthy cluster and then while one HSM is killed. */

const ALARMS = 100
/** Longer than the evaluation range of every generated alarm. */
const SETTLING = '30m'

const pick = <const A>(...choices: ReadonlyArray<A>): A => choices[randomInt(choices.length)] as A

const generate = (AlarmName: string, ClusterId: string, HsmId: string) => {
  const [Period, EvaluationPeriods] = [pick(30, 60, 60, 120, 300), pick(1, 1, 2, 3)]
  const scope = pick<Record<string, string>>(
    {},
    { Region: 'us-east-1' },
    { ClusterId },
    { ClusterId },
    { ClusterId, HsmId },
  )
  const Dimensions = Object.entries(scope).map(([Name, Value]) => ({ Name, Value }))
  const Stat = pick('Maximum', 'Maximum', 'Minimum', 'Average', 'Sum', 'SampleCount', 'p50', 'p70', 'p99')
  const rule = {
    AlarmName,
    EvaluationPeriods,
    DatapointsToAlarm: 1 + randomInt(EvaluationPeriods),
    TreatMissingData: pick('missing', 'breaching', 'notBreaching', 'ignore'),
    ComparisonOperator: pick(
      'GreaterThanThreshold',
      'GreaterThanOrEqualToThreshold',
      pick('LessThanThreshold', 'LessThanOrEqualToThreshold'),
    ),
    Threshold: pick(0, 0, 0.3, 0.5, 1, 1, 2, 3, 5),
  }
  const MetricName = pick(
    'HsmUnhealthy',
    'HsmUnhealthy',
    'HsmUnhealthy',
    pick('HsmUnhealthy', 'HsmUsersAvailable', 'HsmKeysTokenOccupied', 'HsmSessionCount', 'HsmTemperature'),
  )
  const Metric = { Namespace: 'AWS/CloudHSM', MetricName, Dimensions }
  const statistic =
    Stat === 'p50' || Stat === 'p70' || Stat === 'p99' ? { ExtendedStatistic: Stat } : { Statistic: Stat }
  const Metrics = [
    { Id: 'e', Expression: pick('FILL(m, 0)', 'n - m', 'm / n', '2 * m', 'DIFF(m)', 'IF(m > 0, 1)', 'm == 1') },
    { Id: 'm', ReturnData: false, MetricStat: { Metric, Period, Stat } },
    { Id: 'n', ReturnData: false, MetricStat: { Metric, Period, Stat: 'SampleCount' } },
  ]
  const input = pick<PutMetricAlarmInput>({ ...rule, Metrics }, { ...rule, ...Metric, Period, ...statistic })
  return { input, metric: MetricName }
}

type Findings = Readonly<{ findings: ReadonlyArray<Readonly<{ rule: string; subject: Readonly<{ name: string }> }>> }>

const shared = shareInstance(test)

for (const size of [3, 2, 1]) {
  test.serial(
    `in a cluster of ${size}, alarm-with-wrong-rule names exactly the alarms that fire early or miss a lost HSM`,
    async (t) => {
      const instance = await shared()
      const cloudwatch = new CloudWatch(optionsOf(instance))
      const ClusterId = instance.ready.clusters[0]?.clusterId ?? ''
      for (const { hsmId } of (await hsmsOf(instance)).slice(size))
        await new CloudHSMV2(optionsOf(instance)).deleteHsm({ ClusterId, HsmId: hsmId })
      const [lost] = await until(
        () => hsmsOf(instance),
        (hsms) => hsms.length === size && hsms.every(({ state }) => state === 'ACTIVE'),
      )
      const hsmId = lost?.hsmId ?? ''
      const firedAfterSettling = async (): Promise<ReadonlySet<string | undefined>> => {
        await succeeds(t, instance, 'clock', 'forward', SETTLING)
        const fired = new Set<string | undefined>()
        for await (const { AlarmHistoryItems = [] } of paginateDescribeAlarmHistory(
          { client: cloudwatch },
          { HistoryItemType: 'StateUpdate' },
        ))
          for (const { AlarmName, HistorySummary } of AlarmHistoryItems)
            if (HistorySummary?.endsWith('to ALARM')) fired.add(AlarmName)
        return fired
      }

      await succeeds(t, instance, 'clock', 'forward', SETTLING)
      const alarms = Array.from({ length: ALARMS }, (_, place) => generate(`${size}-${place}`, ClusterId, hsmId))
      await Promise.all(alarms.map(({ input }) => cloudwatch.putMetricAlarm(input)))
      const early = await firedAfterSettling()
      const { findings } = await instance.asked<Findings>('audit', 'findings')
      await succeeds(t, instance, 'chaos', 'kill-hsm', hsmId)
      await until(
        () => hsmsOf(instance),
        (hsms) => hsms.some(({ state }) => state === 'DEGRADED'),
      )
      const fired = await firedAfterSettling()
      await cloudwatch.deleteAlarms({ AlarmNames: alarms.map(({ input }) => input.AlarmName ?? '') })
      await succeeds(t, instance, 'chaos', 'heal')

      const accused = new Set<string | undefined>(
        findings.flatMap(({ rule, subject }) => (rule === 'alarm-with-wrong-rule' ? subject.name : [])),
      )
      const outcomes = alarms.map(({ input, metric }) => {
        const isEarly = early.has(input.AlarmName) && (metric === 'HsmUnhealthy' || metric === 'HsmUsersAvailable')
        const isMissed = metric === 'HsmUnhealthy' && !fired.has(input.AlarmName)
        t.is(accused.has(input.AlarmName), isEarly || isMissed, JSON.stringify(input))
        return isEarly ? 'early' : isMissed ? 'missed' : metric === 'HsmUnhealthy' ? 'right' : 'other'
      })
      t.log(
        [...new Set(outcomes)].map((name) => `${outcomes.filter((each) => each === name).length} ${name}`).join(', '),
      )
      t.is(new Set(outcomes).size, 4)
    },
  )
}
