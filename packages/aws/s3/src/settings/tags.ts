import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { fromAwsTags } from '@hsmlab/aws-kit'
import { TAGS_MAX } from '@hsmlab/domain/cluster'
import type { Tag } from '../model.ts'
import { checkedTags } from '../objects/tag-rules.ts'
import type { Rows, S3 } from '../s3.ts'
import type { Bucket } from '../state/state.ts'
import { changes, reads, removes } from './setting-row.ts'

/** `undefined`: the bucket has no tag set. */
export const tagsOf = ({ settings }: Bucket): ReadonlyArray<Tag> | undefined =>
  settings.tags as ReadonlyArray<Tag> | undefined

export const checkedBucketTags = (tags: ReadonlyArray<Tag>): Outcome<ReadonlyArray<Tag>> => {
  const read = checkedTags(fromAwsTags(tags), TAGS_MAX)
  return E.isLeft(read) ? read : E.right(tags)
}

export const tagRows = (s3: S3): Rows<'GetBucketTagging' | 'PutBucketTagging' | 'DeleteBucketTagging'> => ({
  GetBucketTagging: reads(s3, 'GetBucketTagging', (bucket) => {
    const TagSet = tagsOf(bucket) ?? []
    return TagSet.length === 0 ? refuse('NoSuchTagSet', 'The TagSet does not exist', 404) : E.right({ TagSet })
  }),
  PutBucketTagging: changes(s3, 'PutBucketTagging', 'tags', ({ Tagging }) => checkedBucketTags(Tagging.TagSet)),
  DeleteBucketTagging: removes(s3, 'DeleteBucketTagging', 'tags'),
})
