import { isCliCall } from './cli-calls.ts'
import { namesAction } from './fault-params.ts'

type ActionsByOperation = Readonly<Record<string, string>>

/** S3's actions that have an operation of their own name, and the further operations that they cover. */
const S3_SHARED: ActionsByOperation = {
  PutObject: 'CopyObject CreateMultipartUpload UploadPart UploadPartCopy CompleteMultipartUpload',
  GetObject: 'HeadObject GetObjectAttributes',
  DeleteObject: 'DeleteObjects',
  PutBucketCORS: 'DeleteBucketCors',
  PutBucketOwnershipControls: 'DeleteBucketOwnershipControls',
  PutBucketTagging: 'DeleteBucketTagging',
}

/** S3's actions that have no operation of their name ("Required permissions for Amazon S3 API operations"). */
const S3_IAM_ONLY: ActionsByOperation = {
  ListBucket: 'ListObjects ListObjectsV2 HeadBucket',
  ListBucketVersions: 'ListObjectVersions',
  ListBucketMultipartUploads: 'ListMultipartUploads',
  ListMultipartUploadParts: 'ListParts',
  ListAllMyBuckets: 'ListBuckets',
  GetAccelerateConfiguration: 'GetBucketAccelerateConfiguration',
  GetBucketNotification: 'GetBucketNotificationConfiguration',
  GetBucketObjectLockConfiguration: 'GetObjectLockConfiguration',
  PutBucketObjectLockConfiguration: 'PutObjectLockConfiguration',
  GetBucketPublicAccessBlock: 'GetPublicAccessBlock',
  PutBucketPublicAccessBlock: 'PutPublicAccessBlock DeletePublicAccessBlock',
  GetEncryptionConfiguration: 'GetBucketEncryption',
  PutEncryptionConfiguration: 'PutBucketEncryption DeleteBucketEncryption',
  GetLifecycleConfiguration: 'GetBucketLifecycleConfiguration',
  PutLifecycleConfiguration: 'PutBucketLifecycleConfiguration DeleteBucketLifecycle',
  GetReplicationConfiguration: 'GetBucketReplication',
}

const KMS_IAM_ONLY: ActionsByOperation = { ReEncryptFrom: 'ReEncrypt', ReEncryptTo: 'ReEncrypt' }

const callsUnder = (
  service: string,
  covered: ActionsByOperation,
  isNamed: (action: string) => boolean,
): ReadonlyArray<string> =>
  Object.entries(covered).flatMap(([action, operations]) =>
    isNamed(`${service}:${action}`) ? operations.split(' ').map((operation) => `${service}:${operation}`) : [],
  )

/**
 * Returns the test whether a fault's pattern matches a recorded call, by the call's name or by its IAM action. `nth` must count as a
 * recording does. So with `hasNth`, only the exact name of an action that no recording has covers calls of other names. Only a pattern
 * with the prefix of `cloudhsm-cli` matches the calls of that tool.
 */
export const callMatcher = (pattern: string, hasNth: boolean): ((name: string) => boolean) => {
  const isNamed = (action: string): boolean => !(hasNth && pattern.includes('*')) && namesAction(pattern, action)
  const covered = new Set([
    ...(hasNth ? [] : callsUnder('s3', S3_SHARED, isNamed)),
    ...callsUnder('s3', S3_IAM_ONLY, isNamed),
    ...callsUnder('kms', KMS_IAM_ONLY, isNamed),
  ])
  return (name) => covered.has(name) || (isCliCall(name) === isCliCall(pattern) && namesAction(pattern, name))
}
