import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse, type Table } from '@hsmlab/aws-front'
import { exceedsTagLimit, isReservedTagKey, smallListing, tagFaults } from '@hsmlab/aws-kit'
import type { Operations } from '@hsmlab/aws-kit/kms-model'
import type { Tag } from '@hsmlab/domain/cluster'
import { change, decided, type Kms } from '../kms.ts'
import { kmsPage } from '../page.ts'
import { onKey } from '../rows.ts'
import { inState, LIVING } from './key-state.ts'

type AwsTag = Readonly<{ TagKey: string; TagValue: string }>
export const tagsOf = (tags: ReadonlyArray<AwsTag> = []): ReadonlyArray<Tag> =>
  tags.map(({ TagKey: key, TagValue: value }) => ({ key, value }))
export const awsTagsOf = (tags: ReadonlyArray<Tag>): ReadonlyArray<AwsTag> =>
  tags.map(({ key, value }) => ({ TagKey: key, TagValue: value }))

/** Refuses tags that AWS refuses ("Tags in AWS KMS"). */
export const checkTags = (tags: ReadonlyArray<Tag>, before: ReadonlyArray<Tag> = []): Outcome<ReadonlyArray<Tag>> => {
  const { reserved, duplicate } = tagFaults(tags)
  if (reserved) return refuse('TagException', 'Tags beginning with aws: are reserved')
  if (duplicate) return refuse('TagException', 'Duplicate tag keys')
  return exceedsTagLimit(before, tags) ? refuse('TagException', 'Too many tags') : E.right(tags)
}

export const tagRows = (kms: Kms): Table<Operations> => ({
  TagResource: onKey(kms, 'TagResource', {
    circumstances: ({ Tags }) => ({ requestTags: tagsOf(Tags) }),
    run: ({ key }, { Tags }) =>
      change(kms, (state) => {
        const living = inState(state, key, LIVING)
        if (E.isLeft(living)) return living
        const tags = checkTags(tagsOf(Tags), key.tags)
        return E.isLeft(tags) ? tags : decided([{ type: 'KeyTagged', arn: key.arn, tags: tags.right }], {})
      }),
  }),
  UntagResource: onKey(kms, 'UntagResource', {
    circumstances: ({ TagKeys }) => ({ tagKeys: TagKeys }),
    run: ({ key }, { TagKeys: tagKeys }) =>
      change(kms, (state) => {
        const living = inState(state, key, LIVING)
        if (E.isLeft(living)) return living
        if (tagKeys.some((name) => isReservedTagKey(name)))
          return refuse('TagException', 'Tags beginning with aws: are reserved')
        const present = tagKeys.filter((name) => key.tags.some((tag) => tag.key === name))
        return decided(present.length === 0 ? [] : [{ type: 'KeyUntagged', arn: key.arn, tagKeys: present }], {})
      }),
  }),
  ListResourceTags: onKey(kms, 'ListResourceTags', {
    run: ({ key }, input) => {
      const page = kmsPage(
        'tags',
        smallListing(key.tags, (tag) => tag.key),
        input,
        { usual: 50, most: 50 },
      )
      if (E.isLeft(page)) return page
      const { items, ...more } = page.right
      return E.right({ Tags: awsTagsOf(items), ...more })
    },
  }),
})
