import { gunzipSync } from 'node:zlib'
import test from 'ava'
import { bucketWith, keysIn, s3At } from '../s3/sdk.ts'
import { startInstance } from '../support/instance.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { until } from '../support/until.ts'
import { callJson, callQuery, deliveryPolicy, history } from './calls.ts'

const instance = shareInstance(test, { args: ['--empty'] })

const by = (AttributeKey: string, AttributeValue: string): object => ({
  LookupAttributes: [{ AttributeKey, AttributeValue }],
})

/** The event names of the matching changes, oldest first. A change is recorded before its call returns. */
const changes = async (key: string, value: string): Promise<ReadonlyArray<string>> => {
  const found = await history((await instance()).ready.endpoint, by(key, value))
  return found.flatMap(({ eventName, readOnly }) => (readOnly ? [] : [eventName])).toReversed()
}

const idIn = (xml: string, name: string): string => new RegExp(`<${name}>([^<]+)`).exec(xml)?.[1] ?? ''

test("a bucket is found by its name and its ARN, under CloudTrail's event names", async (t) => {
  const { endpoint } = (await instance()).ready
  const s3 = s3At(endpoint)
  const Bucket = await bucketWith(s3)
  const Rules = [{ Status: 'Enabled' as const, Filter: {}, Expiration: { Days: 3 } }]
  await s3.putBucketLifecycleConfiguration({ Bucket, LifecycleConfiguration: { Rules } })
  await s3.putPublicAccessBlock({ Bucket, PublicAccessBlockConfiguration: { BlockPublicAcls: true } })
  await s3.deletePublicAccessBlock({ Bucket })
  const names = ['CreateBucket', 'PutBucketLifecycle', 'PutBucketPublicAccessBlock', 'DeleteBucketPublicAccessBlock']
  t.deepEqual(await changes('ResourceName', Bucket), names)
  t.deepEqual(await changes('ResourceName', `arn:aws:s3:::${Bucket}`), names)
  t.deepEqual(await changes('ResourceName', Bucket.slice(1)), [])
  t.deepEqual(await changes('EventName', 'PutBucketLifecycleConfiguration'), [])
  t.like(await callJson(endpoint, 'cloudtrail', 'LookupEvents', by('EventName', 'PutBucketLifecycle')), {
    Events: [{ Resources: [{ ResourceType: 'AWS::S3::Bucket', ResourceName: Bucket }] }],
  })
})

test('a volume, its snapshot and its key are found by their ids', async (t) => {
  const { endpoint } = (await instance()).ready
  const ec2 = (Action: string, more: Record<string, string>) =>
    callQuery(endpoint, 'ec2', { Action, Version: '2016-11-15', ...more })
  const { KeyId } = (await callJson<{ KeyMetadata: { KeyId: string } }>(endpoint, 'kms', 'CreateKey')).KeyMetadata
  const volume = { AvailabilityZone: 'us-east-1a', Size: '1', Encrypted: 'true', KmsKeyId: KeyId }
  const VolumeId = idIn(await ec2('CreateVolume', volume), 'volumeId')
  await ec2('CreateTags', { 'ResourceId.1': VolumeId, 'Tag.1.Key': 'team', 'Tag.1.Value': 'a' })
  const plain = idIn(await ec2('CreateVolume', { AvailabilityZone: 'us-east-1a', Size: '1' }), 'volumeId')
  const snapshot = idIn(await ec2('CreateSnapshot', { VolumeId: plain }), 'snapshotId')
  t.deepEqual(await changes('ResourceName', VolumeId), ['CreateVolume', 'CreateTags'])
  t.deepEqual(await changes('ResourceName', plain), ['CreateVolume', 'CreateSnapshot'])
  t.deepEqual(await changes('ResourceName', snapshot), ['CreateSnapshot'])
  t.deepEqual(await changes('ResourceType', 'AWS::EC2::Snapshot'), ['CreateSnapshot'])
  const ofKey = await changes('ResourceName', KeyId)
  t.true(ofKey.includes('CreateKey') && ofKey.includes('CreateVolume'), ofKey.join())
})

