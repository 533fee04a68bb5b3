import { randomUUID } from 'node:crypto'
import type { CreateMultipartUploadCommandInput } from '@aws-sdk/client-s3'
import test from 'ava'
import { allow, deny, PARTNER, to, verdict } from '@hsmlab/aws-front/testing'
import { type Clients, KEY_ARN, type Lab, shareLab } from './support/s3-lab.ts'

const withIam = shareLab(test, { hasIam: true })
const withoutIam = shareLab(test)

const Key = 'file'
const RETAINED = { ObjectLockMode: 'GOVERNANCE', ObjectLockRetainUntilDate: new Date(Date.now() + 86_400_000) } as const
const HELD = { ObjectLockLegalHoldStatus: 'ON' } as const
const OWNERS = { ACL: 'bucket-owner-full-control' } as const

const allBut = (lab: Lab, action: string): Clients => lab.limitedTo(allow('*'), deny(action))

/** A bucket with Object Lock, and an object with tags and locks. */
const stored = async (lab: Lab) => {
  const Bucket = await lab.newBucket({ ObjectLockEnabledForBucket: true })
  const { ETag } = await lab.owner.s3.putObject({ Bucket, Key, Body: 'a', Tagging: 'a=b', ...RETAINED, ...HELD })
  return { Bucket, ETag }
}

for (const [action, members] of [
  ['s3:PutObjectTagging', { Tagging: 'a=b', TaggingDirective: 'REPLACE' }],
  ['s3:PutObjectAcl', OWNERS],
  ['s3:PutObjectRetention', RETAINED],
  ['s3:PutObjectLegalHold', HELD],
] as const) {
  test(`a new object with ${Object.keys(members)[0]} needs ${action}`, async (t) => {
    const lab = await withIam()
    const { Bucket } = await stored(lab)
    const writes = ({ s3 }: Clients, more: object) => {
      const input = { Bucket, Key: 'new', ...more }
      const copy = s3.copyObject({ ...input, CopySource: `${Bucket}/${Key}`, TaggingDirective: 'REPLACE' })
      return Promise.all([s3.putObject({ ...input, Body: 'a' }), s3.createMultipartUpload(input), copy].map(verdict))
    }
    const caller = allBut(lab, action)
    t.deepEqual(await writes(caller, members), ['denied', 'denied', 'denied'])
    t.deepEqual(await writes(caller, {}), ['allowed', 'allowed', 'allowed'])
    t.deepEqual(await writes(lab.owner, members), ['allowed', 'allowed', 'allowed'])
  })
}

test("a bucket policy that allows s3:PutObject only with the owner's ACL also allows setting that ACL", async (t) => {
  const lab = await withoutIam()
  const Bucket = await lab.newBucket()
  const put = () => verdict(lab.as('guest').s3.putObject({ Bucket, Key, Body: 'a', ...OWNERS }))
  await lab.putPolicy(Bucket, allow('s3:PutObject', to(PARTNER)))
  t.is(await put(), 'denied')
  await lab.putPolicy(
    Bucket,
    allow('s3:PutObject', { ...to(PARTNER), Condition: { StringEquals: { 's3:x-amz-acl': OWNERS.ACL } } }),
  )
  t.is(await put(), 'allowed')
})

test('a copy with the tags of its source needs the permissions to read and to write tags', async (t) => {
  const lab = await withIam()
  const { Bucket } = await stored(lab)
  await lab.owner.s3.putObject({ Bucket, Key: 'plain', Body: 'a' })
  for (const action of ['s3:GetObjectTagging', 's3:PutObjectTagging']) {
    const { s3 } = allBut(lab, action)
    t.is(await verdict(s3.copyObject({ Bucket, Key: 'copy', CopySource: `${Bucket}/${Key}` })), 'denied')
    t.is(await verdict(s3.copyObject({ Bucket, Key: 'copy', CopySource: `${Bucket}/plain` })), 'allowed')
  }
})

