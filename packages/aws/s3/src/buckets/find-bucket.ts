import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { accessDenied, noSuchBucket } from '../refusals.ts'
import type { Bucket, S3State } from '../state/state.ts'

export const bucketArn = (name: string): string => `arn:aws:s3:::${name}`

/** Finds a bucket, and checks its owner against the request's `ExpectedBucketOwner`. */
export const findBucket = (
  { buckets }: S3State,
  { Bucket: name, ExpectedBucketOwner: owner }: Readonly<{ Bucket: string; ExpectedBucketOwner?: string | undefined }>,
): Outcome<Bucket> => {
  const bucket = buckets.get(name)
  if (bucket === undefined) return noSuchBucket(name)
  if (owner !== undefined && !/^\d{12}$/.test(owner)) {
    return refuse(
      'InvalidBucketOwnerAWSAccountID',
      `The value of the expected bucket owner parameter must be an AWS Account ID... [${owner}]`,
    )
  }
  return owner === undefined || owner === bucket.owner
    ? E.right(bucket)
    : accessDenied(`The bucket belongs to the account ${bucket.owner}, and the request expects ${owner}.`)
}
