import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import type { PutMetricAlarmInput } from '../src/model.ts'
import { cloudWatchWorld, OWNER } from './world.ts'

type World = Awaited<ReturnType<typeof cloudWatchWorld>>

const UNHEALTHY = { Namespace: 'AWS/CloudHSM', MetricName: 'HsmUnhealthy' }
const ORDERS = { Namespace: 'Shop', MetricName: 'Orders' }
const ALARM: PutMetricAlarmInput = {
  ...UNHEALTHY,
  AlarmName: 'lost',
  Statistic: 'Maximum',
  Period: 60,
  EvaluationPeriods: 1,
  Threshold: 1,
  ComparisonOperator: 'GreaterThanOrEqualToThreshold',
}

const setHealth = ({ gauges }: World, value: number): void => {
  const id = { ...OWNER, namespace: UNHEALTHY.Namespace, name: UNHEALTHY.MetricName, dimensions: [], unit: 'None' }
  gauges[0] = { of: [id], value, kind: 'peak' }
}
const order = ({ call }: World, Value: number) =>
  call('PutMetricData', { Namespace: 'Shop', MetricData: [{ MetricName: 'Orders', Value }] })
const sums = async ({ call, now }: World, metric: typeof ORDERS) => {
  const range = { StartTime: now() - 3600e6, EndTime: now() + 60e6, Period: 60 }
  const { Datapoints = [] } = await call('GetMetricStatistics', { ...metric, ...range, Statistics: ['Sum'] })
  return Datapoints.map(({ Sum }) => Sum)
}

test('a read directly after a collection or another read shows the latest change', async (t) => {
  const world = await cloudWatchWorld()
  await world.forward(0)
  setHealth(world, 0)
  t.deepEqual(await sums(world, UNHEALTHY), [0])
  setHealth(world, 1)
  t.deepEqual(await sums(world, UNHEALTHY), [1])
})

test('reads during a collection show a change that it missed, and share the next collection', async (t) => {
  let [collections, during] = [0, [] as Array<ReturnType<typeof sums>>]
  const world: World = await cloudWatchWorld(async () => {
    if (++collections > 1) return
    setHealth(world, 1)
    during = [sums(world, UNHEALTHY), sums(world, UNHEALTHY), sums(world, UNHEALTHY)]
    await new Promise((resolve) => void setImmediate(resolve))
  })
  await sums(world, UNHEALTHY)
  t.deepEqual(await Promise.all(during), [[1], [1], [1]])
  t.is(collections, 2)
})

test('a countdown has no gap in a long jump, and triggers an alarm at most one step late', async (t) => {
  const { call, forward, gauges, now } = await cloudWatchWorld()
  const id = { ...OWNER, namespace: ORDERS.Namespace, name: ORDERS.MetricName, dimensions: [], unit: 'Seconds' }
  const [day, start] = [86_400, now()]
  const rule = { Statistic: 'Minimum', ComparisonOperator: 'LessThanThreshold', Threshold: 30 * day } as const
  await call('PutMetricAlarm', { ...ALARM, ...ORDERS, ...rule })
  gauges[0] = { of: [id], value: 0, kind: 'countdown' }
  t.deepEqual(await forward(90 * day), [
    'The alarm lost went from INSUFFICIENT_DATA to OK.',
    'The alarm lost went from OK to ALARM.',
  ])
  const firedAt = (await call('DescribeAlarms', {})).MetricAlarms?.[0]?.StateUpdatedTimestamp ?? 0
  const lateSeconds = (firedAt - start) / 1e6 - 60 * day
  t.true(lateSeconds >= 0 && lateSeconds <= 0.003 * 90 * day, `${lateSeconds} s late`)
})

test('within one time jump, an alarm fires and clears at the correct minutes', async (t) => {
  const world = await cloudWatchWorld()
  const { call, forward, now, stateOf } = world
  setHealth(world, 0)
  await call('PutMetricAlarm', { ...ALARM, EvaluationPeriods: 3 })
  t.is(await stateOf('lost'), 'INSUFFICIENT_DATA')
  t.deepEqual(await forward(300), ['The alarm lost went from INSUFFICIENT_DATA to OK.'])
  const minute = now() - 10e6
  setHealth(world, 1)
  t.deepEqual(await forward(90 * 86_400), ['The alarm lost went from OK to ALARM.'])
  t.like((await call('DescribeAlarms', {})).MetricAlarms?.[0], {
    StateValue: 'ALARM',
    StateUpdatedTimestamp: minute + 180e6,
  })
  setHealth(world, 0)
  t.deepEqual(await forward(60), [], 'the minute has seen the fault')
  t.deepEqual(await forward(60), ['The alarm lost went from ALARM to OK.'])
  const { AlarmHistoryItems = [] } = await call('DescribeAlarmHistory', { AlarmName: 'lost' })
  t.deepEqual(
    AlarmHistoryItems.map(({ HistorySummary }) => HistorySummary),
    ['Alarm updated from ALARM to OK'],
  )
})

