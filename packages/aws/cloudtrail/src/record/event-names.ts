import type { TrailRecord } from './trail-record.ts'

const S3 = 's3.amazonaws.com'

/** Operations of S3 that CloudTrail logs under another name ("Amazon S3 CloudTrail events", S3 User Guide). */
export const S3_EVENT_NAMES: ReadonlyMap<string, string> = new Map([
  ['DeletePublicAccessBlock', 'DeleteBucketPublicAccessBlock'],
  ['GetBucketAccelerateConfiguration', 'GetAccelerateConfiguration'],
  ['GetBucketLifecycleConfiguration', 'GetBucketLifecycle'],
  ['GetBucketNotificationConfiguration', 'GetBucketNotification'],
  ['GetObjectLegalHold', 'GetObjectLockLegalHold'],
  ['GetObjectLockConfiguration', 'GetBucketObjectLockConfiguration'],
  ['GetObjectRetention', 'GetObjectLockRetention'],
  ['GetPublicAccessBlock', 'GetBucketPublicAccessBlock'],
  ['ListObjectsV2', 'ListObjects'],
  ['PutBucketLifecycleConfiguration', 'PutBucketLifecycle'],
  ['PutObjectLegalHold', 'PutObjectLockLegalHold'],
  ['PutObjectLockConfiguration', 'PutBucketObjectLockConfiguration'],
  ['PutObjectRetention', 'PutObjectLockRetention'],
  ['PutPublicAccessBlock', 'PutBucketPublicAccessBlock'],
])

type EventIdentity = Pick<TrailRecord, 'eventSource' | 'eventName'>

/** CloudTrail's name for an operation, or for an event that a release before 0.3.0 stored under the name of its operation. */
export const eventNameOf = ({ eventSource, eventName }: EventIdentity): string =>
  (eventSource === S3 ? S3_EVENT_NAMES.get(eventName) : undefined) ?? eventName

/** The operation that is logged under this event name, if the two names differ. */
export const operationLoggedAs = (eventName: string): string | undefined => {
  for (const [operation, name] of S3_EVENT_NAMES) if (name === eventName) return operation
  return undefined
}
