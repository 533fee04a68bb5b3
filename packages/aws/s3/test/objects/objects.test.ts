import { createHash } from 'node:crypto'
import type { DefaultRetention, GetObjectCommandOutput } from '@aws-sdk/client-s3'
import test from 'ava'
import { shareLab } from '../support/s3-lab.ts'

const shared = shareLab(test)
const DAY_MILLIS = 86_400_000
const DIGITS = '123456789'

const setUp = async (ObjectLockEnabledForBucket?: true) => {
  const { owner, newBucket } = await shared()
  const Bucket = await newBucket({ ObjectLockEnabledForBucket })
  return { s3: owner.s3, Bucket, object: { Bucket, Key: '../a//b' } }
}
const textOf = ({ Body }: GetObjectCommandOutput) => Body?.transformToString()

test('a versioned bucket keeps old versions, and a delete marker hides them', async (t) => {
  const { s3, Bucket, object } = await setUp()
  await s3.putBucketVersioning({ Bucket, VersioningConfiguration: { Status: 'Enabled' } })
  const { VersionId } = await s3.putObject({ ...object, Body: 'one', Metadata: { from: 'test' } })
  await s3.putObject({ ...object, Body: 'two' })
  t.like(await s3.deleteObject(object), { DeleteMarker: true })
  await t.throwsAsync(s3.getObject(object), { name: 'NoSuchKey' })
  const first = await s3.getObject({ ...object, VersionId })
  t.like(first, { Metadata: { from: 'test' }, VersionId, ContentLength: 3 })
  t.is(await textOf(first), 'one')
  const { Versions, DeleteMarkers } = await s3.listObjectVersions({ Bucket })
  t.deepEqual([Versions?.length, DeleteMarkers?.length], [2, 1])
  await t.throwsAsync(s3.deleteBucket({ Bucket }), { name: 'BucketNotEmpty' })
})

test('the ETag of an object under SSE-S3 is its MD5', async (t) => {
  const { s3, object } = await setUp()
  const put = await s3.putObject({ ...object, Body: DIGITS, ChecksumAlgorithm: 'SHA256' })
  t.like(put, { ETag: '"25f9e794323b453885f5181f1b624d0b"', ChecksumType: 'FULL_OBJECT' })
})

test('PutObject with If-None-Match does not overwrite an object', async (t) => {
  const { s3, object } = await setUp()
  const put = () => s3.putObject({ ...object, Body: DIGITS, IfNoneMatch: '*' })
  await put()
  await t.throwsAsync(put(), { name: 'PreconditionFailed' })
})

test('GetObject returns 304 if If-None-Match has the current ETag', async (t) => {
  const { s3, object } = await setUp()
  const { ETag: IfNoneMatch } = await s3.putObject({ ...object, Body: DIGITS })
  t.like(await t.throwsAsync(s3.getObject({ ...object, IfNoneMatch })), { $metadata: { httpStatusCode: 304 } })
})

test('GetObject returns a range, and refuses a range that starts after the last byte', async (t) => {
  const { s3, object } = await setUp()
  await s3.putObject({ ...object, Body: DIGITS })
  const end = await s3.getObject({ ...object, Range: 'bytes=-2' })
  t.is(end.ContentRange, 'bytes 7-8/9')
  t.is(await textOf(end), '89')
  await t.throwsAsync(s3.getObject({ ...object, Range: 'bytes=9-' }), { name: 'InvalidRange' })
})

test('a checksum in a trailer is verified', async (t) => {
  const { Bucket } = await setUp()
  const { sendRaw } = await shared()
  const headers = {
    'x-amz-content-sha256': 'STREAMING-UNSIGNED-PAYLOAD-TRAILER',
    'x-amz-decoded-content-length': '9',
    'content-encoding': 'aws-chunked',
    'x-amz-trailer': 'x-amz-checksum-sha256',
  }
  const put = (checksum: string) =>
    sendRaw('PUT', `/${Bucket}/k`, `9\r\n${DIGITS}\r\n0\r\nx-amz-checksum-sha256:${checksum}\r\n\r\n`, headers)
  t.regex(await put(`${'A'.repeat(43)}=`), /^400 .*<Code>BadDigest</s)
  t.regex(await put(createHash('sha256').update(DIGITS).digest('base64')), /^200 /)
})

