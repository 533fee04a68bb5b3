import test from 'ava'
import { KEY_ARN, shareLab } from './support/s3-lab.ts'

/** The expected values come from the AWS responses recorded in LocalStack's tests. */

const shared = shareLab(test)
const DAY_MILLIS = 86_400_000
const Key = 'k'

const setUp = async (...keys: ReadonlyArray<string>) => (await shared()).bucketWith(...keys)

test("copying an object to itself switches it to the bucket's KMS key, and back", async (t) => {
  const { s3, Bucket } = await setUp(Key)
  const copy = () => s3.copyObject({ Bucket, Key, CopySource: `${Bucket}/${Key}` })
  await t.throwsAsync(copy(), { name: 'InvalidRequest' })
  const Rules = [{ ApplyServerSideEncryptionByDefault: { SSEAlgorithm: 'aws:kms', KMSMasterKeyID: KEY_ARN } } as const]
  await s3.putBucketEncryption({ Bucket, ServerSideEncryptionConfiguration: { Rules } })
  await copy()
  t.like(await s3.headObject({ Bucket, Key }), { SSEKMSKeyId: KEY_ARN })
  await s3.deleteBucketEncryption({ Bucket })
  t.like(await copy(), { ServerSideEncryption: 'AES256' })
})

test('a listing omits the common prefix that contains its marker', async (t) => {
  const { s3, Bucket } = await setUp('a/1', 'a/2', 'b/1')
  const asked = { Bucket, Delimiter: '/' }
  const lists = [
    await s3.listObjects({ ...asked, Marker: 'a/1' }),
    await s3.listObjectsV2({ ...asked, StartAfter: 'a/1' }),
    await s3.listObjectVersions({ ...asked, KeyMarker: 'a/1' }),
  ]
  for (const { CommonPrefixes } of lists) t.deepEqual(CommonPrefixes, [{ Prefix: 'b/' }])
})

test('responses name the first lifecycle rule that expires an object or aborts an upload', async (t) => {
  const { s3, Bucket } = await setUp('other')
  const usual = { Status: 'Enabled', Filter: { Prefix: Key } } as const
  const Rules = [
    { ...usual, ID: 'late', Expiration: { Days: 30 }, AbortIncompleteMultipartUpload: { DaysAfterInitiation: 1 } },
    { ...usual, ID: 'very soon', Expiration: { Days: 3 } },
  ]
  await s3.putBucketLifecycleConfiguration({ Bucket, LifecycleConfiguration: { Rules } })
  const { Expiration: written } = await s3.putObject({ Bucket, Key, Body: 'x' })
  const { Expiration, LastModified } = await s3.headObject({ Bucket, Key })
  const date = new Date((Math.floor(Number(LastModified) / DAY_MILLIS) + 4) * DAY_MILLIS).toUTCString()
  t.is(Expiration, `expiry-date="${date}", rule-id="very%20soon"`)
  t.is(written, Expiration)
  t.is((await s3.headObject({ Bucket, Key: 'other' })).Expiration, undefined)
  t.like(await s3.createMultipartUpload({ Bucket, Key }), { AbortRuleId: 'late' })
})

test('If-Modified-Since with a date in the future is ignored', async (t) => {
  const { s3, Bucket } = await setUp(Key)
  const { LastModified } = await s3.headObject({ Bucket, Key, IfModifiedSince: new Date(Date.now() + DAY_MILLIS) })
  const refusal = await t.throwsAsync(s3.headObject({ Bucket, Key, IfModifiedSince: LastModified }))
  t.like(refusal, { $metadata: { httpStatusCode: 304 } })
})

test('responses identify versions and delete markers as AWS does', async (t) => {
  const { s3, Bucket } = await setUp(Key)
  const foreign = { Key, VersionId: 'a'.repeat(32) }
  await t.throwsAsync(s3.getObject({ Bucket, ...foreign }), { name: 'InvalidArgument' })
  t.is((await s3.deleteObjects({ Bucket, Delete: { Objects: [foreign] } })).Errors?.[0]?.Code, 'NoSuchVersion')
  await s3.putBucketVersioning({ Bucket, VersioningConfiguration: { Status: 'Suspended' } })
  t.is((await s3.putObject({ Bucket, Key, Body: 'x' })).VersionId, undefined)
  const copy = { Bucket, Key: 'copy', CopySource: `${Bucket}/${Key}` }
  t.like(await s3.copyObject(copy), { VersionId: 'null', CopySourceVersionId: undefined })
  t.like(await t.throwsAsync(s3.getObject({ Bucket, ...foreign })), { name: 'NoSuchVersion', ...foreign })
  await s3.deleteObject({ Bucket, Key })
  const tags = await t.throwsAsync(s3.getObjectTagging({ Bucket, Key }))
  t.like(tags, { name: 'MethodNotAllowed', ResourceType: 'DeleteMarker' })
  await t.throwsAsync(s3.copyObject({ ...copy, CopySource: `${copy.CopySource}?versionId=null` }), {
    name: 'InvalidRequest',
  })
})