test('a fault shorter than a minute appears in the data point of that minute', async (t) => {
  const world = await cloudWatchWorld()
  for (const value of [0, 1, 0]) {
    setHealth(world, value)
    await world.forward(5)
  }
  await world.forward(120)
  t.deepEqual(await sums(world, UNHEALTHY), [1, 0, 0])
})

test('a countdown keeps falling during a time jump', async (t) => {
  const world = await cloudWatchWorld()
  const id = { ...OWNER, namespace: 'Shop', name: 'Orders', dimensions: [], unit: 'Seconds' }
  world.gauges.push({ of: [id], value: 1000, kind: 'countdown' })
  await world.forward(180)
  t.deepEqual(await sums(world, ORDERS), [1070, 1010, 1000])
})

test('an alarm on sparse data fires and returns to INSUFFICIENT_DATA within one time jump', async (t) => {
  const world = await cloudWatchWorld()
  await world.call('PutMetricAlarm', { ...ALARM, ...ORDERS })
  await order(world, 5)
  t.deepEqual(await world.forward(86_400), [
    'The alarm lost went from INSUFFICIENT_DATA to ALARM.',
    'The alarm lost went from ALARM to INSUFFICIENT_DATA.',
  ])
})

test('SetAlarmState lasts until the next evaluation, and an update keeps the state and the tags', async (t) => {
  const world = await cloudWatchWorld()
  const { call, stateOf } = world
  setHealth(world, 0)
  await call('PutMetricAlarm', { ...ALARM, Tags: [{ Key: 'team', Value: 'blue' }] })
  await call('SetAlarmState', { AlarmName: 'lost', StateValue: 'ALARM', StateReason: 'a drill' })
  await call('PutMetricAlarm', { ...ALARM, Threshold: 2, Tags: [{ Key: 'other', Value: '' }] })
  await world.forward(20)
  t.is(await stateOf('lost'), 'ALARM')
  const ResourceARN = 'arn:aws:cloudwatch:us-east-1:000000000000:alarm:lost'
  t.deepEqual(await call('ListTagsForResource', { ResourceARN }), { Tags: [{ Key: 'team', Value: 'blue' }] })
  await world.forward(40)
  t.is(await stateOf('lost'), 'OK')
})

test('an alarm can be configured to ignore percentiles of too few samples', async (t) => {
  const world = await cloudWatchWorld()
  const alarm = { ...ALARM, ...ORDERS, Statistic: undefined, ExtendedStatistic: 'p99' }
  await world.call('PutMetricAlarm', alarm)
  await world.call('PutMetricAlarm', { ...alarm, AlarmName: 'calm', EvaluateLowSampleCountPercentile: 'ignore' })
  await order(world, 5)
  t.deepEqual(await world.forward(60), ['The alarm lost went from INSUFFICIENT_DATA to ALARM.'])
})

test('data points survive a restart, and the downtime has no data', async (t) => {
  const world = await cloudWatchWorld()
  setHealth(world, 1)
  await order(world, 5)
  await world.forward(60)
  await world.restart(undefined, 600)
  await order(world, 7)
  t.deepEqual(
    [await sums(world, ORDERS), await sums(world, UNHEALTHY)],
    [
      [5, 7],
      [1, 1, 1],
    ],
  )
})

test('data points that could not be written to a full disk are written once there is space', async (t) => {
  const world = await cloudWatchWorld()
  world.points.isFull = true
  await t.throwsAsync(order(world, 5), { message: /^InternalServiceError: .*cannot write its data points/ })
  world.points.isFull = false
  await world.restart()
  t.deepEqual(await sums(world, ORDERS), [5])
})

test('damaged data points are dropped without affecting the alarms', async (t) => {
  const world = await cloudWatchWorld()
  await world.call('PutMetricAlarm', ALARM)
  await order(world, 5)
  await world.restart(async () => {
    const store = await world.points.disk.open(false)
    if (E.isLeft(store)) throw new Error(store.left._tag)
    await store.right.batch([{ type: 'put', key: utf8Bytes('aws 0'), value: utf8Bytes('{"acc') }])
    await store.right.close()
  })
  await order(world, 7)
  t.deepEqual([await sums(world, ORDERS), await world.stateOf('lost')], [[7], 'INSUFFICIENT_DATA'])
})

