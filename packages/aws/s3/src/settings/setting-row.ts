import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { askAboutBucket } from '../buckets/ask-about-bucket.ts'
import { findBucket } from '../buckets/find-bucket.ts'
import { setBucket } from '../buckets/set-bucket.ts'
import { type Input, type Name, type Output, type Row, type S3, settled } from '../s3.ts'
import type { BucketSetting } from '../state/events.ts'
import type { Bucket } from '../state/state.ts'

type OfBucket = Readonly<{ Bucket: string; ExpectedBucketOwner?: string | undefined }>
type BucketName = { [Each in Name]: Input<Each> extends OfBucket ? Each : never }[Name]

/** IAM actions whose name differs from the operation's ("Actions, resources, and condition keys for Amazon S3"). */
const ACTIONS: Readonly<Partial<Record<Name, string>>> = {
  DeleteBucketCors: 'PutBucketCORS',
  DeleteBucketEncryption: 'PutEncryptionConfiguration',
  DeleteBucketLifecycle: 'PutLifecycleConfiguration',
  DeleteBucketOwnershipControls: 'PutBucketOwnershipControls',
  DeleteBucketTagging: 'PutBucketTagging',
  DeletePublicAccessBlock: 'PutBucketPublicAccessBlock',
  GetBucketAccelerateConfiguration: 'GetAccelerateConfiguration',
  GetBucketCors: 'GetBucketCORS',
  GetBucketEncryption: 'GetEncryptionConfiguration',
  GetBucketLifecycleConfiguration: 'GetLifecycleConfiguration',
  GetBucketNotificationConfiguration: 'GetBucketNotification',
  GetBucketReplication: 'GetReplicationConfiguration',
  GetObjectLockConfiguration: 'GetBucketObjectLockConfiguration',
  GetPublicAccessBlock: 'GetBucketPublicAccessBlock',
  PutBucketLifecycleConfiguration: 'PutLifecycleConfiguration',
  PutBucketCors: 'PutBucketCORS',
  PutBucketEncryption: 'PutEncryptionConfiguration',
  PutObjectLockConfiguration: 'PutBucketObjectLockConfiguration',
  PutPublicAccessBlock: 'PutBucketPublicAccessBlock',
}

const asksFor =
  <Of extends BucketName>(s3: S3, operation: Of): NonNullable<Row<Of>['asks']> =>
  ({ Bucket }) =>
    askAboutBucket(s3, ACTIONS[operation] ?? operation, Bucket)

/** A row that returns a setting. */
export const reads = <Of extends BucketName>(
  s3: S3,
  operation: Of,
  answer: (bucket: Bucket) => Outcome<Output<Of>>,
): Row<Of> => ({
  asks: asksFor(s3, operation),
  run: (input) => {
    const found = findBucket(s3.log.state(), input)
    return settled(s3, E.isLeft(found) ? found : answer(found.right))
  },
})

/** A row that changes a setting. `undefined` resets the setting to its default, and `null` removes the default too. */
export const changes = <Of extends BucketName>(
  s3: S3,
  operation: Of,
  setting: BucketSetting,
  valueOf: (input: Input<Of>, bucket: Bucket) => Outcome<unknown>,
): Row<Of> => ({
  asks: asksFor(s3, operation),
  run: (input) => setBucket(s3, input, setting, (bucket) => valueOf(input, bucket)),
})

/** A row that deletes a setting. */
export const removes = <Of extends BucketName>(s3: S3, operation: Of, setting: BucketSetting): Row<Of> =>
  changes(s3, operation, setting, () => E.right(undefined))
