import { gzipSync } from 'node:zlib'
import { CloudWatch, type PutMetricAlarmInput, ResourceNotFound } from '@aws-sdk/client-cloudwatch'
import { AwsJson1_0Protocol, AwsQueryProtocol, AwsSmithyRpcV2CborProtocol } from '@aws-sdk/core/protocols'
import test from 'ava'
import { sharedOwner } from '../support/shared-instance.ts'
import { REGION, startWithClients } from '../aws-api/with-clients.ts'
import { sendRaw, signedFor } from '../support/raw-aws.ts'

const instance = await startWithClients(sharedOwner(test))

const PROTOCOLS = [
  ['JSON', AwsJson1_0Protocol, '111111111111'],
  ['the query protocol', AwsQueryProtocol, '222222222222'],
  ['CBOR', AwsSmithyRpcV2CborProtocol, '333333333333'],
] as const

const ALARM: PutMetricAlarmInput = {
  AlarmName: 'slow <&> é',
  AlarmDescription: 'Orders take long',
  ActionsEnabled: false,
  OKActions: [],
  AlarmActions: ['arn:aws:sns:us-east-1:000000000000:ops'],
  InsufficientDataActions: [],
  EvaluationPeriods: 3,
  DatapointsToAlarm: 2,
  Threshold: 0.25,
  ComparisonOperator: 'GreaterThanThreshold',
  TreatMissingData: 'notBreaching',
  Metrics: [
    {
      Id: 'm',
      ReturnData: false,
      MetricStat: {
        Metric: { Namespace: 'Shop', MetricName: 'Latency', Dimensions: [{ Name: 'Part', Value: '0' }] },
        Period: 60,
        Stat: 'p90',
      },
    },
    { Id: 'e', Expression: 'm / 1000', Label: 'seconds', ReturnData: true },
  ],
}

for (const [title, protocol, account] of PROTOCOLS) {
  const credentials = { accessKeyId: account, secretAccessKey: 'any' }
  // The SDK compresses large bodies, but over CBOR it then sends the uncompressed length.
  const disableRequestCompression = title === 'CBOR'
  const client = new CloudWatch({
    endpoint: instance.endpoint,
    region: REGION,
    credentials,
    protocol,
    disableRequestCompression,
    maxAttempts: 1,
  })

  test(`over ${title}, the SDK publishes 1,000 metrics, and reads statistics and math`, async (t) => {
    const Timestamp = new Date(Math.floor(Date.now() / 60_000) * 60_000)
    const metricOf = (part: number) => ({ MetricName: 'Latency', Dimensions: [{ Name: 'Part', Value: String(part) }] })
    const MetricData = Array.from({ length: 1000 }, (_, part) => ({
      ...metricOf(part),
      Timestamp,
      Values: [100, 200.5, 1000],
      Counts: [7, 2, 1],
      Unit: 'Milliseconds' as const,
    }))
    await client.putMetricData({ Namespace: 'Shop', MetricData })
    const range = { StartTime: Timestamp, EndTime: new Date(Timestamp.getTime() + 60_000) }
    const last = { Namespace: 'Shop', ...metricOf(999) }
    const { Datapoints } = await client.getMetricStatistics({
      ...last,
      ...range,
      Period: 60,
      Statistics: ['Sum', 'SampleCount'],
    })
    t.deepEqual(Datapoints, [{ Timestamp, Sum: 2101, SampleCount: 10, Unit: 'Milliseconds' }])
    const tail = await client.getMetricStatistics({ ...last, ...range, Period: 60, ExtendedStatistics: ['p50', 'p99'] })
    t.deepEqual(tail.Datapoints?.[0]?.ExtendedStatistics, { p50: 100, p99: 1000 })
    const { MetricDataResults } = await client.getMetricData({ ...range, MetricDataQueries: ALARM.Metrics })
    t.deepEqual(MetricDataResults, [
      { Id: 'e', Label: 'seconds', Timestamps: [Timestamp], Values: [0.2005], StatusCode: 'Complete' },
    ])
    t.deepEqual((await client.listMetrics({ Dimensions: last.Dimensions })).Metrics, [last])
  })

  test(`over ${title}, DescribeAlarms returns every member that was put`, async (t) => {
    const Tags = [{ Key: 'team', Value: 'blue' }]
    const AlarmNames = [ALARM.AlarmName!]
    await client.putMetricAlarm({ ...ALARM, Tags })
    const { MetricAlarms: [alarm, ...others] = [] } = await client.describeAlarms({})
    t.like(alarm, { ...ALARM, AlarmArn: `arn:aws:cloudwatch:${REGION}:${account}:alarm:${ALARM.AlarmName}` })
    t.deepEqual(others, [])
    t.deepEqual((await client.listTagsForResource({ ResourceARN: alarm?.AlarmArn })).Tags, Tags)
    await client.enableAlarmActions({ AlarmNames })
    t.true((await client.describeAlarms({ AlarmNames })).MetricAlarms?.[0]?.ActionsEnabled)
    await client.deleteAlarms({ AlarmNames: [...AlarmNames, 'unknown'] })
    const { AlarmHistoryItems = [] } = await client.describeAlarmHistory({ HistoryItemType: 'ConfigurationUpdate' })
    t.deepEqual(
      AlarmHistoryItems.map(({ HistorySummary = '' }) => HistorySummary.split(' ').at(-1)),
      ['deleted', 'updated', 'created'],
    )
  })

  test(`over ${title}, errors arrive with their types and causes`, async (t) => {
    const state = { AlarmName: 'unknown', StateValue: 'OK', StateReason: 'a drill' } as const
    const error = await t.throwsAsync(client.setAlarmState(state), { instanceOf: ResourceNotFound })
    t.like(error, { message: 'There is no alarm unknown.', $metadata: { httpStatusCode: 404 } })
    await t.throwsAsync(
      client.putMetricData({ Namespace: 'AWS/CloudHSM', MetricData: [{ MetricName: 'a', Value: 1 }] }),
      {
        name: 'InvalidParameterValueException',
      },
    )
    await t.throwsAsync(client.putMetricAlarm({ ...ALARM, EvaluationPeriods: 0 }), {
      message: /^1 validation error detected/,
    })
    await t.throwsAsync(client.listDashboards({}), { message: /does not have the operation ListDashboards/ })
  })
}

test('a compressed body that is corrupt or expands beyond the limit is rejected with the reason', async (t) => {
  const send = async (body: Uint8Array, more = {}) => {
    const headers = {
      ...signedFor('monitoring'),
      'smithy-protocol': 'rpc-v2-cbor',
      'content-type': 'application/cbor',
      ...more,
    }
    const path = '/service/GraniteServiceVersion20100801/operation/PutMetricData'
    const answer = await sendRaw(instance.endpoint, { method: 'POST', path, headers, body })
    t.is(answer.status, 400)
    return answer.body
  }
  t.regex(await send(Uint8Array.of(0xbf, 0x61)), /not valid CBOR/)
  t.regex(await send(new Uint8Array(500_000).fill(0x81)), /not valid CBOR/)
  t.regex(await send(gzipSync(new Uint8Array(50_000_000)), { 'content-encoding': 'gzip' }), /more than 2097152 bytes/)
})