test('errors have the codes and members that clients act on', async (t) => {
  const { s3, Bucket } = await setUp(Key)
  const object = { Bucket, Key, Body: 'x' }
  const wrong = 'wrong' as never
  const signedForUs = (await shared()).as('owner', 'US').s3
  const cases: ReadonlyArray<readonly [() => Promise<unknown>, Readonly<Record<string, string>>]> = [
    [() => signedForUs.createBucket({ Bucket }), { name: 'AuthorizationHeaderMalformed', Region: 'us-east-1' }],
    [
      () => s3.createBucket({ Bucket, CreateBucketConfiguration: { LocationConstraint: wrong } }),
      { name: 'InvalidLocationConstraint', LocationConstraint: 'wrong' },
    ],
    [() => s3.putBucketVersioning({ Bucket, VersioningConfiguration: { Status: wrong } }), { name: 'MalformedXML' }],
    [
      () => s3.putBucketVersioning({ Bucket, VersioningConfiguration: {} }),
      { name: 'IllegalVersioningConfigurationException' },
    ],
    [
      () => s3.listObjectsV2({ Bucket, EncodingType: wrong }),
      { name: 'InvalidArgument', ArgumentName: 'encoding-type' },
    ],
    [() => s3.createMultipartUpload({ Bucket, Key, ChecksumAlgorithm: wrong }), { name: 'InvalidRequest' }],
    [() => s3.putObject({ ...object, ChecksumCRC32: 'wrong' }), { name: 'InvalidRequest' }],
    [() => s3.putObject({ ...object, ChecksumCRC32: 'AAAAAA==' }), { name: 'BadDigest' }],
    [() => s3.putObject({ ...object, Tagging: 'aws:a=1' }), { name: 'InvalidTag', TagKey: 'aws:a' }],
    [() => s3.putObject({ ...object, Tagging: 'a=1&a=2' }), { name: 'InvalidArgument' }],
    [() => s3.getBucketPolicy({ Bucket, ExpectedBucketOwner: 'wrong' }), { name: 'InvalidBucketOwnerAWSAccountID' }],
    [() => s3.deleteBucket({ Bucket }), { name: 'BucketNotEmpty', BucketName: Bucket }],
    [
      () => s3.copyObject({ Bucket, Key, CopySource: 'missing/source' }),
      { name: 'NoSuchBucket', BucketName: 'missing' },
    ],
    [() => s3.copyObject({ Bucket, Key, CopySource: `${Bucket}/source` }), { name: 'NoSuchKey', Key: 'source' }],
    [() => s3.listParts({ Bucket, Key, UploadId: 'gone' }), { name: 'NoSuchUpload', UploadId: 'gone' }],
    [() => s3.getObject({ Bucket, Key, PartNumber: 2 }), { name: 'InvalidPartNumber', ActualPartCount: '1' }],
  ]
  for (const [call, expected] of cases) t.like(await t.throwsAsync(call), expected)
})

test('PutBucketTagging returns status 204', async (t) => {
  const { s3, Bucket } = await setUp(Key)
  const tagged = await s3.putBucketTagging({ Bucket, Tagging: { TagSet: [{ Key, Value: '' }] } })
  t.is(tagged.$metadata.httpStatusCode, 204)
})

test('the checksum mode may be in lower case', async (t) => {
  const { s3, Bucket } = await setUp(Key)
  t.like(await s3.headObject({ Bucket, Key, ChecksumMode: 'enabled' as never }), { ChecksumType: 'FULL_OBJECT' })
})

test('a plus sign in a copy source is a space', async (t) => {
  const { s3, Bucket } = await setUp()
  for (const name of ['a b', 'a+b']) await s3.putObject({ Bucket, Key: name, Body: name })
  for (const [source, expected] of [
    ['a+b', 'a b'],
    ['a%2Bb', 'a+b'],
  ]) {
    await s3.copyObject({ Bucket, Key, CopySource: `${Bucket}/${source}` })
    t.is(await (await s3.getObject({ Bucket, Key })).Body?.transformToString(), expected)
  }
})

test('every time in a response is a whole second', async (t) => {
  const { s3, Bucket } = await setUp(Key, 'deleted')
  await s3.putBucketVersioning({ Bucket, VersioningConfiguration: { Status: 'Enabled' } })
  await s3.deleteObject({ Bucket, Key: 'deleted' })
  const { UploadId } = await s3.createMultipartUpload({ Bucket, Key })
  const CopySource = `${Bucket}/${Key}`
  const responses = [
    await s3.copyObject({ Bucket, Key: 'copy', CopySource }),
    await s3.uploadPartCopy({ Bucket, Key, UploadId, PartNumber: 1, CopySource }),
    await s3.listParts({ Bucket, Key, UploadId }),
    await s3.listMultipartUploads({ Bucket }),
    await s3.listObjects({ Bucket }),
    await s3.listObjectsV2({ Bucket }),
    await s3.listObjectVersions({ Bucket }),
    await s3.listBuckets({}),
  ]
  for (const response of responses)
    t.deepEqual(
      [
        ...new Set(
          JSON.stringify(response)
            .match(/:\d\d\.\d{3}Z/g)
            ?.map((time) => time.slice(3)),
        ),
      ],
      ['.000Z'],
    )
})

