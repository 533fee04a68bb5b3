import * as E from 'fp-ts/lib/Either.js'
import { fromAwsTags } from '@hsmlab/aws-kit'
import { parseArn } from '@hsmlab/policy'
import { settled } from '../fleet.ts'
import { recordsPage } from '../resources/page.ts'
import { addTags, askAboutTags, removeTags, taggedIn, type Tags, tagsOf } from '../resources/tags.ts'
import type { Input, Redshift, Rows } from './rows.ts'

type TagFilter = Pick<Input<'DescribeTags'>, 'TagKeys' | 'TagValues'>

/** A tag matches if it has any of the keys or any of the values. */
const isWanted = ({ TagKeys: keys = [], TagValues: values = [] }: TagFilter, { key, value }: Tags[number]): boolean =>
  keys.length + values.length === 0 || keys.includes(key) || values.includes(value)

/** The tag filter of Describe operations. */
export const hasWantedTag =
  (filter: TagFilter) =>
  ({ tags }: Readonly<{ tags: Tags }>): boolean =>
    [...(filter.TagKeys ?? []), ...(filter.TagValues ?? [])].length === 0 || tags.some((tag) => isWanted(filter, tag))

/** `cluster`, `snapshot` or `subnetgroup`. */
const typeOf = (arn: string): string => parseArn(arn)?.resource.split(':')[0] ?? ''

export const tagRows = (redshift: Redshift): Rows<'CreateTags' | 'DeleteTags' | 'DescribeTags'> => ({
  CreateTags: {
    asks: ({ ResourceName: arn, Tags }, call) => [
      { ...askAboutTags(redshift, 'CreateTags', call, arn), requestTags: fromAwsTags(Tags) },
    ],
    run: ({ ResourceName: arn, Tags }, call) => addTags(redshift, call, arn, Tags),
  },
  DeleteTags: {
    asks: ({ ResourceName: arn, TagKeys: tagKeys }, call) => [
      { ...askAboutTags(redshift, 'DeleteTags', call, arn), tagKeys },
    ],
    run: ({ ResourceName: arn, TagKeys }, call) => removeTags(redshift, call, arn, TagKeys),
  },
  DescribeTags: {
    asks: ({ ResourceName: arn = '*' }, call) => [askAboutTags(redshift, 'DescribeTags', call, arn)],
    run: (input, { caller: { accountRegion: place } }) => {
      const { ResourceName: name, ResourceType: type } = input
      const named = name === undefined ? undefined : tagsOf(redshift, place, name)
      if (named !== undefined && E.isLeft(named)) return settled(redshift, named)
      const found = taggedIn(redshift, place)
        .filter(
          ({ arn }) =>
            (name ?? arn) === arn && (type?.toLowerCase().replaceAll(' ', '') ?? typeOf(arn)) === typeOf(arn),
        )
        .flatMap(({ arn, tags }) =>
          tags.filter((tag) => isWanted(input, tag)).map((tag) => ({ identifier: `${arn} ${tag.key}`, arn, tag })),
        )
      const paged = recordsPage(found, input)
      if (E.isLeft(paged)) return paged
      const TaggedResources = paged.right.page.map(({ arn, tag }) => ({
        Tag: { Key: tag.key, Value: tag.value },
        ResourceName: arn,
        ResourceType: typeOf(arn),
      }))
      return settled(redshift, E.right({ TaggedResources, Marker: paged.right.Marker }))
    },
  },
})
