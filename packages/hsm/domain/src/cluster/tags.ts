import type { Tag } from './messages.ts'

/** The maximum number of tags on one resource, in all services ("Tagging AWS resources"). */
export const TAGS_MAX = 50

/** Appends `tags`, and removes existing tags with the same keys. */
export const withTags = (before: ReadonlyArray<Tag>, tags: ReadonlyArray<Tag>): ReadonlyArray<Tag> => {
  const merged = new Map([...before, ...tags].map(({ key, value }) => [key, value]))
  return [...merged].map(([key, value]) => ({ key, value }))
}

export const withoutTags = (before: ReadonlyArray<Tag>, keys: ReadonlyArray<string>): ReadonlyArray<Tag> =>
  before.filter(({ key }) => !keys.includes(key))
