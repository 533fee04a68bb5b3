import * as E from 'fp-ts/lib/Either.js'
import { type AwsTag, fromAwsTags } from '@hsmlab/aws-kit'
import type { Tag } from '@hsmlab/domain/cluster'
import { matches } from '@hsmlab/policy'
import { type AwsError, refuse } from '@hsmlab/aws-front'
import type { Filter } from '../model.ts'

/** Maps each filter name to the values of a resource that the filter compares. */
export type FilterValues<A> = Readonly<Record<string, (item: A) => string | ReadonlyArray<string>>>

const tagValues = (tags: ReadonlyArray<Tag>, name: string): ReadonlyArray<string> | undefined => {
  if (name === 'tag-key') return tags.map(({ key }) => key)
  if (name === 'tag-value') return tags.map(({ value }) => value)
  if (!name.startsWith('tag:')) return undefined
  return tags.flatMap(({ key, value }) => (key === name.slice('tag:'.length) ? [value] : []))
}

type TaggedResource = Readonly<{
  tags?: ReadonlyArray<Tag>
  Tags?: ReadonlyArray<AwsTag>
  TagSet?: ReadonlyArray<AwsTag>
}>

/** The tags of a stored or described resource. Not every resource can be tagged. */
const tagsOf = ({ tags, Tags, TagSet }: TaggedResource): ReadonlyArray<Tag> => tags ?? fromAwsTags(Tags ?? TagSet)

/** Builds a predicate that requires every filter to match with any of its values. Returns a Left for an unknown filter. */
export const matcherOf = <A extends object>(
  wanted: ReadonlyArray<Filter> | undefined,
  filters: FilterValues<A>,
): E.Either<AwsError, (item: A) => boolean> => {
  const filled = wanted ?? []
  const isKnown = ({ Name: name = '' }: Filter): boolean =>
    Object.hasOwn(filters, name) || /^tag(:.|-key$|-value$)/.test(name)
  const unknown = filled.find((filter) => !isKnown(filter))
  if (unknown !== undefined) return refuse('InvalidParameterValue', `The filter '${unknown.Name ?? ''}' is invalid`)
  const agrees = (item: A, { Name: name = '', Values: values = [] }: Filter): boolean => {
    const own = tagValues(tagsOf(item), name) ?? [filters[name]?.(item) ?? []].flat()
    return own.some((text) => values.some((value) => matches(value, text)))
  }
  return E.right((item) => filled.every((filter) => agrees(item, filter)))
}

/** The items that match all filters. */
export const chosen = <A extends object>(
  wanted: ReadonlyArray<Filter> | undefined,
  items: ReadonlyArray<A>,
  filters: FilterValues<A>,
): E.Either<AwsError, ReadonlyArray<A>> => {
  const matcher = matcherOf(wanted, filters)
  return E.isLeft(matcher) ? matcher : E.right(items.filter(matcher.right))
}
