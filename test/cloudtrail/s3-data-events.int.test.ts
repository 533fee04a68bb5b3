import { gunzipSync } from 'node:zlib'
import test from 'ava'
import { bucketWith, keysIn, s3At } from '../s3/sdk.ts'
import { until } from '../support/until.ts'
import { startInstance } from '../support/instance.ts'
import { callJson, deliveryPolicy, type TrailRecord } from './calls.ts'

const [OWNER, GUEST] = ['000000000000', '444455556666']

test('a trail on a bucket records copies into it, listings, DeleteObjects, and allowed and denied reads by outsiders', async (t) => {
  const { endpoint } = (await startInstance(t, { args: ['--empty'] })).ready
  const [s3, guest] = [s3At(endpoint), s3At(endpoint, GUEST)]
  const [logs, Bucket, other] = [await bucketWith(s3), await bucketWith(s3), await bucketWith(s3, 'file')]
  const arn = `arn:aws:s3:::${Bucket}`
  await s3.putBucketPolicy({ Bucket: logs, Policy: deliveryPolicy(logs) })
  const Statement = { Effect: 'Allow', Principal: { AWS: GUEST }, Action: 's3:GetObject', Resource: `${arn}/file` }
  await s3.putBucketPolicy({ Bucket, Policy: JSON.stringify({ Version: '2012-10-17', Statement }) })
  await callJson(endpoint, 'cloudtrail', 'CreateTrail', { Name: 'one', S3BucketName: logs })
  const DataResources = [{ Type: 'AWS::S3::Object', Values: [`${arn}/`] }]
  const EventSelectors = [{ IncludeManagementEvents: false, DataResources }]
  await callJson(endpoint, 'cloudtrail', 'PutEventSelectors', { TrailName: 'one', EventSelectors })
  await callJson(endpoint, 'cloudtrail', 'StartLogging', { Name: 'one' })

  await s3.copyObject({ Bucket, Key: 'file', CopySource: `${other}/file` })
  const { UploadId } = await s3.createMultipartUpload({ Bucket, Key: 'parts' })
  await s3.uploadPartCopy({ Bucket, Key: 'parts', UploadId, PartNumber: 1, CopySource: `${other}/file` })
  await s3.headObject({ Bucket: other, Key: 'file' })
  await (await guest.getObject({ Bucket, Key: 'file' })).Body?.transformToString()
  await t.throwsAsync(guest.getObject({ Bucket, Key: 'secret' }), { name: 'AccessDenied' })
  t.is((await fetch(`${endpoint}/${Bucket}/file`)).status, 403)
  await s3.listObjectsV2({ Bucket, Prefix: 'f' })
  await s3.deleteObjects({ Bucket, Delete: { Objects: [{ Key: 'file' }] } })

  const delivered = async (): Promise<ReadonlyArray<TrailRecord>> => {
    const files = (await keysIn(s3, logs)).filter((key) => key.endsWith('.gz'))
    const bodies = await Promise.all(
      files.map(async (Key) => (await s3.getObject({ Bucket: logs, Key })).Body?.transformToByteArray()),
    )
    return bodies.flatMap(
      (body = Buffer.of()) => (JSON.parse(gunzipSync(body).toString()) as { Records: TrailRecord[] }).Records,
    )
  }
  const records = await until(delivered, (all) => all.some(({ eventName }) => eventName === 'DeleteObjects'))
  const named = (name: string) => records.filter(({ eventName }) => eventName === name)
  const summaries = records.map(({ eventName, userIdentity }) => `${eventName} by ${String(userIdentity['accountId'])}`)
  const ofOwner = ['CopyObject', 'CreateMultipartUpload', 'DeleteObjects', 'ListObjects', 'UploadPartCopy']
  const reads = [GUEST, GUEST, 'anonymous'].map((account) => `GetObject by ${account}`)
  t.deepEqual(summaries.sort(), [...ofOwner.map((name) => `${name} by ${OWNER}`), ...reads].sort())
  t.like(named('CopyObject'), [
    { resources: [{ ARN: `${arn}/file` }, { ARN: arn }, { ARN: `arn:aws:s3:::${other}/file` }] },
  ])
  t.like(named('DeleteObjects'), [
    {
      requestParameters: { bucketName: Bucket, delete: '' },
      resources: [{ ARNPrefix: `${arn}/` }, { accountId: OWNER }],
    },
  ])
})
