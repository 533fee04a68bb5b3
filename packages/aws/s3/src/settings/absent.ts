import * as E from 'fp-ts/lib/Either.js'
import { refuse } from '@hsmlab/aws-front'
import type { Rows, S3 } from '../s3.ts'
import { reads } from './setting-row.ts'

/** Bucket settings that are always unset in hsmlab. Terraform and inventory tools read all of them. */
export const absentRows = (
  s3: S3,
): Rows<
  | 'GetBucketAccelerateConfiguration'
  | 'GetBucketLogging'
  | 'GetBucketNotificationConfiguration'
  | 'GetBucketReplication'
  | 'GetBucketRequestPayment'
  | 'GetBucketWebsite'
> => ({
  GetBucketAccelerateConfiguration: reads(s3, 'GetBucketAccelerateConfiguration', () => E.right({})),
  GetBucketLogging: reads(s3, 'GetBucketLogging', () => E.right({})),
  GetBucketNotificationConfiguration: reads(s3, 'GetBucketNotificationConfiguration', () => E.right({})),
  GetBucketReplication: reads(s3, 'GetBucketReplication', () =>
    refuse('ReplicationConfigurationNotFoundError', 'The replication configuration was not found', 404),
  ),
  GetBucketRequestPayment: reads(s3, 'GetBucketRequestPayment', () => E.right({ Payer: 'BucketOwner' })),
  GetBucketWebsite: reads(s3, 'GetBucketWebsite', () =>
    refuse('NoSuchWebsiteConfiguration', 'The specified bucket does not have a website configuration', 404),
  ),
})
