import * as E from 'fp-ts/lib/Either.js'
import { type Ask, type Call, type Outcome, refuse, type Table } from '@hsmlab/aws-front'
import { exceedsTagLimit, fromAwsTags, tagFaults, toAwsTags } from '@hsmlab/aws-kit'
import { type Tag, TAGS_MAX, withoutTags, withTags } from '@hsmlab/domain/cluster'
import { askAboutBucket } from '../buckets/ask-about-bucket.ts'
import { bucketArn, findBucket } from '../buckets/find-bucket.ts'
import { setBucket } from '../buckets/set-bucket.ts'
import { isTagText } from '../objects/tag-rules.ts'
import { type S3, settled } from '../s3.ts'
import { withConditionValues } from '../settings/condition-values.ts'
import { tagsOf } from '../settings/tags.ts'
import type { ListTagsForResourceRequest as Asked, Operations } from './model.ts'

/** The errors match the AWS responses recorded in LocalStack's tests. */

const ARN_START = bucketArn('')

/** The ARN of any other resource results in a name that matches no bucket. */
const placeOf = ({ ResourceArn: arn, AccountId }: Asked): Parameters<typeof findBucket>[1] => ({
  Bucket: arn.startsWith(ARN_START) ? arn.slice(ARN_START.length) : '',
  ExpectedBucketOwner: AccountId,
})

const asResource = <A>(outcome: Outcome<A>): Outcome<A> =>
  E.isLeft(outcome) && outcome.left.code === 'NoSuchBucket'
    ? refuse('NoSuchResource', "The specified resource doesn't exist.", 404)
    : outcome

const tagProblem = (before: ReadonlyArray<Tag>, tags: ReadonlyArray<Tag>): string | undefined => {
  const { duplicate, reserved, keyLength, valueLength } = tagFaults(tags)
  if (duplicate) return 'There are duplicate tag keys in your request. Remove the duplicate tag keys and try again.'
  if (reserved) {
    return `User-defined tag keys can't start with "aws:". This prefix is reserved for system tags. Remove "aws:" from your tag keys and try again.`
  }
  if (keyLength || valueLength || tags.some(({ key, value }) => !isTagText(key + value))) {
    return "This request contains a tag key or value that isn't valid. Valid characters include the following: [a-zA-Z+-=._:/]. Tag keys can contain up to 128 characters. Tag values can contain up to 256 characters."
  }
  return exceedsTagLimit(before, tags) ? `A bucket can have at most ${TAGS_MAX} tags.` : undefined
}

/** A bucket without tags has no tag set. */
const changeTags = async (
  s3: S3,
  requested: Asked,
  next: (before: ReadonlyArray<Tag>) => Outcome<ReadonlyArray<Tag>>,
): Promise<Outcome<Record<string, never>>> => {
  const stored = E.map((tags: ReadonlyArray<Tag>) => (tags.length === 0 ? undefined : toAwsTags(tags)))
  return asResource(
    await setBucket(s3, placeOf(requested), 'tags', (bucket) => stored(next(fromAwsTags(tagsOf(bucket))))),
  )
}

/** Reads and changes individual tags of the tag set that GetBucketTagging and PutBucketTagging use. */
export const tagRows = (s3: S3): Table<Operations> => {
  const asks = (action: keyof Operations, requested: Asked, call: Call, more: Partial<Ask> = {}): ReadonlyArray<Ask> =>
    askAboutBucket(s3, action, placeOf(requested).Bucket).map((ask) =>
      withConditionValues(s3, { ...ask, ...more }, {}, call),
    )
  return {
    ListTagsForResource: {
      asks: (input, call) => asks('ListTagsForResource', input, call),
      run: (input) => {
        const found = asResource(findBucket(s3.log.state(), placeOf(input)))
        return settled(s3, E.isLeft(found) ? found : E.right({ Tags: tagsOf(found.right) ?? [] }))
      },
    },
    TagResource: {
      asks: (input, call) => asks('TagResource', input, call, { requestTags: fromAwsTags(input.Tags) }),
      run: (input) =>
        changeTags(s3, input, (before) => {
          const tags = fromAwsTags(input.Tags)
          const problem = tagProblem(before, tags)
          return problem === undefined ? E.right(withTags(before, tags)) : refuse('InvalidTag', problem)
        }),
    },
    UntagResource: {
      asks: (input, call) => asks('UntagResource', input, call, { tagKeys: input.TagKeys }),
      run: (input) => changeTags(s3, input, (before) => E.right(withoutTags(before, input.TagKeys))),
    },
  }
}
