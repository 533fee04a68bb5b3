import type { CompletedPart, CreateMultipartUploadRequest, S3 } from '@aws-sdk/client-s3'
import test from 'ava'
import { shareLab } from '../support/s3-lab.ts'

/** The expected values come from the AWS responses recorded in LocalStack's tests. */

const shared = shareLab(test)
const Key = 'file'
/** The CRC32 of `abc`. */
const CRC32 = 'NSRBwg=='
const SHA256 = 'ungWv48Bz+pBQUDeXa4iI7ADYaOWF3qctBD/YfIAFa0='

const begin = async (s3: S3, Bucket: string, more: Partial<CreateMultipartUploadRequest> = {}) => {
  const { UploadId } = await s3.createMultipartUpload({ Bucket, Key, ...more })
  const upload = { Bucket, Key, UploadId }
  const part = await s3.uploadPart({ ...upload, PartNumber: 1, Body: 'abc', ChecksumAlgorithm: more.ChecksumAlgorithm })
  const completion = (sums: CompletedPart = {}) => ({
    ...upload,
    MultipartUpload: { Parts: [{ PartNumber: 1, ETag: part.ETag, ...sums }] },
  })
  return { upload, part, completion }
}

const setUp = async (...keys: ReadonlyArray<string>) => (await shared()).bucketWith(...keys)

test('the range of a copied part must have a start and an end within the source', async (t) => {
  const { s3, Bucket } = await setUp()
  await s3.putObject({ Bucket, Key: 'source', Body: '0123456789' })
  const { upload } = await begin(s3, Bucket)
  const copy = (CopySourceRange: string) =>
    s3.uploadPartCopy({ ...upload, PartNumber: 1, CopySource: `${Bucket}/source`, CopySourceRange })
  for (const range of ['0-8', 'bytes=1-0', 'bytes=1-', 'bytes=-2', 'bytes=0-1,3-4', 'bytes=0-10']) {
    t.like(await t.throwsAsync(copy(range)), { name: 'InvalidArgument', ArgumentValue: range })
  }
  await t.throwsAsync(copy('bytes=100-200'), { name: 'InvalidRequest' })
  await copy('bytes=1-9')
  t.is((await s3.listParts(upload)).Parts?.[0]?.Size, 9)
})

test('a composite checksum requires a checksum for each part, and GetObject returns it per part', async (t) => {
  const { s3, Bucket } = await setUp()
  const { completion } = await begin(s3, Bucket, { ChecksumAlgorithm: 'SHA256' })
  const whole = completion({ ChecksumSHA256: SHA256 })
  await t.throwsAsync(s3.completeMultipartUpload(completion()), {
    name: 'InvalidRequest',
    message: /missing for part 1/,
  })
  await t.throwsAsync(s3.completeMultipartUpload(completion({ ChecksumCRC32: CRC32 })), { name: 'BadDigest' })
  await t.throwsAsync(s3.completeMultipartUpload({ ...whole, ChecksumType: 'FULL_OBJECT' }), { name: 'InvalidRequest' })
  const { ChecksumSHA256: composite = '' } = await s3.completeMultipartUpload(whole)
  const attributes = await s3.getObjectAttributes({ Bucket, Key, ObjectAttributes: ['Checksum', 'ObjectParts'] })
  t.is(`${attributes.Checksum?.ChecksumSHA256}-1`, composite)
  t.is(attributes.ObjectParts?.Parts?.[0]?.ChecksumSHA256, SHA256)
  const head = await s3.headObject({ Bucket, Key, PartNumber: 1, ChecksumMode: 'ENABLED' })
  t.like(head, { ChecksumSHA256: SHA256, ChecksumType: 'COMPOSITE' })
})

test('a full-object checksum is verified together with its checksum type', async (t) => {
  const { s3, Bucket } = await setUp()
  const full = { ChecksumType: 'FULL_OBJECT' } as const
  await t.throwsAsync(s3.createMultipartUpload({ Bucket, Key, ...full }), { name: 'InvalidRequest' })
  const { completion } = await begin(s3, Bucket, { ChecksumAlgorithm: 'CRC32', ...full })
  for (const wrong of [
    { ChecksumCRC32: CRC32 },
    { ...full, ChecksumCRC32: 'AAAAAA==' },
    { ...full, ChecksumCRC32C: CRC32 },
  ]) {
    await t.throwsAsync(s3.completeMultipartUpload({ ...completion(), ...wrong }), { name: 'BadDigest' })
  }
  t.like(await s3.completeMultipartUpload({ ...completion(), ...full, ChecksumCRC32: CRC32 }), { ChecksumCRC32: CRC32 })
  const { ObjectParts } = await s3.getObjectAttributes({ Bucket, Key, ObjectAttributes: ['ObjectParts'] })
  t.deepEqual(ObjectParts, { TotalPartsCount: 1 })
})

test("an upload without a checksum algorithm echoes a part's checksum but does not store it", async (t) => {
  const { s3, Bucket } = await setUp()
  const { upload, part, completion } = await begin(s3, Bucket)
  t.like(part, { ChecksumCRC32: CRC32, ChecksumCRC64NVME: undefined })
  t.like((await s3.listParts(upload)).Parts?.[0], { ChecksumCRC32: undefined, ChecksumCRC64NVME: undefined })
  const refusal = await t.throwsAsync(s3.completeMultipartUpload(completion({ ChecksumCRC32: CRC32 })))
  t.like(refusal, { name: 'InvalidPart', PartNumber: '1', UploadId: upload.UploadId })
  t.like(await s3.completeMultipartUpload(completion()), { ChecksumType: 'FULL_OBJECT' })
})

test('a conditional upload is refused after another change of its object', async (t) => {
  const { s3, Bucket } = await setUp(Key)
  const conflict = { name: 'ConditionalRequestConflict' }
  const { completion } = await begin(s3, Bucket)
  const { ETag: IfMatch } = await s3.putObject({ Bucket, Key, Body: 'x' })
  await t.throwsAsync(s3.completeMultipartUpload({ ...completion(), IfMatch }), conflict)
  await s3.deleteObject({ Bucket, Key })
  await t.throwsAsync(s3.completeMultipartUpload({ ...completion(), IfNoneMatch: '*' }), conflict)
  const { ETag } = await s3.completeMultipartUpload({ ...(await begin(s3, Bucket)).completion(), IfNoneMatch: '*' })
  await t.notThrowsAsync(s3.completeMultipartUpload({ ...(await begin(s3, Bucket)).completion(), IfMatch: ETag }))
})
