import test from 'ava'
import { cloudWatchWorld } from './world.ts'

/** Labels and units are those of the AWS responses recorded in LocalStack's tests. */

const Metric = { Namespace: 'App', MetricName: 'Wait' }

const read = async (...stats: ReadonlyArray<readonly [string, number, string?]>) => {
  const { call, now } = await cloudWatchWorld()
  const MetricData = Object.entries({ Seconds: 60, Milliseconds: 60_000 }).map(([Unit, Value]) => ({
    ...Metric,
    Unit,
    Value,
  }))
  await call('PutMetricData', { ...Metric, MetricData })
  const MetricDataQueries = stats.map(([Stat, Period, Unit], i) => ({
    Id: `m${i}`,
    MetricStat: { Metric, Stat, Period, Unit },
  }))
  return (
    (await call('GetMetricData', { MetricDataQueries, StartTime: now() - 60e6, EndTime: now() + 60e6 }))
      .MetricDataResults ?? []
  )
}

test('default labels include the statistic and the period where the queries differ in them', async (t) => {
  const labels = async (stat: string, period: number) =>
    (await read(['Sum', 60], [stat, period])).map(({ Label }) => Label)
  t.deepEqual(await labels('Sum', 60), ['Wait', 'Wait'])
  t.deepEqual(await labels('Minimum', 60), ['Wait Sum', 'Wait Minimum'])
  t.deepEqual(await labels('Sum', 30), ['Wait 60', 'Wait 30'])
  t.deepEqual(await labels('Minimum', 30), ['Wait Sum 60', 'Wait Minimum 30'])
})

test('values of different units are not added up', async (t) => {
  t.like(await read(['Sum', 60], ['Sum', 60, 'Seconds']), [
    {
      Values: [60_000],
      Messages: [{ Code: 'MultipleUnits', Value: "Multiple units returned: '[Milliseconds, Seconds]'" }],
    },
    { Values: [60], Messages: undefined },
  ])
})

test('metrics and alarms refuse names that are blank or not printable ASCII', async (t) => {
  const { call } = await cloudWatchWorld()
  const alarm = {
    AlarmName: 'a',
    Statistic: 'Sum',
    Period: 60,
    EvaluationPeriods: 1,
    Threshold: 1,
    ComparisonOperator: 'LessThanThreshold',
  } as const
  const changes = ['Schlüssel', 'a\n', ' '].flatMap((text): ReadonlyArray<object> => [
    { Namespace: text },
    { MetricName: text },
    { Dimensions: [{ Name: text, Value: 'a' }] },
    { Dimensions: [{ Name: 'a', Value: text }] },
  ])
  for (const change of [...changes, { Dimensions: [{ Name: ':a', Value: 'a' }] }]) {
    const metric = { ...Metric, ...change }
    await t.throwsAsync(call('PutMetricData', { ...metric, MetricData: [{ ...metric, Value: 1 }] }), {
      message: /^InvalidParameterValue: The value for/,
    })
    await t.throwsAsync(call('PutMetricAlarm', { ...metric, ...alarm }), { message: /^ValidationError: The value for/ })
  }
})
