import { randomUUID } from 'node:crypto'
import { S3 } from '@aws-sdk/client-s3'

/** An S3 client for an account, with retries disabled. */
export const s3At = (endpoint: string, accessKeyId = '000000000000'): S3 =>
  new S3({
    endpoint,
    region: 'us-east-1',
    credentials: { accessKeyId, secretAccessKey: 'x' },
    forcePathStyle: true,
    maxAttempts: 1,
  })

/** Creates a bucket with these objects, and returns its name. */
export const bucketWith = async (s3: S3, ...keys: ReadonlyArray<string>): Promise<string> => {
  const Bucket = `b-${randomUUID()}`
  await s3.createBucket({ Bucket })
  for (const Key of keys) await s3.putObject({ Bucket, Key, Body: 'x' })
  return Bucket
}

export const keysIn = async (s3: S3, Bucket: string): Promise<ReadonlyArray<string>> => {
  const { Contents = [] } = await s3.listObjectsV2({ Bucket, EncodingType: 'url' })
  return Contents.map(({ Key = '' }) => decodeURIComponent(Key))
}
