import { createHash, randomUUID } from 'node:crypto'
import { ACCOUNT } from '@hsmlab/aws-front/testing'
import { type Clients, get, type Lab } from './lab.ts'
import { bySession, nothing, type Probe } from './probe.ts'

const Key = 'file'
const ETAG = `"${createHash('md5').update('a').digest('hex')}"`
const UNTIL = new Date(Math.floor(Date.now() / 1000) * 1000 + 10 * 86_400_000)
const SSE_C = { SSECustomerAlgorithm: 'AES256', SSECustomerKey: 'k'.repeat(32) }

/** A bucket with Object Lock, and a tagged object in it. */
const stored = async ({ newBucket, owner }: Lab) => {
  const Bucket = await newBucket({ ObjectLockEnabledForBucket: true, ObjectOwnership: 'ObjectWriter' })
  const rule = { ApplyServerSideEncryptionByDefault: { SSEAlgorithm: 'AES256' as const } }
  const Rules = [{ ...rule, BlockedEncryptionTypes: { EncryptionType: ['NONE' as const] } }]
  await owner.s3.putBucketEncryption({ Bucket, ServerSideEncryptionConfiguration: { Rules } })
  const { VersionId } = await owner.s3.putObject({ Bucket, Key, Body: 'a', Tagging: 'class=secret' })
  return { Bucket, VersionId }
}

type Call = (caller: Clients, place: Readonly<{ Bucket: string; Key: string }>, VersionId?: string) => Promise<unknown>

const onObject = (title: string, action: string, values: Probe['values'], call: Call): Probe =>
  bySession(title, `s3:${action}`, values, stored, (caller, { Bucket, VersionId }) =>
    call(caller, { Bucket, Key }, VersionId),
  )

const EXISTING = { 's3:ExistingObjectTag/class': 'secret' }
const VERSION = { 's3:versionid': ['StringLike', '?*'] } as const
const REQUESTED = { 's3:RequestObjectTag/team': 'a', 's3:RequestObjectTagKeys': 'team' }
const RETENTION = {
  's3:object-lock-mode': 'GOVERNANCE',
  's3:object-lock-retain-until-date': ['DateEquals', UNTIL.toISOString()],
  's3:object-lock-remaining-retention-days': '10',
} as const
const HOLD = { 's3:object-lock-legal-hold': 'ON' }
const LOCKED = {
  ObjectLockMode: 'GOVERNANCE',
  ObjectLockRetainUntilDate: UNTIL,
  ObjectLockLegalHoldStatus: 'ON',
} as const

const READS: ReadonlyArray<Probe> = [
  onObject(
    'GetObject',
    'GetObject',
    {
      ...EXISTING,
      's3:authType': 'REST-HEADER',
      's3:signatureversion': 'AWS4-HMAC-SHA256',
      's3:signatureAge': undefined,
      's3:x-amz-content-sha256': createHash('sha256').digest('hex'),
      's3:ResourceAccount': ACCOUNT,
      's3:TlsVersion': ['NumericGreaterThanEquals', '1.2'],
      's3:if-match': undefined,
    },
    async ({ s3 }, place) => (await s3.getObject({ ...place, IfMatch: ETAG })).Body?.transformToString(),
  ),
  onObject(
    'GetObject by a presigned URL',
    'GetObject',
    {
      's3:authType': 'REST-QUERY-STRING',
      's3:signatureAge': ['NumericGreaterThanEquals', '600000'],
      's3:x-amz-content-sha256': 'UNSIGNED-PAYLOAD',
    },
    async ({ presign }, { Bucket }) => get(await presign(`/${Bucket}/${Key}`, 600)),
  ),
  onObject(
    'GetObjectAttributes of a version',
    'GetObjectVersionAttributes',
    { ...EXISTING, ...VERSION },
    ({ s3 }, place, VersionId) => s3.getObjectAttributes({ ...place, VersionId, ObjectAttributes: ['ETag'] }),
  ),
  onObject('GetObjectAcl', 'GetObjectAcl', EXISTING, ({ s3 }, place) => s3.getObjectAcl(place)),
  onObject(
    'the source of CopyObject',
    'GetObjectVersion',
    { ...EXISTING, ...VERSION, 's3:x-amz-copy-source': undefined },
    ({ s3 }, { Bucket }, VersionId) =>
      s3.copyObject({ Bucket, Key: 'copy', CopySource: `${Bucket}/${Key}?versionId=${VersionId}` }),
  ),
  onObject(
    'ListObjectsV2',
    'ListBucket',
    { 's3:prefix': 'a/', 's3:delimiter': '/', 's3:max-keys': '5' },
    ({ s3 }, { Bucket }) => s3.listObjectsV2({ Bucket, Prefix: 'a/', Delimiter: '/', MaxKeys: 5 }),
  ),
]

const GRANTS = {
  GrantFullControl: 's3:x-amz-grant-full-control',
  GrantRead: 's3:x-amz-grant-read',
  GrantReadACP: 's3:x-amz-grant-read-acp',
  GrantWrite: 's3:x-amz-grant-write',
  GrantWriteACP: 's3:x-amz-grant-write-acp',
}

