import * as E from 'fp-ts/lib/Either.js'
import { refuse } from '@hsmlab/aws-front'
import { locateVersion } from '../objects/change-version.ts'
import { askAboutObject } from '../objects/object-asks.ts'
import { type Rows, type S3, settled } from '../s3.ts'
import { checkedAcl, ownersAcl, ownershipOf } from './acl.ts'
import { changes, reads } from './setting-row.ts'

/** The operations on a bucket's ownership controls. */
export const ownershipRows = (
  s3: S3,
): Rows<'GetBucketOwnershipControls' | 'PutBucketOwnershipControls' | 'DeleteBucketOwnershipControls'> => ({
  GetBucketOwnershipControls: reads(s3, 'GetBucketOwnershipControls', (bucket) => {
    const controls = ownershipOf(bucket)
    return controls === null
      ? refuse('OwnershipControlsNotFoundError', 'The bucket ownership controls were not found', 404)
      : E.right({ OwnershipControls: controls })
  }),
  PutBucketOwnershipControls: changes(
    s3,
    'PutBucketOwnershipControls',
    'ownershipControls',
    ({ OwnershipControls: asked }) =>
      asked.Rules.length === 1
        ? E.right(asked)
        : refuse('MalformedXML', 'The configuration has exactly one rule for the ownership of objects.'),
  ),
  DeleteBucketOwnershipControls: changes(s3, 'DeleteBucketOwnershipControls', 'ownershipControls', () => E.right(null)),
})

/** The operations on bucket and object ACLs. Every ACL grants access only to the owner. */
export const aclRows = (s3: S3): Rows<'GetBucketAcl' | 'PutBucketAcl' | 'GetObjectAcl' | 'PutObjectAcl'> => ({
  GetBucketAcl: reads(s3, 'GetBucketAcl', ({ owner }) => E.right(ownersAcl(owner))),
  PutBucketAcl: changes(s3, 'PutBucketAcl', 'acl', (input, bucket) => checkedAcl(bucket, input)),
  GetObjectAcl: {
    asks: (input) => askAboutObject(s3, 'GetObjectAcl', input),
    run: (input) => {
      const located = locateVersion(s3.log.state(), input)
      return settled(s3, E.isLeft(located) ? located : E.right(ownersAcl(located.right.bucket.owner)))
    },
  },
  PutObjectAcl: {
    asks: (input) => askAboutObject(s3, 'PutObjectAcl', input),
    run: (input) => {
      const located = locateVersion(s3.log.state(), input)
      if (E.isLeft(located)) return settled(s3, located)
      const checked = checkedAcl(located.right.bucket, input)
      return E.isLeft(checked) ? checked : E.right({})
    },
  },
})