test('a legal hold is ON, OFF, or was never set', async (t) => {
  const {
    owner: { s3 },
    newBucket,
  } = await shared()
  const object = { Bucket: await newBucket({ ObjectLockEnabledForBucket: true }), Key }
  const holdIs = async (status: string) => {
    t.like(await s3.headObject(object), { ObjectLockLegalHoldStatus: status })
    t.like(await s3.getObjectLegalHold(object), { LegalHold: { Status: status } })
  }
  await s3.putObject({ ...object, Body: 'x' })
  t.is((await s3.headObject(object)).ObjectLockLegalHoldStatus, undefined)
  await t.throwsAsync(s3.getObjectLegalHold(object), { name: 'NoSuchObjectLockConfiguration' })
  for (const Status of ['ON', 'OFF'] as const) {
    await s3.putObjectLegalHold({ ...object, LegalHold: { Status } })
    await holdIs(Status)
    await s3.putObject({ ...object, Body: 'x', ObjectLockLegalHoldStatus: Status })
    await holdIs(Status)
  }
})

test('an object with a retention period needs a checksum', async (t) => {
  const { newBucket, sendRaw } = await shared()
  const path = `/${await newBucket({ ObjectLockEnabledForBucket: true })}/k`
  const retention = {
    'x-amz-object-lock-mode': 'GOVERNANCE',
    'x-amz-object-lock-retain-until-date': '2100-01-01T00:00:00Z',
  }
  t.regex(await sendRaw('PUT', path, 'x'), /^200/)
  t.regex(await sendRaw('PUT', path, 'x', retention), /^400 .*InvalidRequest.*Content-MD5/s)
  t.regex(await sendRaw('PUT', path, 'x', { ...retention, 'content-md5': 'ndTkYSaMgDT1yFZOFVxnpg==' }), /^200/)
})

test("refusals of Object Lock, conditions and encryption have AWS's codes and members", async (t) => {
  const { s3, Bucket } = await setUp(Key)
  const object = { Bucket, Key }
  const invalid = (ArgumentName: string, ArgumentValue?: string) => ({
    name: 'InvalidArgument',
    ArgumentName,
    ArgumentValue,
  })
  const lacking = (Header: string) => ({ name: 'NotImplemented', Header })
  const bypass = invalid('x-amz-bypass-governance-retention')
  const cases: ReadonlyArray<readonly [() => Promise<unknown>, object]> = [
    [() => s3.deleteObject({ ...object, BypassGovernanceRetention: true }), bypass],
    [() => s3.deleteObject({ ...object, BypassGovernanceRetention: false }), bypass],
    [() => s3.deleteObjects({ Bucket, Delete: { Objects: [{ Key }] }, BypassGovernanceRetention: true }), bypass],
    [() => s3.getObjectRetention(object), { name: 'InvalidRequest' }],
    [() => s3.putObjectRetention({ ...object, Retention: { Mode: 'GOVERNANCE' } }), { name: 'MalformedXML' }],
    [() => s3.putObjectLegalHold(object), { name: 'MalformedXML' }],
    [
      () => s3.putObject({ ...object, Body: 'x', ObjectLockMode: 'GOVERNANCE' }),
      invalid('x-amz-object-lock-retain-until-date'),
    ],
    [() => s3.putObject({ ...object, Body: 'x', IfMatch: '*' }), lacking('If-Match')],
    [() => s3.putObject({ ...object, Body: 'x', IfMatch: 'a', IfNoneMatch: '*' }), lacking('If-Match,If-None-Match')],
    [() => s3.deleteObject({ ...object, IfMatchSize: 1 }), lacking('x-amz-if-match-size')],
    [
      () => s3.putObject({ ...object, Body: 'x', SSECustomerAlgorithm: 'AES256' }),
      invalid('x-amz-server-side-encryption'),
    ],
    [
      () => s3.putObject({ ...object, Body: 'x', SSECustomerAlgorithm: 'KMS', ServerSideEncryption: 'AES256' }),
      invalid('x-amz-server-side-encryption', 'AES256'),
    ],
    [() => s3.putBucketPolicy({ Bucket, Policy: '' }), { name: 'MalformedPolicy' }],
    [() => s3.listObjectsV2({ Bucket, ContinuationToken: '!' }), invalid('continuation-token')],
  ]
  for (const [call, expected] of cases) t.like(await t.throwsAsync(call), { ...expected, Resource: undefined })
})

test('a bucket policy must not begin with white space', async (t) => {
  const { s3, Bucket } = await setUp()
  const Statement = { Effect: 'Deny', Principal: '*', Action: 's3:GetObject', Resource: `arn:aws:s3:::${Bucket}/*` }
  const put = (start: string) => s3.putBucketPolicy({ Bucket, Policy: start + JSON.stringify({ Statement }) })
  for (const start of [' ', '\n']) await t.throwsAsync(put(start), { name: 'MalformedPolicy', message: /first byte/ })
  await put('')
})
