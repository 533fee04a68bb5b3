import type { Unsupported } from '@hsmlab/aws-front'
import type { Operations } from './model.ts'

const EVENT_HOLDS = 'event holds of Object Lock'
const BACKUP_ENCRYPTION = { feature: 'encryption by AWS Backup', code: 'InvalidArgument' }

const NEW_OBJECT = {
  ObjectLockEventHold: EVENT_HOLDS,
  ObjectLockEventHoldDurationDays: EVENT_HOLDS,
  ObjectLockEventHoldDurationYears: EVENT_HOLDS,
  'ServerSideEncryption=aws:backup': BACKUP_ENCRYPTION,
}

/** Request members of S3 that hsmlab refuses by name, because an object would be less protected than its owner expects. */
export const UNSUPPORTED: Unsupported<keyof Operations> = {
  code: 'NotImplemented',
  members: {
    CopyObject: NEW_OBJECT,
    CreateMultipartUpload: NEW_OBJECT,
    PutBucketEncryption: {
      'ServerSideEncryptionConfiguration.Rules.ApplyServerSideEncryptionByDefault.SSEAlgorithm=aws:backup':
        BACKUP_ENCRYPTION,
    },
    PutObject: { ...NEW_OBJECT, WriteOffsetBytes: 'directory buckets, and only their objects can be appended to' },
    PutObjectLockConfiguration: { 'ObjectLockConfiguration.Rule.DefaultRetention.DefaultEventHold': EVENT_HOLDS },
    PutObjectRetention: { 'Retention.EventHold': EVENT_HOLDS, 'Retention.EventHoldDuration': EVENT_HOLDS },
  },
}
