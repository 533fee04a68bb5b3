import * as E from 'fp-ts/lib/Either.js'
import { type Ask, type Outcome, refuse } from '@hsmlab/aws-front'
import { fromAwsTags } from '@hsmlab/aws-kit'
import { bucketArn } from '../buckets/find-bucket.ts'
import type { Input } from '../s3.ts'
import type { S3Event } from '../state/events.ts'
import { hasGrants } from './acl.ts'
import { checkedBucketTags } from './tags.ts'

const hasAcl = (input: Input<'CreateBucket'>): boolean => (input.ACL ?? 'private') !== 'private' || hasGrants(input)

/** Each setting in a CreateBucket request needs its own permission ("CreateBucket", Amazon S3 API Reference). */
export const asksToCreate = (input: Input<'CreateBucket'>): ReadonlyArray<Ask> => {
  const { LocationConstraint: location, Tags = [] } = input.CreateBucketConfiguration ?? {}
  const requestTags = fromAwsTags(Tags)
  const context = { 's3:locationconstraint': location }
  return [
    'CreateBucket',
    ...(hasAcl(input) ? ['PutBucketAcl'] : []),
    ...(input.ObjectLockEnabledForBucket === true ? ['PutBucketObjectLockConfiguration', 'PutBucketVersioning'] : []),
    ...(input.ObjectOwnership === undefined ? [] : ['PutBucketOwnershipControls']),
    ...(Tags.length === 0 ? [] : ['TagResource']),
  ].map((action) => ({ action: `s3:${action}`, resource: bucketArn(input.Bucket), requestTags, context }))
}

/** The events for the settings in a CreateBucket request. */
export const settingsCreatedWith = (input: Input<'CreateBucket'>): Outcome<ReadonlyArray<S3Event>> => {
  const { Bucket: bucket, ObjectOwnership: ownership, CreateBucketConfiguration } = input
  if (hasAcl(input)) {
    return ownership === undefined || ownership === 'BucketOwnerEnforced'
      ? refuse(
          'InvalidBucketAclWithObjectOwnership',
          "Bucket cannot have ACLs set with ObjectOwnership's BucketOwnerEnforced setting",
        )
      : refuse('NotImplemented', 'hsmlab has no ACLs but private: let others in by a bucket policy.', 501)
  }
  const tags = checkedBucketTags(CreateBucketConfiguration?.Tags ?? [])
  if (E.isLeft(tags)) return tags
  const controls = { Rules: [{ ObjectOwnership: ownership }] }
  return E.right([
    ...(tags.right.length === 0 ? [] : [{ type: 'BucketSet', bucket, setting: 'tags', value: tags.right } as const]),
    ...(ownership === undefined
      ? []
      : [{ type: 'BucketSet', bucket, setting: 'ownershipControls', value: controls } as const]),
  ])
}
