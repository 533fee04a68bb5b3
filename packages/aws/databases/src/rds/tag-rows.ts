import * as E from 'fp-ts/lib/Either.js'
import { fromAwsTags, toAwsTags } from '@hsmlab/aws-kit'
import { settled } from '../fleet.ts'
import { addTags, askAboutTags, removeTags, tagsOf } from '../resources/tags.ts'
import type { Rds, Rows } from './rows.ts'

export const tagRows = (rds: Rds): Rows<'AddTagsToResource' | 'ListTagsForResource' | 'RemoveTagsFromResource'> => ({
  ListTagsForResource: {
    asks: ({ ResourceName: arn }, call) => [askAboutTags(rds, 'ListTagsForResource', call, arn)],
    run: ({ ResourceName: arn }, { caller }) => {
      const tags = tagsOf(rds, caller.accountRegion, arn)
      return settled(rds, E.isLeft(tags) ? tags : E.right({ TagList: toAwsTags(tags.right) }))
    },
  },
  AddTagsToResource: {
    asks: ({ ResourceName: arn, Tags }, call) => [
      { ...askAboutTags(rds, 'AddTagsToResource', call, arn), requestTags: fromAwsTags(Tags) },
    ],
    run: ({ ResourceName: arn, Tags }, call) => addTags(rds, call, arn, Tags),
  },
  RemoveTagsFromResource: {
    asks: ({ ResourceName: arn, TagKeys: tagKeys }, call) => [
      { ...askAboutTags(rds, 'RemoveTagsFromResource', call, arn), tagKeys },
    ],
    run: ({ ResourceName: arn, TagKeys }, call) => removeTags(rds, call, arn, TagKeys),
  },
})
