import * as E from 'fp-ts/lib/Either.js'
import type { Ask, Call, Outcome } from '@hsmlab/aws-front'
import { askAboutBucket } from '../buckets/ask-about-bucket.ts'
import { locateVersion } from '../objects/change-version.ts'
import type { ObjectReference } from '../objects/object-asks.ts'
import type { Input, S3 } from '../s3.ts'
import type { Description } from '../state/events.ts'
import type { Upload } from '../state/state.ts'
import { findUpload } from './find-upload.ts'

/** An upload stores the encryption headers of its first request together with its other headers. */
export const withEncryptionHeaders = (
  described: Description,
  { ServerSideEncryption, SSEKMSKeyId }: Input<'CreateMultipartUpload'>,
): Description => {
  const asked = { ...(ServerSideEncryption && { ServerSideEncryption }), ...(SSEKMSKeyId && { SSEKMSKeyId }) }
  return Object.keys(asked).length === 0 ? described : { ...described, headers: { ...described.headers, ...asked } }
}

/** The headers of the object that results from an upload. */
export const withoutEncryptionHeaders = (headers: Description['headers']): Pick<Description, 'headers'> => {
  const { ServerSideEncryption: _type, SSEKMSKeyId: _keyId, ...others } = headers ?? {}
  return Object.keys(others).length === 0 ? {} : { headers: others }
}

/** A client may repeat CompleteMultipartUpload after the upload is gone. The encryption settings are then read from the object. */
const completedAs = ({ log }: S3, { Bucket, Key }: ObjectReference): Pick<Description, 'headers' | 'seal'> => {
  const located = locateVersion(log.state(), { Bucket, Key })
  if (E.isLeft(located)) return {}
  const { seal } = located.right.version
  if (seal?.type === 'customer') return { seal }
  return { headers: { ServerSideEncryption: seal?.type ?? 'AES256', ...(seal && { SSEKMSKeyId: seal.keyArn }) } }
}

/**
 * The permission for uploading a part, or for completing the upload (`createsObject`). Only the request that starts an upload can specify
 * its encryption, so conditions use the headers of that request ("UploadPart", Amazon S3 API Reference).
 */
export const asksToContinue = (
  s3: S3,
  requested: Parameters<typeof findUpload>[1],
  createsObject = false,
): ReadonlyArray<Ask> =>
  askAboutBucket(s3, 'PutObject', requested.Bucket, requested.Key, {
    context: () => {
      const found = findUpload(s3.log.state(), requested)
      const { headers, seal } = E.isRight(found) ? found.right : completedAs(s3, requested)
      return {
        's3:ObjectCreationOperation': createsObject,
        's3:x-amz-server-side-encryption': headers?.['ServerSideEncryption'],
        's3:x-amz-server-side-encryption-aws-kms-key-id': headers?.['SSEKMSKeyId'],
        ...(seal?.type === 'customer' && { 's3:x-amz-server-side-encryption-customer-algorithm': 'AES256' }),
      }
    },
  })

/** Listing the parts and completing need `kms:Decrypt` on the upload's KMS key ("Required permissions for Amazon S3 API operations"). */
export const checkKmsKey = async (
  { keys }: S3,
  { seal, bucket, key }: Upload,
  call: Call,
): Promise<Outcome<unknown>> =>
  seal === undefined || seal.type === 'customer'
    ? E.right(undefined)
    : keys.find(seal, { bucket, key }, undefined, call)