test('an object under SSE-C can be read only with the same key', async (t) => {
  const { s3, object } = await setUp()
  const under = (fill: number) => ({
    ...object,
    SSECustomerAlgorithm: 'AES256',
    SSECustomerKey: Buffer.alloc(32, fill).toString('base64'),
  })
  await s3.putBucketEncryption({
    Bucket: object.Bucket,
    ServerSideEncryptionConfiguration: {
      Rules: [
        {
          ApplyServerSideEncryptionByDefault: { SSEAlgorithm: 'AES256' },
          BlockedEncryptionTypes: { EncryptionType: ['NONE'] },
        },
      ],
    },
  })
  await s3.putObject({ ...under(1), Body: DIGITS })
  t.is(await textOf(await s3.getObject(under(1))), DIGITS)
  await t.throwsAsync(s3.getObject(under(2)), { name: 'AccessDenied' })
  await t.throwsAsync(s3.getObject(object), { name: 'InvalidRequest' })
})

const locked = async (lock: object) => {
  const { s3, object } = await setUp(true)
  const { VersionId } = await s3.putObject({ ...object, Body: DIGITS, ...lock })
  return { s3, version: { ...object, VersionId } }
}
const retained = (ObjectLockMode: string) =>
  locked({ ObjectLockMode, ObjectLockRetainUntilDate: new Date(Date.now() + DAY_MILLIS) })
const PROTECTED = { name: 'AccessDenied', message: /object lock/ }

test('a version in governance mode can be deleted only by bypassing the retention', async (t) => {
  const { s3, version } = await retained('GOVERNANCE')
  await t.throwsAsync(s3.deleteObject(version), PROTECTED)
  t.like(await s3.deleteObject({ ...version, BypassGovernanceRetention: true }), { VersionId: version.VersionId })
})

test('the retention of a version in compliance mode cannot be bypassed', async (t) => {
  const { s3, version } = await retained('COMPLIANCE')
  await t.throwsAsync(s3.deleteObject({ ...version, BypassGovernanceRetention: true }), PROTECTED)
})

test('a legal hold protects a version until the hold is removed', async (t) => {
  const { s3, version } = await locked({ ObjectLockLegalHoldStatus: 'ON' })
  await t.throwsAsync(s3.deleteObject({ ...version, BypassGovernanceRetention: true }), PROTECTED)
  await s3.putObjectLegalHold({ ...version, LegalHold: { Status: 'OFF' } })
  await t.notThrowsAsync(s3.deleteObject(version))
})

test('the default retention of a bucket is at most 100 years', async (t) => {
  const { s3, Bucket, object } = await setUp(true)
  const retain = (period: Omit<DefaultRetention, 'Mode'>) => {
    const Rule = { DefaultRetention: { Mode: 'GOVERNANCE', ...period } } as const
    return s3.putObjectLockConfiguration({ Bucket, ObjectLockConfiguration: { ObjectLockEnabled: 'Enabled', Rule } })
  }
  await retain({ Years: 100 })
  for (const period of [{ Years: 101 }, { Days: 36_501 }]) {
    await t.throwsAsync(retain(period), { name: 'InvalidArgument', message: 'Default retention period is too large.' })
  }
  await t.throwsAsync(retain({ Days: 1e300 }), { name: 'MalformedXML' })
  await s3.putObject({ ...object, Body: 'one' })
  const { ObjectLockRetainUntilDate: until } = await s3.headObject(object)
  t.is(Math.round((Number(until) - Date.now()) / DAY_MILLIS), 36_500)
})
