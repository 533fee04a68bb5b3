import type { Ask } from '@hsmlab/aws-front'
import { type Tag, TAGS_MAX, withTags } from '@hsmlab/domain/cluster'

/** The limits of "Tagging AWS resources", which apply to all services. Lengths are in UTF-16 code units. */
export const TAG_KEY_LENGTH_MAX = 128
export const TAG_VALUE_LENGTH_MAX = 256

/** A tag as most requests spell it. */
export type AwsTag = Readonly<{ Key?: string | undefined; Value?: string | undefined }>

export const fromAwsTags = (tags: ReadonlyArray<AwsTag> = []): ReadonlyArray<Tag> =>
  tags.map(({ Key: key = '', Value: value = '' }) => ({ key, value }))

export const toAwsTags = (tags: ReadonlyArray<Tag>): ReadonlyArray<Readonly<{ Key: string; Value: string }>> =>
  tags.map(({ key, value }) => ({ Key: key, Value: value }))

export const isReservedTagKey = (key: string, prefix = 'aws:'): boolean => key.toLowerCase().startsWith(prefix)

/** For each rule, the first tag that violates it. Each service picks the rules that apply to it, and writes its own error messages. */
export const tagFaults = (
  tags: ReadonlyArray<Tag>,
): Readonly<Record<'duplicate' | 'reserved' | 'keyLength' | 'valueLength', Tag | undefined>> => {
  const seen = new Set<string>()
  return {
    duplicate: tags.find(({ key }) => seen.size === seen.add(key).size),
    reserved: tags.find(({ key }) => isReservedTagKey(key)),
    keyLength: tags.find(({ key }) => key === '' || key.length > TAG_KEY_LENGTH_MAX),
    valueLength: tags.find(({ value }) => value.length > TAG_VALUE_LENGTH_MAX),
  }
}

/** Whether a resource would have more than `TAGS_MAX` tags. A new tag replaces an existing tag with the same key. */
export const exceedsTagLimit = (before: ReadonlyArray<Tag>, added: ReadonlyArray<Tag>): boolean =>
  withTags(before, added).length > TAGS_MAX

/** The permissions for creating a resource. Tags in the request also need `tagAction` on the new resource. */
export const creationAsks = (create: Ask, tagAction: string, tags: ReadonlyArray<AwsTag> = []): ReadonlyArray<Ask> => {
  const ask = { ...create, requestTags: fromAwsTags(tags) }
  return tags.length === 0 ? [ask] : [ask, { ...ask, action: tagAction }]
}