test('a write or delete with If-Match needs s3:GetObject', async (t) => {
  const lab = await withIam()
  const { Bucket, ETag } = await stored(lab)
  const { s3 } = allBut(lab, 's3:GetObject')
  t.is(await verdict(s3.putObject({ Bucket, Key, Body: 'a', IfMatch: ETag })), 'denied')
  t.is(await verdict(s3.deleteObject({ Bucket, Key, IfMatch: ETag })), 'denied')
  t.is(await verdict(s3.deleteObject({ Bucket, Key, IfMatch: '*' })), 'allowed')
})

test('a bucket policy that denies s3:DeleteObjectVersion protects objects without versions too', async (t) => {
  const lab = await withoutIam()
  const deleteIn = async (Bucket: string) => {
    await lab.putPolicy(Bucket, deny('s3:DeleteObjectVersion'))
    return verdict(lab.owner.s3.deleteObject({ Bucket, Key }))
  }
  t.is(await deleteIn(await lab.newBucket()), 'denied')
  t.is(await deleteIn((await stored(lab)).Bucket), 'allowed')
})

test('HeadObject returns tags and locks only to callers that may read them', async (t) => {
  const lab = await withIam()
  const { Bucket } = await stored(lab)
  const headWithout = async (action: string) => {
    const { TagCount, ObjectLockMode, ObjectLockLegalHoldStatus } = await allBut(lab, action).s3.headObject({
      Bucket,
      Key,
    })
    return [TagCount, ObjectLockMode, ObjectLockLegalHoldStatus]
  }
  t.deepEqual(await headWithout('s3:GetObjectTagging'), [undefined, 'GOVERNANCE', 'ON'])
  t.deepEqual(await headWithout('s3:GetObjectRetention'), [1, undefined, 'ON'])
  t.deepEqual(await headWithout('s3:GetObjectLegalHold'), [1, 'GOVERNANCE', undefined])
})

test('only a caller that may list the source bucket learns that the source of a copy is missing', async (t) => {
  const lab = await withIam()
  const [source, Bucket] = [await lab.newBucket(), await lab.newBucket()]
  const copyWithoutListing = async (bucket: string) => {
    const { s3 } = lab.limitedTo(allow('*'), deny('s3:ListBucket', { Resource: `arn:aws:s3:::${bucket}` }))
    return verdict(s3.copyObject({ Bucket, Key, CopySource: `${source}/missing` }))
  }
  t.is(await copyWithoutListing(source), 'denied')
  t.regex(await copyWithoutListing(Bucket), /^NoSuchKey/)
})

test('each setting of a new bucket needs its own permission', async (t) => {
  const lab = await withIam()
  for (const [action, members] of [
    ['s3:PutBucketVersioning', { ObjectLockEnabledForBucket: true }],
    ['s3:PutBucketObjectLockConfiguration', { ObjectLockEnabledForBucket: true }],
    ['s3:PutBucketOwnershipControls', { ObjectOwnership: 'ObjectWriter' as const }],
    ['s3:PutBucketAcl', { ACL: 'public-read' as const }],
    ['s3:TagResource', { CreateBucketConfiguration: { Tags: [{ Key: 'a', Value: 'b' }] } }],
  ] satisfies ReadonlyArray<readonly [string, object]>) {
    const { s3 } = allBut(lab, action)
    t.is(await verdict(s3.createBucket({ Bucket: randomUUID(), ...members })), 'denied', action)
    t.is(await verdict(s3.createBucket({ Bucket: randomUUID(), ACL: 'private' })), 'allowed', action)
  }
})

/**
 * Starts an upload as the owner. The returned function continues it: it uploads a part, copies a part, lists the parts and completes the
 * upload.
 */
