import { type AwsError, type OperationMatch, readQuery } from '@hsmlab/aws-front'
import type { HttpHead } from '@hsmlab/ports'

/** The errors that include the bucket name or the upload id, according to recorded AWS responses. */
const OF_BUCKET: ReadonlySet<string> = new Set([
  'BucketAlreadyExists',
  'BucketAlreadyOwnedByYou',
  'BucketNotEmpty',
  'InvalidBucketName',
  'NoSuchBucketPolicy',
  'NoSuchCORSConfiguration',
  'NoSuchLifecycleConfiguration',
  'NoSuchPublicAccessBlockConfiguration',
  'NoSuchTagSet',
  'NoSuchWebsiteConfiguration',
  'ObjectLockConfigurationNotFoundError',
  'OwnershipControlsNotFoundError',
  'ReplicationConfigurationNotFoundError',
])
const OF_UPLOAD: ReadonlySet<string> = new Set(['InvalidPart', 'InvalidPartOrder', 'NoSuchUpload'])

/** The error members that are derived from the request. Members set by the operation take precedence. */
export const errorMembers = (
  { code, members }: AwsError,
  found: OperationMatch | undefined,
  { method, query }: HttpHead,
): AwsError['members'] => {
  const { Bucket, Key } = found?.labels ?? {}
  if (OF_BUCKET.has(code)) return { BucketName: Bucket, ...members }
  if (OF_UPLOAD.has(code)) return { UploadId: readQuery(query).get('uploadId') ?? '', ...members }
  if (code === 'NoSuchKey' || code === 'ConditionalRequestConflict') return { Key, ...members }
  if (code === 'MethodNotAllowed')
    return { Method: method, ResourceType: Key === undefined ? 'BUCKET' : 'OBJECT', ...members }
  return members
}
