import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, requestId, serviceCaller } from '@hsmlab/aws-front'
import { type Client, typedClient } from '@hsmlab/aws-kit'
import type { Operations as S3Operations } from '@hsmlab/aws-s3/model'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { CloudTrail } from '../cloudtrail.ts'
import type { Trail } from '../trails/state.ts'

export const CLOUDTRAIL = 'cloudtrail.amazonaws.com'

async function* once(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes
}

/** SHA-256 of the text as UTF-8, in hexadecimal. */
export const hashOf = ({ env }: Pick<CloudTrail, 'env'>, text: string): string =>
  env.engine.sha256(utf8Bytes(text)).toHex()

type File = Readonly<{
  key: string
  text: string
  metadata?: Readonly<Record<string, string>>
  /** Whether to encrypt the file with the trail's KMS key, if there is one. AWS encrypts digests with SSE-S3. */
  isUnderKey: boolean
}>

type Owner = Pick<Trail, 'arn' | 'account' | 'region' | 'settings'>

/** Calls S3 as the CloudTrail service principal, which the bucket policy must allow. */
export const s3Client = ({ env, callService }: Pick<CloudTrail, 'env' | 'callService'>): Client<S3Operations, Owner> =>
  typedClient<S3Operations, Owner>((operation, input, { arn, account, region }) => {
    const caller = serviceCaller(CLOUDTRAIL, { accountRegion: { account, region }, sourceArn: arn })
    return callService('S3', operation, input, { caller, requestId: requestId(env.random) })
  })

/** Writes a gzipped file to the trail's bucket. */
export const putFile = async (
  cloudtrail: Pick<CloudTrail, 'env' | 'callService'>,
  trail: Owner,
  { key, text, metadata, isUnderKey }: File,
): Promise<Outcome<void>> => {
  const { bucket, kmsKeyArn } = trail.settings
  const body = await cloudtrail.env.compression.gzip(utf8Bytes(text))
  const context = utf8Bytes(JSON.stringify({ 'aws:cloudtrail:arn': trail.arn }))
  const put = await s3Client(cloudtrail)(
    'PutObject',
    {
      Bucket: bucket,
      Key: key,
      Body: once(body),
      ContentLength: body.length,
      // A bucket with a default retention requires a checksum.
      ChecksumAlgorithm: 'CRC64NVME',
      ContentType: 'application/json',
      ContentEncoding: 'gzip',
      ACL: 'bucket-owner-full-control',
      ...(metadata === undefined ? {} : { Metadata: metadata }),
      ...(kmsKeyArn === '' || !isUnderKey
        ? { ServerSideEncryption: 'AES256' }
        : {
            ServerSideEncryption: 'aws:kms',
            SSEKMSKeyId: kmsKeyArn,
            SSEKMSEncryptionContext: toBase64(context),
          }),
    },
    trail,
  )
  return E.isLeft(put) ? put : E.right(undefined)
}
