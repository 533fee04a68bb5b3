import test from 'ava'
import * as fc from 'fast-check'
import type { PutMetricAlarmInput } from '../src/model.ts'
import { cloudWatchWorld, OWNER } from './world.ts'

const [HOUR, YEAR] = [3600, 365 * 86_400]
const Namespace = 'Shop'
const GAUGE = { ...OWNER, namespace: Namespace, name: 'Gauge', dimensions: [], unit: 'None' }

const alarms = fc
  .record({
    Period: fc.constantFrom(10, 30, 60, 60, 120, 300, 900),
    Stat: fc.constantFrom('Sum', 'Average', 'Minimum', 'Maximum', 'SampleCount', 'p50'),
    Expression: fc.constantFrom(
      'a',
      'a',
      'b',
      'a + b',
      'FILL(a, 0)',
      'FILL(a, REPEAT)',
      'DIFF(a)',
      'IF(a > 1, b)',
      'a == 2',
    ),
    EvaluationPeriods: fc.integer({ min: 1, max: 5 }),
    spared: fc.nat(4),
    Threshold: fc.nat(3),
    ComparisonOperator: fc.constantFrom('GreaterThanThreshold', 'LessThanOrEqualToThreshold'),
    TreatMissingData: fc.constantFrom('missing', 'breaching', 'notBreaching', 'ignore'),
  })
  .map(({ Period, Stat, Expression, spared, ...rule }): Omit<PutMetricAlarmInput, 'AlarmName'> => ({
    ...rule,
    DatapointsToAlarm: Math.max(rule.EvaluationPeriods - spared, 1),
    Metrics: [
      { Id: 'e', Expression },
      ...Object.entries({ a: 'Orders', b: 'Gauge' }).map(([Id, MetricName]) => ({
        Id,
        ReturnData: false,
        MetricStat: { Metric: { Namespace, MetricName }, Period, Stat },
      })),
    ],
  }))

const cases = fc.record({
  alarm: alarms,
  /** Runs of equal values, one a minute, from `at` seconds after now. */
  bursts: fc.array(
    fc.record({
      at: fc.integer({ min: -600, max: 2 * HOUR - 600 }),
      minutes: fc.integer({ min: 1, max: 10 }),
      Value: fc.nat(3),
    }),
    { maxLength: 6 },
  ),
  gauge: fc.option(fc.nat(3)),
  seconds: fc.integer({ min: 60, max: 4 * HOUR }),
})
type Case = typeof cases extends fc.Arbitrary<infer A> ? A : never

const historyAfter = async ({ alarm, bursts, gauge }: Omit<Case, 'seconds'>, jumps: ReadonlyArray<number>) => {
  const { call, forward, gauges, now } = await cloudWatchWorld()
  if (gauge !== null) gauges.push({ of: [GAUGE], value: gauge })
  await call('PutMetricAlarm', { ...alarm, AlarmName: 'generated' })
  for (const { at, minutes, Value } of bursts) {
    const MetricData = Array.from({ length: minutes }, (_, minute) => ({
      MetricName: 'Orders',
      Value,
      Timestamp: now() + (at + minute * 60) * 1e6,
      StorageResolution: 1,
    }))
    await call('PutMetricData', { Namespace, MetricData })
  }
  for (const seconds of jumps) await forward(seconds)
  const items = []
  let NextToken: string | undefined
  do {
    const page = await call('DescribeAlarmHistory', { HistoryItemType: 'StateUpdate', NextToken })
    items.push(...(page.AlarmHistoryItems ?? []))
    ;({ NextToken } = page)
  } while (NextToken !== undefined)
  return items
}

test('one long time jump gives the same alarm history as one jump for each evaluation', async (t) => {
  let changes = 0
  const property = fc.asyncProperty(cases, async ({ seconds, ...given }) => {
    const isFast = (given.alarm.Metrics?.[1]?.MetricStat?.Period ?? 60) < 60
    const tick = isFast ? 10 : 60
    const count = Math.ceil((isFast && given.gauge !== null ? Math.min(seconds, 2 * HOUR) : seconds) / tick)
    const expected = await historyAfter(
      given,
      Array.from({ length: count }, () => tick),
    )
    changes += expected.length
    t.deepEqual(await historyAfter(given, [count * tick]), expected)
  })
  await fc.assert(property, { numRuns: 60 })
  t.true(changes > 100, `${changes} changes`)
})

test('a jump of ten years finds a short breach in data that was published ahead', async (t) => {
  for (const [Period, EvaluationPeriods] of [
    [10, 1],
    [60, 600],
    [86_400, 7],
  ] as const) {
    const rule = { Period, EvaluationPeriods, DatapointsToAlarm: 1, Threshold: 0, TreatMissingData: 'notBreaching' }
    const alarm = {
      ...rule,
      Namespace,
      MetricName: 'Orders',
      Statistic: 'Sum',
      ComparisonOperator: 'GreaterThanThreshold',
    } as const
    const { call, forward, now } = await cloudWatchWorld()
    await call('PutMetricAlarm', { ...alarm, AlarmName: 'a' })
    await call('PutMetricData', {
      Namespace,
      MetricData: [{ MetricName: 'Orders', Value: 1, Timestamp: now() + 2 * HOUR * 1e6 }],
    })
    t.deepEqual(
      (await forward(10 * YEAR)).map((sentence) => sentence.split(' ').at(-1)),
      ['OK.', 'ALARM.', 'OK.'],
    )
  }
})

test('an alarm on a range of a countdown fires and clears within one jump', async (t) => {
  const { call, forward, gauges } = await cloudWatchWorld()
  const MetricStat = { Metric: { Namespace, MetricName: 'Gauge' }, Period: 60, Stat: 'Minimum' }
  const Metrics = [
    { Id: 'e', Expression: 'm < 40000 AND m > 30000' },
    { Id: 'm', MetricStat, ReturnData: false },
  ]
  await call('PutMetricAlarm', {
    AlarmName: 'a',
    Metrics,
    EvaluationPeriods: 1,
    Threshold: 0,
    ComparisonOperator: 'GreaterThanThreshold',
  })
  gauges.push({ of: [GAUGE], value: 0, kind: 'countdown' })
  t.is((await forward(24 * HOUR)).length, 3)
})

test('a value that occurs once counts for its minute, and not for the rest of a jump', async (t) => {
  const { call, forward, gauges, now } = await cloudWatchWorld()
  const StartTime = now() - 10e6
  gauges.push({ of: [GAUGE], value: 1, kind: 'once' })
  await forward(600)
  gauges.pop()
  const input = { Namespace, MetricName: 'Gauge', StartTime, EndTime: now() + 60e6, Period: 60 }
  const { Datapoints = [] } = await call('GetMetricStatistics', { ...input, Statistics: ['Sum'] })
  t.deepEqual(
    Datapoints.map(({ Timestamp, Sum }) => [Timestamp, Sum]),
    [[StartTime, 1]],
  )
})

test('minutes in which the process stalled are no jump, and have no data', async (t) => {
  const { call, clock, forward, gauges, now } = await cloudWatchWorld()
  const StartTime = now() - 10e6
  gauges.push({ of: [GAUGE], value: 1 })
  await forward(0)
  await clock.advance(600_000)
  const input = { Namespace, MetricName: 'Gauge', StartTime, EndTime: now() + 60e6, Period: 60 }
  t.is((await call('GetMetricStatistics', { ...input, Statistics: ['Sum'] })).Datapoints?.length, 2)
})
