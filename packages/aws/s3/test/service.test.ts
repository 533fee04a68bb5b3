import test from 'ava'
import { serviceCaller } from '@hsmlab/aws-front'
import { memoryS3 } from './support/memory-s3.ts'

const Body = new TextEncoder().encode('some bytes')
const object = { Bucket: 'bucket', Key: 'key' }

test('an AWS service can store an in-memory body if the bucket policy allows it', async (t) => {
  const { open, account } = memoryS3()
  const { ask, close } = await open(true)
  await ask('CreateBucket', { Bucket: 'bucket' })
  const accountRegion = { account, region: 'us-east-1' }
  const sourceArn = `arn:aws:cloudtrail:us-east-1:${account}:trail/all`
  const cloudTrail = serviceCaller('cloudtrail.amazonaws.com', { accountRegion, sourceArn })
  t.is(await ask('PutObject', { ...object, Body }, cloudTrail), 'AccessDenied')
  const Statement = {
    Effect: 'Allow',
    Principal: { Service: 'cloudtrail.amazonaws.com' },
    Action: 's3:PutObject',
    Resource: 'arn:aws:s3:::bucket/*',
  }
  const Policy = JSON.stringify({ Version: '2012-10-17', Statement })
  t.deepEqual(await ask('PutBucketPolicy', { Bucket: 'bucket', Policy }), {})
  t.like(await ask('PutObject', { ...object, Body }, cloudTrail), { ServerSideEncryption: 'AES256' })
  t.like(await ask('GetObject', object), { Body, ContentLength: Body.length })
  await close()
})

test('a bucket key reduces the number of KMS calls', async (t) => {
  const { open, asked } = memoryS3()
  const { ask, close } = await open(true)
  await ask('CreateBucket', { Bucket: 'bucket' })
  const encrypted = { ...object, Body, ServerSideEncryption: 'aws:kms', SSEKMSKeyId: 'a-key' }
  for (const BucketKeyEnabled of [false, true]) {
    for (let round = 0; round < 2; round += 1) {
      t.like(await ask('PutObject', { ...encrypted, BucketKeyEnabled }), { SSEKMSKeyId: 'a-key' })
      t.like(await ask('GetObject', object), { Body })
    }
  }
  t.deepEqual(asked, ['GenerateDataKey', 'Decrypt', 'GenerateDataKey', 'Decrypt', 'GenerateDataKey'])
  await close()
})

test('completing an upload twice creates one object, and unused parts are removed', async (t) => {
  const { open, files } = memoryS3()
  const { ask, close } = await open(true)
  await ask('CreateBucket', { Bucket: 'bucket' })
  const { UploadId } = (await ask('CreateMultipartUpload', object)) as Record<string, string>
  const upload = { ...object, UploadId }
  const parts: Array<Readonly<{ PartNumber: number; ETag: unknown }>> = []
  for (const PartNumber of [1, 2]) {
    const answer = (await ask('UploadPart', { ...upload, PartNumber, Body })) as Record<string, unknown>
    parts.push({ PartNumber, ETag: answer['ETag'] })
  }
  const asked = { ...upload, MultipartUpload: { Parts: parts.slice(1) } }
  const first = await ask('CompleteMultipartUpload', asked)
  t.like(first, { Key: 'key' })
  t.deepEqual(await ask('CompleteMultipartUpload', asked), first)
  const other = { ...upload, MultipartUpload: { Parts: parts } }
  t.is(await ask('CompleteMultipartUpload', other), 'NoSuchUpload')
  t.like(await ask('GetObject', object), { Body })
  await close()
  t.is(files.kept.size, 1)
})

test('unreferenced files are removed at startup, and replaced files immediately', async (t) => {
  const { open, files } = memoryS3()
  const first = await open(true)
  await first.ask('CreateBucket', { Bucket: 'bucket' })
  await first.ask('PutObject', { ...object, Body })
  await first.ask('PutObject', { ...object, Body })
  await first.close()
  t.is(files.kept.size, 1)
  files.kept.set('unfinished', Body)
  const second = await open(false)
  t.is(files.kept.size, 1)
  t.like(await second.ask('GetObject', object), { Body })
  await second.close()
})

test('the file of a PUT whose log write failed is removed once the log is writable again', async (t) => {
  const { open, files, setFull } = memoryS3()
  const { ask, close } = await open(true)
  await ask('CreateBucket', { Bucket: 'bucket' })
  await ask('PutObject', { ...object, Body })
  setFull(true)
  t.is(await ask('PutObject', { ...object, Body }), 'InternalError')
  setFull(false)
  while ((await ask('PutObject', { ...object, Key: 'other', Body })) === 'InternalError') {
    await new Promise((resolve) => void setTimeout(resolve, 10))
  }
  t.like(await ask('GetObject', object), { Body })
  await close()
  t.is(files.kept.size, 2)
})

test('a copy that cannot create its target releases its source', async (t) => {
  const { open, files } = memoryS3()
  const { ask, close } = await open(true)
  await ask('CreateBucket', { Bucket: 'bucket' })
  await ask('PutObject', { ...object, Body })
  const target = { Bucket: 'bucket', Key: 'copy', CopySource: 'bucket/key' }
  const { UploadId } = (await ask('CreateMultipartUpload', { Bucket: 'bucket', Key: 'copy' })) as Record<string, string>
  files.fail({ _tag: 'StoreFull' })
  t.is(await ask('CopyObject', target), 'InternalError')
  t.is(await ask('UploadPartCopy', { ...target, UploadId, PartNumber: 1 }), 'InternalError')
  await ask('DeleteObject', object)
  await close()
  t.is(files.kept.size, 0)
})
