import { randomBytes } from 'node:crypto'
import { CloudWatch } from '@aws-sdk/client-cloudwatch'
import { KMS } from '@aws-sdk/client-kms'
import test from 'ava'
import { importInto } from '../kms/clients.ts'
import { succeeds } from '../support/cluster.ts'
import { startInstance, up } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { around, failedLogins, failsOneLogin, firesAndClears, optionsOf, unhealthy } from './alarms-setup.ts'

test('an alarm fires while a zone is down and then clears, and alarms and data survive kill -9', async (t) => {
  const instance = await startInstance(t, { permanent: true })
  await firesAndClears(t, instance)
  const MetricData = [{ MetricName: 'Orders', Value: 7 }]
  await new CloudWatch(optionsOf(instance)).putMetricData({ Namespace: 'Shop', MetricData })
  await instance.kill()
  t.regex((await instance.hsmlab('replay')).text, /alarm:hsm-lost +OK/)

  const cloudwatch = new CloudWatch(optionsOf(await up(t, instance)))
  const maximumOf = async (Namespace: string, MetricName: string) => {
    const input = { Namespace, MetricName, ...around(), Period: 7200 }
    return (await cloudwatch.getMetricStatistics({ ...input, Statistics: ['Maximum'] })).Datapoints?.[0]?.Maximum
  }
  t.deepEqual([await maximumOf('Shop', 'Orders'), await maximumOf('AWS/CloudHSM', 'HsmUnhealthy')], [7, 1])
  const { AlarmHistoryItems = [] } = await cloudwatch.describeAlarmHistory({ ScanBy: 'TimestampAscending' })
  t.deepEqual(AlarmHistoryItems.map(({ HistorySummary = '' }) => HistorySummary.split(' ').at(-1)).slice(0, 4), [
    'created',
    'OK',
    'ALARM',
    'OK',
  ])
  await succeeds(t, instance, 'replay', '--verify')
})

test('both AWS CLIs list HSM metrics and put alarms, and defective alarms are reported as findings', async (t) => {
  if (!hasTools(t, 'aws', 'aws of Debian')) return
  const instance = await startInstance(t)
  const clusterId = (await instance.status()).clusters[0]?.clusterId ?? ''
  const defective = [
    ['aws', { AlarmName: 'invented', MetricName: 'HsmState' }],
    ['aws of Debian', { AlarmName: 'upside-down', ComparisonOperator: 'LessThanThreshold' }],
  ] as const
  for (const [tool, changes] of defective) {
    const aws = async (...args: ReadonlyArray<string>): Promise<string> => {
      const options = ['--endpoint-url', instance.ready.endpoint, '--output', 'text', 'cloudwatch']
      return (await run(toolOf(t, tool), [...options, ...args], { env: instance.env })).text.trim()
    }
    t.is(await aws('list-metrics', '--namespace', 'AWS/CloudHSM', '--query', 'length(Metrics)'), '30')
    t.is(await aws('put-metric-alarm', '--cli-input-json', JSON.stringify({ ...unhealthy(clusterId), ...changes })), '')
    t.regex(
      await aws('set-alarm-state', '--alarm-name', 'none', '--state-value', 'OK', '--state-reason', 'drill'),
      /\(ResourceNotFound\).*There is no alarm none/,
    )
  }
  await new CloudWatch(optionsOf(instance)).putMetricAlarm(unhealthy(clusterId))
  const { text } = await instance.hsmlab('audit', 'findings')
  t.regex(
    text,
    /HIGH +alarm-without-metric: .*\n  invented  alarm-without-metric\/\S+:invented\n.*has no metric HsmState\.[^]*Did you mean HsmUnhealthy\?/,
  )
  t.regex(
    text,
    /HIGH +alarm-with-wrong-rule: .*\n  upside-down  \S+\/\S+:upside-down\n.*holds while all HSMs are healthy/,
  )
  t.notRegex(text, /hsm-lost/)
})

test('a metric filter counts each later failed login once, even across a restart, and triggers an alarm', async (t) => {
  if (!hasTools(t, 'aws')) return
  const instance = await startInstance(t, { permanent: true })
  const group = ['--log-group-name', `/aws/cloudhsm/${(await instance.status()).clusters[0]?.clusterId}`]
  const logs = async (...args: ReadonlyArray<string>): Promise<string> => {
    const options = ['--endpoint-url', instance.ready.endpoint, '--output', 'text', 'logs']
    return (await run(toolOf(t, 'aws'), [...options, ...args], { env: instance.env })).text.trim()
  }
  const pattern = ['--filter-pattern', 'CN_LOGIN "HSM Error"']
  const failures = async () =>
    Number(await logs('filter-log-events', ...group, ...pattern, '--query', 'length(events)'))
  const failLogin = async (): Promise<number> => {
    await instance.cloudhsmCli({ role: 'crypto-user', pin: 'mallory:password1' }, 'key', 'list')
    return failures()
  }
  const before = await failLogin()
  const metric = { Namespace: 'Hsm', MetricName: 'FailedLogins' }
  const created = [
    '--metric-transformations',
    'metricName=FailedLogins,metricNamespace=Hsm,metricValue=1,defaultValue=0',
  ]
  const put = ['put-metric-filter', ...group, '--filter-name', 'failed', ...created]
  t.regex(await logs(...put, '--filter-pattern', '{ $.a = 1 }'), /does not offer JSON filter patterns/)
  t.is(await logs(...put, ...pattern), '')
  t.is(await logs('describe-metric-filters', '--query', 'metricFilters[].filterName'), 'failed')
  const alarm = { ...unhealthy(''), ...metric, Dimensions: [], EvaluationPeriods: 1 }
  await new CloudWatch(optionsOf(instance)).putMetricAlarm({ ...alarm, TreatMissingData: 'notBreaching' })
  const after = await failLogin()
  t.true(before > 0 && after > before)
  await succeeds(t, instance, 'clock', 'forward', '10m')
  await succeeds(t, instance, 'down')

  const cloudwatch = new CloudWatch(optionsOf(await up(t, instance)))
  const { Datapoints } = await cloudwatch.getMetricStatistics({
    ...metric,
    ...around(),
    Period: 7200,
    Statistics: ['Sum'],
  })
  t.like(Datapoints, [{ Sum: after - before }])
  const { AlarmHistoryItems = [] } = await cloudwatch.describeAlarmHistory({ MaxRecords: 1 })
  t.is(AlarmHistoryItems[0]?.HistorySummary, 'Alarm updated from ALARM to OK')
})