test('lists and metric data are paginated', async (t) => {
  const { call, now } = await cloudWatchWorld()
  const MetricData = Array.from({ length: 600 }, (_, i) => [
    { MetricName: 'Orders', Dimensions: [{ Name: 'Shop', Value: String(i) }], Value: 1 },
    { MetricName: 'Sum', Timestamp: now() - i * 60e6, Value: i, Unit: i < 300 ? 'Count' : 'None' },
  ]).flat()
  for (const from of [0, 600])
    await call('PutMetricData', { Namespace: 'Shop', MetricData: MetricData.slice(from, from + 600) })
  const first = await call('ListMetrics', {})
  const second = await call('ListMetrics', { NextToken: first.NextToken })
  t.deepEqual([first.Metrics?.length, second.Metrics?.length, second.NextToken], [500, 101, undefined])
  t.is((await call('ListMetrics', { Dimensions: [{ Name: 'Shop', Value: '7' }] })).Metrics?.length, 1)

  const MetricStat = { Metric: { Namespace: 'Shop', MetricName: 'Sum' }, Period: 60, Stat: 'Sum' }
  const input = {
    MetricDataQueries: [{ Id: 'm', MetricStat }],
    StartTime: now() - 240e6,
    EndTime: now(),
    MaxDatapoints: 3,
  }
  const newest = await call('GetMetricData', input)
  t.like(newest.MetricDataResults?.[0], { Label: 'Sum', Values: [0, 1, 2], StatusCode: 'PartialData' })
  const rest = await call('GetMetricData', { ...input, NextToken: newest.NextToken })
  t.like(rest.MetricDataResults?.[0], { Values: [3, 4], StatusCode: 'Complete' })
})

test('PutMetricAlarm rejects the alarms that AWS rejects', async (t) => {
  const { call } = await cloudWatchWorld()
  const ofMetrics = { ...ALARM, Namespace: undefined, MetricName: undefined, Statistic: undefined, Period: undefined }
  const m = { Id: 'm', MetricStat: { Metric: UNHEALTHY, Period: 60, Stat: 'Sum' } }
  for (const [input, why] of [
    [{ ...ALARM, Period: 45 }, /10, 20, 30 or a multiple of 60/],
    [{ ...ALARM, Threshold: undefined }, /Threshold is required/],
    [{ ...ALARM, ExtendedStatistic: 'p99' }, /Exactly one of Statistic/],
    [{ ...ALARM, DatapointsToAlarm: 2 }, /DatapointsToAlarm/],
    [{ ...ALARM, EvaluationPeriods: 1441 }, /at most 86400/],
    [{ ...ALARM, TreatMissingData: 'zero' }, /TreatMissingData/],
    [{ ...ALARM, Metrics: [m] }, /Namespace cannot be used together with Metrics/],
    [{ ...ofMetrics, Metrics: [m, { Id: 'e', Expression: 'm' }] }, /Exactly one element/],
    [
      {
        ...ofMetrics,
        Metrics: [
          { ...m, ReturnData: false },
          { Id: 'e', Expression: 'METRICS()' },
        ],
      },
      /exactly one time series/,
    ],
  ] as const) {
    const error = await t.throwsAsync(call('PutMetricAlarm', input), { message: /^ValidationError/ })
    t.regex(error.message, why)
  }
})

test('the history of an alarm has the evaluated data points, and the old and new settings', async (t) => {
  const world = await cloudWatchWorld()
  const { call, forward } = world
  const newest = async (HistoryItemType: 'StateUpdate' | 'ConfigurationUpdate'): Promise<unknown> =>
    JSON.parse((await call('DescribeAlarmHistory', { HistoryItemType })).AlarmHistoryItems?.[0]?.HistoryData ?? '')
  const alarm = { ...ALARM, ...ORDERS }
  await call('PutMetricAlarm', alarm)
  t.like(await newest('ConfigurationUpdate'), { type: 'Create', createdAlarm: { alarmName: 'lost', okactions: [] } })
  await order(world, 7)
  await order(world, 99)
  await forward(60)
  const stateReasonData = {
    statistic: 'Maximum',
    threshold: 1,
    recentDatapoints: [99],
    evaluatedDatapoints: [{ sampleCount: 2, value: 99 }],
  }
  t.like(await newest('StateUpdate'), { newState: { stateValue: 'ALARM', stateReasonData } })
  const { MetricAlarms = [] } = await call('DescribeAlarms', {})
  t.like(JSON.parse(MetricAlarms[0]?.StateReasonData ?? ''), stateReasonData)
  await call('PutMetricAlarm', { ...alarm, Threshold: 250.5 })
  t.like(await newest('ConfigurationUpdate'), {
    updatedAlarm: { threshold: 250.5 },
    originalUpdatedFields: { threshold: 1, period: undefined },
  })
  await call('DeleteAlarms', { AlarmNames: ['lost'] })
  t.like(await newest('ConfigurationUpdate'), { deletedAlarm: { threshold: 250.5 } })
})
