import { randomBytes } from 'node:crypto'
import {
  CreateBucketCommand,
  GetObjectCommand,
  PutBucketEncryptionCommand,
  PutObjectCommand,
  S3Client,
} from '@aws-sdk/client-s3'
import type { ExecutionContext } from 'ava'
import type { Instance } from '../instance.ts'
import type { Secret } from './needles.ts'

/** Uses S3, and returns the secrets involved: object contents and SSE-C keys. */
export const useS3 = async (t: ExecutionContext, instance: Instance): Promise<ReadonlyArray<Secret>> => {
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'x' }
  const { endpoint } = instance.ready
  const client = new S3Client({ endpoint, region: 'us-east-1', credentials, forcePathStyle: true, maxAttempts: 1 })
  const Bucket = 'secrets'
  await client.send(new CreateBucketCommand({ Bucket }))
  const rule = {
    ApplyServerSideEncryptionByDefault: { SSEAlgorithm: 'AES256' },
    BlockedEncryptionTypes: { EncryptionType: ['NONE'] },
  } as const
  const ServerSideEncryptionConfiguration = { Rules: [rule] }
  await client.send(new PutBucketEncryptionCommand({ Bucket, ServerSideEncryptionConfiguration } as never))
  const [letter, note, key] = [randomBytes(32), randomBytes(32), randomBytes(32)]
  const customer = { SSECustomerAlgorithm: 'AES256', SSECustomerKey: key as never }
  for (const [Key, Body, more] of [
    ['letter', letter, {}],
    ['order', letter, { ServerSideEncryption: 'aws:kms', SSEKMSKeyId: 'alias/hsmlab' }],
    ['note', note, customer],
  ] as const) {
    await client.send(new PutObjectCommand({ Bucket, Key, Body, ...more }))
    const { Body: read } = await client.send(new GetObjectCommand({ Bucket, Key, ...(Key === 'note' && customer) }))
    t.deepEqual(Buffer.from((await read?.transformToByteArray()) ?? []), Body)
  }
  client.destroy()
  return [
    { name: 'a letter in S3', bytes: letter },
    { name: 'a note in S3 under a key of the client', bytes: note },
    { name: 'a key that a client sent to S3', bytes: key },
  ]
}