test('KMS counts successful and throttled calls by key', async (t) => {
  const instance = await startInstance(t)
  const [cloudwatch, kms] = [new CloudWatch(optionsOf(instance)), new KMS({ ...optionsOf(instance), maxAttempts: 1 })]
  const [own = '', stored = ''] = [
    (await kms.createKey({})).KeyMetadata?.Arn,
    (await kms.describeKey({ KeyId: 'alias/hsmlab' })).KeyMetadata?.Arn,
  ]
  const Plaintext = Buffer.from('hello')
  await kms.encrypt({ KeyId: own, Plaintext })
  const { CiphertextBlob } = await kms.encrypt({ KeyId: own, Plaintext })
  await kms.reEncrypt({ CiphertextBlob, DestinationKeyId: stored })
  await t.throwsAsync(kms.decrypt({ CiphertextBlob, EncryptionContext: { wrong: 'context' } }))
  await succeeds(t, instance, 'chaos', 'aws', 'kms:Encrypt', '--error', 'ThrottlingException')
  await t.throwsAsync(kms.encrypt({ KeyId: 'alias/hsmlab', Plaintext }), { name: 'ThrottlingException' })

  const { Metrics = [] } = await cloudwatch.listMetrics({ Namespace: 'AWS/KMS' })
  const sums = Metrics.map(async ({ Namespace, MetricName, Dimensions = [] }) => {
    const input = { Namespace, MetricName, Dimensions, ...around(), Period: 7200 }
    const { Datapoints } = await cloudwatch.getMetricStatistics({ ...input, Statistics: ['Sum'] })
    return `${MetricName} ${Dimensions.map(({ Name, Value }) => `${Name}=${Value}`).join()} ${Datapoints?.[0]?.Sum}`
  })
  const [throttled, ...successful] = await Promise.all(sums)
  t.regex(
    throttled ?? '',
    /^CloudHSMKeyStoreThrottle CustomKeyStoreId=cks-\w+,KmsOperation=Encrypt,KeySpec=SYMMETRIC_DEFAULT 1$/,
  )
  t.deepEqual(successful, [
    `SuccessfulRequest SourceKeyArn=${own},DestinationKeyArn=${stored},Operation=ReEncrypt 1`,
    `SuccessfulRequest KeyArn=${own},Operation=Encrypt 2`,
  ])
})

test('only a key whose imported material expires has a countdown, which triggers an alarm in a jump past the expiry', async (t) => {
  const instance = await startInstance(t, { args: ['--empty'] })
  const [cloudwatch, kms] = [new CloudWatch(optionsOf(instance)), new KMS(optionsOf(instance))]
  const create = async () => (await kms.createKey({ Origin: 'EXTERNAL' })).KeyMetadata?.KeyId
  const [expiring, lasting] = [await create(), await create()]
  const ValidTo = new Date(Date.now() + 86_400_000)
  await importInto(kms, lasting, randomBytes(32))
  await importInto(kms, expiring, randomBytes(32), { ExpirationModel: 'KEY_MATERIAL_EXPIRES', ValidTo })

  const metric = { Namespace: 'AWS/KMS', MetricName: 'SecondsUntilKeyMaterialExpiration' }
  const Dimensions = [{ Name: 'KeyId', Value: expiring }]
  t.deepEqual((await cloudwatch.listMetrics(metric)).Metrics, [{ ...metric, Dimensions }])
  const input = { ...metric, Dimensions, ...around(), Period: 7200 }
  const { Datapoints = [] } = await cloudwatch.getMetricStatistics({ ...input, Statistics: ['Maximum'] })
  t.is(Math.round((Datapoints[0]?.Maximum ?? 0) / 3600), 24)

  const rule = { Statistic: 'Minimum', ComparisonOperator: 'LessThanThreshold', Threshold: 600 } as const
  await cloudwatch.putMetricAlarm({ ...unhealthy(''), ...metric, Dimensions, ...rule })
  t.regex((await instance.hsmlab('clock', 'forward', '2d')).text, /from OK to ALARM[^]*from ALARM to INSUFFICIENT_DATA/)
})

test('a metric filter counts the records that arrived directly before its deletion', async (t) => {
  const instance = await startInstance(t)
  const { logs, filter, records } = await failsOneLogin(instance)
  await logs.deleteMetricFilter(filter)
  t.is(
    await until(
      () => failedLogins(instance),
      (count) => count > 0,
    ),
    records,
  )
})

test('a paused controller reports no HSM as unhealthy', async (t) => {
  const instance = await startInstance(t)
  await succeeds(t, instance, 'chaos', 'pause-service', 'controller')
  t.notRegex((await instance.hsmlab('metrics')).text, /hsm_unhealthy_average/)
})