const begin = async ({ owner }: Lab, Bucket: string, input: Partial<CreateMultipartUploadCommandInput> = {}) => {
  const { UploadId } = await owner.s3.createMultipartUpload({ Bucket, Key, ...input })
  const upload = { Bucket, Key, UploadId }
  const part = { ...upload, PartNumber: 2 }
  const Parts = [{ PartNumber: 1, ETag: (await owner.s3.uploadPart({ ...upload, PartNumber: 1, Body: 'a' })).ETag }]
  return async ({ s3 }: Clients) => [
    await verdict(s3.uploadPart({ ...part, Body: 'a' })),
    await verdict(s3.uploadPartCopy({ ...part, CopySource: `${Bucket}/source` })),
    await verdict(s3.listParts(upload)),
    await verdict(s3.completeMultipartUpload({ ...upload, MultipartUpload: { Parts } })),
  ]
}

const withSource = async (lab: Lab): Promise<string> => {
  const Bucket = await lab.newBucket()
  await lab.owner.s3.putObject({ Bucket, Key: 'source', Body: 'a' })
  return Bucket
}
const ALLOWED = ['allowed', 'allowed', 'allowed', 'allowed']

for (const Condition of [
  { StringNotEquals: { 's3:x-amz-server-side-encryption': 'aws:kms' } },
  { Null: { 's3:x-amz-server-side-encryption-aws-kms-key-id': 'true' } },
]) {
  test(`policy conditions on parts use the encryption headers of CreateMultipartUpload: ${Object.keys(Condition)[0]}`, async (t) => {
    const lab = await withoutIam()
    const Bucket = await withSource(lab)
    const plain = await begin(lab, Bucket)
    await lab.putPolicy(Bucket, deny('s3:PutObject', { Sid: '', Condition }))
    t.is(await verdict(begin(lab, Bucket)), 'denied')
    t.deepEqual(await plain(lab.owner), ['denied', 'denied', 'allowed', 'denied'])
    const encrypted = await begin(lab, Bucket, { ServerSideEncryption: 'aws:kms', SSEKMSKeyId: KEY_ARN })
    t.deepEqual(await encrypted(lab.owner), ALLOWED)
    // A client that missed the response repeats the completion.
    t.is((await encrypted(lab.owner)).at(-1), 'allowed')
  })
}

test('a policy that denies encryption headers allows the parts of an upload with default encryption', async (t) => {
  const lab = await withoutIam()
  const Bucket = await withSource(lab)
  await lab.putPolicy(
    Bucket,
    deny('s3:PutObject', { Condition: { Null: { 's3:x-amz-server-side-encryption': 'false' } } }),
  )
  t.deepEqual(await (await begin(lab, Bucket))(lab.owner), ALLOWED)
})

test('a policy that requires If-None-Match allows uploading parts, but denies an unconditional completion', async (t) => {
  const lab = await withoutIam()
  const Bucket = await withSource(lab)
  const Condition = { Null: { 's3:if-none-match': 'true' }, Bool: { 's3:ObjectCreationOperation': 'true' } }
  await lab.putPolicy(Bucket, deny('s3:PutObject', { Condition }))
  t.deepEqual(await (await begin(lab, Bucket))(lab.owner), ['allowed', 'allowed', 'allowed', 'denied'])
})

test("with RestrictPublicBuckets, a public policy still admits the owner's account, and no other", async (t) => {
  const lab = await withIam()
  const { Bucket } = await stored(lab)
  const block = (RestrictPublicBuckets: boolean) =>
    lab.owner.s3.putPublicAccessBlock({ Bucket, PublicAccessBlockConfiguration: { RestrictPublicBuckets } })
  const callers = [lab.limitedTo(allow('s3:ListAllMyBuckets')), lab.as('guest')]
  const reads = () => Promise.all(callers.map(({ s3 }) => verdict(s3.getObject({ Bucket, Key }))))
  await block(false)
  await lab.putPolicy(Bucket, allow('s3:GetObject', to(PARTNER)), allow('s3:GetObject', to('*')))
  t.deepEqual(await reads(), ['allowed', 'allowed'])
  await block(true)
  t.deepEqual(await reads(), ['allowed', 'denied'])
  await lab.putPolicy(Bucket, allow('s3:GetObject', to(PARTNER)))
  t.deepEqual(await reads(), ['denied', 'allowed'])
})
