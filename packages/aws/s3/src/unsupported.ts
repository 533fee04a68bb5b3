import type { UnsupportedMembers } from '@hsmlab/aws-front'
import type { Operations } from './model.ts'

const EVENT_HOLDS = 'event holds of Object Lock'
const BACKUP_ENCRYPTION = { feature: 'encryption by AWS Backup', code: 'InvalidArgument' }
const FSX_ENCRYPTION = { feature: 'encryption by Amazon FSx', code: 'InvalidArgument' }
const DIRECTORY_BUCKETS = 'directory buckets'
const DEFAULT_ALGORITHM = 'ServerSideEncryptionConfiguration.Rules.ApplyServerSideEncryptionByDefault.SSEAlgorithm'

const NEW_OBJECT = {
  ObjectLockEventHold: EVENT_HOLDS,
  ObjectLockEventHoldDurationDays: EVENT_HOLDS,
  ObjectLockEventHoldDurationYears: EVENT_HOLDS,
  'ServerSideEncryption=aws:backup': BACKUP_ENCRYPTION,
  'ServerSideEncryption=aws:fsx': { ...FSX_ENCRYPTION, code: 'InvalidEncryptionAlgorithmError' },
}

/** Request members of S3 that hsmlab refuses by name. */
export const UNSUPPORTED: UnsupportedMembers<keyof Operations> = {
  code: 'NotImplemented',
  members: {
    AbortMultipartUpload: { IfMatchInitiatedTime: DIRECTORY_BUCKETS },
    CopyObject: NEW_OBJECT,
    CreateBucket: {
      'BucketNamespace=account-regional': 'bucket namespaces of accounts',
      'CreateBucketConfiguration.Bucket': DIRECTORY_BUCKETS,
      'CreateBucketConfiguration.Location': DIRECTORY_BUCKETS,
    },
    CreateMultipartUpload: NEW_OBJECT,
    PutBucketEncryption: {
      [`${DEFAULT_ALGORITHM}=aws:backup`]: BACKUP_ENCRYPTION,
      [`${DEFAULT_ALGORITHM}=aws:fsx`]: FSX_ENCRYPTION,
    },
    PutObject: { ...NEW_OBJECT, WriteOffsetBytes: 'directory buckets, and only their objects can be appended to' },
    PutObjectLockConfiguration: { 'ObjectLockConfiguration.Rule.DefaultRetention.DefaultEventHold': EVENT_HOLDS },
    PutObjectRetention: { 'Retention.EventHold': EVENT_HOLDS, 'Retention.EventHoldDuration': EVENT_HOLDS },
  },
}