const WRITES: ReadonlyArray<Probe> = [
  onObject(
    'PutObject',
    'PutObject',
    {
      ...REQUESTED,
      ...RETENTION,
      ...HOLD,
      's3:ExistingObjectTag/class': undefined,
      's3:ObjectCreationOperation': 'true',
      's3:if-match': ETAG,
      's3:x-amz-acl': 'private',
      's3:x-amz-storage-class': 'STANDARD_IA',
      's3:x-amz-website-redirect-location': '/other',
      's3:x-amz-server-side-encryption': 'aws:kms',
      's3:x-amz-server-side-encryption-aws-kms-key-id': 'alias/aws/s3',
    },
    ({ s3 }, place) =>
      s3.putObject({
        ...place,
        ...LOCKED,
        Body: 'b',
        Tagging: 'team=a',
        IfMatch: ETAG,
        ACL: 'private',
        StorageClass: 'STANDARD_IA',
        WebsiteRedirectLocation: '/other',
        ServerSideEncryption: 'aws:kms',
        SSEKMSKeyId: 'alias/aws/s3',
      }),
  ),
  onObject(
    'CopyObject',
    'PutObject',
    {
      ...REQUESTED,
      's3:x-amz-copy-source': ['StringLike', '*/file'],
      's3:x-amz-metadata-directive': 'REPLACE',
      's3:if-none-match': '*',
      's3:x-amz-server-side-encryption-customer-algorithm': 'AES256',
    },
    ({ s3 }, { Bucket }) =>
      s3.copyObject({
        ...SSE_C,
        Bucket,
        Key: 'copy',
        CopySource: `${Bucket}/${Key}`,
        IfNoneMatch: '*',
        MetadataDirective: 'REPLACE',
        TaggingDirective: 'REPLACE',
        Tagging: 'team=a',
      }),
  ),
  onObject(
    'CreateMultipartUpload',
    'PutObject',
    { ...REQUESTED, ...HOLD, 's3:ObjectCreationOperation': 'false' },
    ({ s3 }, place) => s3.createMultipartUpload({ ...place, ...LOCKED, Tagging: 'team=a' }),
  ),
  onObject('PutObjectTagging', 'PutObjectTagging', { ...EXISTING, ...REQUESTED }, ({ s3 }, place) =>
    s3.putObjectTagging({ ...place, Tagging: { TagSet: [{ Key: 'team', Value: 'a' }] } }),
  ),
  onObject('PutObjectRetention', 'PutObjectRetention', RETENTION, ({ s3 }, place) =>
    s3.putObjectRetention({ ...place, Retention: { Mode: 'GOVERNANCE', RetainUntilDate: UNTIL } }),
  ),
  onObject('PutObjectLegalHold', 'PutObjectLegalHold', HOLD, ({ s3 }, place) =>
    s3.putObjectLegalHold({ ...place, LegalHold: { Status: 'ON' } }),
  ),
  onObject('DeleteObject', 'DeleteObject', { 's3:if-match': ETAG }, ({ s3 }, place) =>
    s3.deleteObject({ ...place, IfMatch: ETAG }),
  ),
  onObject(
    'DeleteObjects',
    'DeleteObjectVersion',
    { ...VERSION, 's3:authType': 'REST-HEADER' },
    async ({ s3 }, { Bucket }, VersionId) => {
      const { Errors: [error] = [] } = await s3.deleteObjects({ Bucket, Delete: { Objects: [{ Key, VersionId }] } })
      if (error !== undefined) throw new Error(error.Code)
    },
  ),
  onObject(
    'PutBucketAcl',
    'PutBucketAcl',
    Object.fromEntries(Object.values(GRANTS).map((key) => [key, 'id=a'])),
    ({ s3 }, { Bucket }) =>
      s3
        .putBucketAcl({ Bucket, ...Object.fromEntries(Object.keys(GRANTS).map((member) => [member, 'id=a'])) })
        .catch((error: Error) => {
          // Policies are evaluated first. After that, hsmlab rejects all ACL grants.
          if (error.name !== 'NotImplemented') throw error
        }),
  ),
  bySession(
    'CreateBucket',
    's3:CreateBucket',
    {
      's3:locationconstraint': 'eu-west-1',
      's3:x-amz-object-ownership': 'ObjectWriter',
      's3:x-amz-bucket-namespace': 'global',
      's3:ResourceAccount': ACCOUNT,
      'aws:RequestTag/team': 'a',
    },
    nothing,
    ({ s3 }) =>
      s3.createBucket({
        Bucket: randomUUID(),
        ObjectOwnership: 'ObjectWriter',
        BucketNamespace: 'global',
        CreateBucketConfiguration: { LocationConstraint: 'eu-west-1', Tags: [{ Key: 'team', Value: 'a' }] },
      }),
  ),
]

export const S3_PROBES: ReadonlyArray<Probe> = [...READS, ...WRITES]
