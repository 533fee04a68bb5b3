import test, { type ExecutionContext } from 'ava'
import { awsError, type Input } from '@hsmlab/aws-front'
import { ACCOUNT, memoryLogs } from './memory-logs.ts'

const GROUP = { logGroupName: 'app' }
const ARN = `arn:aws:logs:us-east-1:${ACCOUNT}:log-group:app`
const kmsKeyId = `arn:aws:kms:us-east-1:${ACCOUNT}:key/1234`
const INVALID = 'InvalidParameterException'

const withGroup = async (t: ExecutionContext, settings: Input = {}) => {
  const { call, kms } = await memoryLogs(t)
  t.deepEqual(await call('CreateLogGroup', { ...GROUP, ...settings }), {})
  const listed = async (operation: string, member: string, input?: Input) =>
    ((await call(operation, input)) as Input)[member] as ReadonlyArray<Input>
  return {
    call,
    kms,
    described: async () => (await listed('DescribeLogGroups', 'logGroups'))[0],
    filterNames: async (input: Input) =>
      (await listed('DescribeMetricFilters', 'metricFilters', input)).map((filter) => filter['filterName']),
  }
}

test('the name of a log group is in use until the group is deleted', async (t) => {
  const { call, described } = await withGroup(t)
  t.like(await described(), { ...GROUP, arn: `${ARN}:*`, logGroupClass: 'STANDARD' })
  t.is(await call('CreateLogGroup', GROUP), 'ResourceAlreadyExistsException')
  t.deepEqual(await call('DeleteLogGroup', GROUP), {})
  t.is(await call('DeleteLogGroup', GROUP), 'ResourceNotFoundException')
  t.deepEqual(await call('CreateLogGroup', GROUP), {})
})

test('a log group name must not start with aws/', async (t) => {
  const { call } = await memoryLogs(t)
  t.is(await call('CreateLogGroup', { logGroupName: 'aws/app' }), INVALID)
})

test('another account cannot list or change a log group', async (t) => {
  const { call } = await withGroup(t)
  const other = '444455556666'
  t.deepEqual(await call('DescribeLogGroups', {}, other), { logGroups: [], nextToken: undefined })
  t.is(await call('TagResource', { resourceArn: ARN, tags: { a: '1' } }, other), 'ResourceNotFoundException')
})

test('deletion protection blocks DeleteLogGroup until it is turned off', async (t) => {
  const { call } = await withGroup(t, { deletionProtectionEnabled: true })
  t.is(await call('DeleteLogGroup', GROUP), 'ValidationException')
  await call('PutLogGroupDeletionProtection', { logGroupIdentifier: ARN, deletionProtectionEnabled: false })
  t.deepEqual(await call('DeleteLogGroup', GROUP), {})
})

test('the retention must be one of the periods that AWS lists', async (t) => {
  const { call, described } = await withGroup(t)
  t.is(await call('PutRetentionPolicy', { ...GROUP, retentionInDays: 2 }), INVALID)
  await call('PutRetentionPolicy', { ...GROUP, retentionInDays: 30 })
  t.like(await described(), { retentionInDays: 30 })
  await call('DeleteRetentionPolicy', GROUP)
  t.like(await described(), { retentionInDays: undefined })
})

test('the tag operations by name and by ARN work on the same tags', async (t) => {
  const { call } = await withGroup(t, { tags: { a: '1', b: '1' } })
  await call('TagResource', { resourceArn: ARN, tags: { c: '2' } })
  await call('TagLogGroup', { ...GROUP, tags: { d: '3' } })
  await call('UntagResource', { resourceArn: ARN, tagKeys: ['a'] })
  await call('UntagLogGroup', { ...GROUP, tags: ['b'] })
  t.deepEqual(await call('ListTagsLogGroup', GROUP), { tags: { c: '2', d: '3' } })
  t.deepEqual(await call('ListTagsForResource', { resourceArn: ARN }), { tags: { c: '2', d: '3' } })
})

test('the tag operations by ARN refuse a name, and an ARN that ends with :*', async (t) => {
  const { call } = await withGroup(t)
  for (const resourceArn of [GROUP.logGroupName, `${ARN}:*`]) {
    t.is(await call('ListTagsForResource', { resourceArn }), 'ValidationException')
    t.is(await call('TagResource', { resourceArn, tags: { a: '1' } }), 'ValidationException')
    t.is(await call('UntagResource', { resourceArn, tagKeys: ['a'] }), 'ValidationException')
  }
})