test('trails, clusters and databases are found by their names, also in refused calls', async (t) => {
  const { endpoint } = (await instance()).ready
  const s3 = s3At(endpoint)
  const Bucket = await bucketWith(s3)
  await s3.putBucketPolicy({ Bucket, Policy: deliveryPolicy(Bucket) })
  const { TrailARN } = await callJson(endpoint, 'cloudtrail', 'CreateTrail', { Name: 'books', S3BucketName: Bucket })
  await callJson(endpoint, 'cloudtrail', 'DeleteTrail', { Name: TrailARN })
  t.deepEqual(await changes('ResourceName', 'books'), ['CreateTrail', 'DeleteTrail'])

  const subnet = idIn(
    await callQuery(endpoint, 'ec2', { Action: 'DescribeSubnets', Version: '2016-11-15' }),
    'subnetId',
  )
  const cluster = { HsmType: 'hsm2m.medium', Mode: 'FIPS', SubnetIds: [subnet] }
  const created = await callJson<{ Cluster: { ClusterId: string } }>(endpoint, 'cloudhsm', 'CreateCluster', cluster)
  t.true((await changes('ResourceName', created.Cluster.ClusterId)).includes('CreateCluster'))

  const rds = {
    Action: 'CreateDBSnapshot',
    Version: '2014-10-31',
    DBInstanceIdentifier: 'shop',
    DBSnapshotIdentifier: 'monday',
  }
  await t.throwsAsync(callQuery(endpoint, 'rds', rds), { message: /DBInstanceNotFound/ })
  const redshift = { Action: 'PauseCluster', Version: '2012-12-01', ClusterIdentifier: 'sales' }
  await t.throwsAsync(callQuery(endpoint, 'redshift', redshift), { message: /ClusterNotFound/ })
  t.deepEqual(await changes('ResourceName', 'shop'), ['CreateDBSnapshot'])
  t.deepEqual(await changes('ResourceName', 'monday'), ['CreateDBSnapshot'])
  t.deepEqual(await changes('ResourceName', 'sales'), ['PauseCluster'])
})

/** Calls ListObjectsV2, and returns the log files of a trail that selects this operation. */
const delivered = async (endpoint: string): Promise<string> => {
  const s3 = s3At(endpoint)
  const [logs, Bucket] = [await bucketWith(s3), await bucketWith(s3)]
  await s3.putBucketPolicy({ Bucket: logs, Policy: deliveryPolicy(logs) })
  await callJson(endpoint, 'cloudtrail', 'CreateTrail', { Name: 'lists', S3BucketName: logs })
  const FieldSelectors = [
    { Field: 'eventCategory', Equals: ['Data'] },
    { Field: 'resources.type', Equals: ['AWS::S3::Object'] },
    { Field: 'eventName', Equals: ['ListObjectsV2', 'DeleteObject'] },
  ]
  await callJson(endpoint, 'cloudtrail', 'PutEventSelectors', {
    TrailName: 'lists',
    AdvancedEventSelectors: [{ FieldSelectors }],
  })
  await callJson(endpoint, 'cloudtrail', 'StartLogging', { Name: 'lists' })
  await s3.listObjectsV2({ Bucket })
  await s3.deleteObject({ Bucket, Key: 'last' })
  const textOf = async (Key: string): Promise<string> =>
    gunzipSync((await (await s3.getObject({ Bucket: logs, Key })).Body?.transformToByteArray()) ?? '').toString()
  const read = async (): Promise<string> =>
    (await Promise.all((await keysIn(s3, logs)).filter((key) => key.endsWith('.gz')).map(textOf))).join()
  return until(read, (text) => text.includes('"DeleteObject"'))
}

test("a trail that selects by operation name receives the events under CloudTrail's event name only if its rule is off", async (t) => {
  const [usual, lenient] = await Promise.all([
    instance(),
    startInstance(t, { args: ['--empty', '--allow-rule', 'selector-name'] }),
  ])
  t.regex(await delivered(lenient.ready.endpoint), /"eventName":"ListObjects"/)
  t.notRegex(await delivered(usual.ready.endpoint), /ListObjects/)
})