test('a reserved tag key and a 51st tag are refused', async (t) => {
  const { call } = await withGroup(t)
  const tag = (tags: Input) => call('TagResource', { resourceArn: ARN, tags })
  t.is(await tag({ 'aws:a': '1' }), INVALID)
  t.deepEqual(await tag(Object.fromEntries(Array.from({ length: 50 }, (_, at) => [`tag${at}`, '']))), {})
  t.is(await tag({ more: '' }), INVALID)
})

test('AssociateKmsKey tests the key as the service principal, with the group as encryption context', async (t) => {
  const { call, kms, described } = await withGroup(t)
  await call('AssociateKmsKey', { ...GROUP, kmsKeyId })
  t.like(kms.calls, [
    {
      operation: 'GenerateDataKey',
      caller: 'logs.us-east-1.amazonaws.com',
      EncryptionContext: { 'aws:logs:arn': ARN },
    },
  ])
  t.like(await described(), { kmsKeyId })
  await call('DisassociateKmsKey', GROUP)
  t.like(await described(), { kmsKeyId: undefined })
})

test('a KMS key that the service cannot use is refused', async (t) => {
  const { call, kms } = await withGroup(t)
  t.is(await call('AssociateKmsKey', { ...GROUP, kmsKeyId: 'alias/logs' }), INVALID)
  kms.error = awsError('AccessDeniedException', 'denied')
  t.is(await call('CreateLogGroup', { logGroupName: 'other', kmsKeyId }), 'AccessDeniedException')
  kms.error = awsError('DisabledException', 'disabled')
  t.is(await call('AssociateKmsKey', { ...GROUP, kmsKeyId }), INVALID)
})

const filter = (filterName: string, transformation: Input = {}): Input => ({
  ...GROUP,
  filterName,
  filterPattern: 'ERROR',
  metricTransformations: [{ metricNamespace: 'App', metricName: filterName, metricValue: '1', ...transformation }],
})

test('metric filters are listed by name prefix and by metric', async (t) => {
  const { call, filterNames } = await withGroup(t)
  for (const name of ['logins', 'errors', 'logouts']) await call('PutMetricFilter', filter(name))
  t.deepEqual(await filterNames({ ...GROUP, filterNamePrefix: 'log' }), ['logins', 'logouts'])
  t.deepEqual(await filterNames({ metricNamespace: 'App', metricName: 'errors' }), ['errors'])
})

test('a deleted metric filter is no longer found', async (t) => {
  const { call, filterNames } = await withGroup(t)
  await call('PutMetricFilter', filter('errors'))
  await call('DeleteMetricFilter', { ...GROUP, filterName: 'errors' })
  t.deepEqual(await filterNames(GROUP), [])
  t.is(await call('DeleteMetricFilter', { ...GROUP, filterName: 'errors' }), 'ResourceNotFoundException')
})

for (const [what, transformation] of [
  ['a namespace of AWS', { metricNamespace: 'AWS/KMS' }],
  ['a field as the value if the pattern has no fields', { metricValue: '$size' }],
  ['dimensions if the pattern has no fields', { dimensions: { user: '$user' } }],
] as const) {
  test(`PutMetricFilter refuses ${what}`, async (t) => {
    const { call } = await withGroup(t)
    t.is(await call('PutMetricFilter', filter('errors', transformation)), INVALID)
  })
}

test('a log group has at most 100 metric filters, and each can still be replaced', async (t) => {
  const { call } = await withGroup(t)
  for (let at = 0; at < 100; at += 1) await call('PutMetricFilter', filter(`filter${at}`))
  t.is(await call('PutMetricFilter', filter('more')), 'LimitExceededException')
  t.deepEqual(await call('PutMetricFilter', filter('filter0')), {})
})

test('TestMetricFilter returns the matching messages, numbered from 1', async (t) => {
  const { call } = await memoryLogs(t)
  t.deepEqual(await call('TestMetricFilter', { filterPattern: 'ERROR', logEventMessages: ['ok', 'an ERROR'] }), {
    matches: [{ eventNumber: 2, eventMessage: 'an ERROR', extractedValues: {} }],
  })
})
