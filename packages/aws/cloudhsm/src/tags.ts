import * as E from 'fp-ts/lib/Either.js'
import { fromAwsTags, isReservedTagKey, tagFaults } from '@hsmlab/aws-kit'
import type { Tag } from '@hsmlab/domain/cluster'
import { type AwsError, type Refusal, refuse } from '@hsmlab/aws-front'
import type { Tag as AwsTag } from './model.ts'

/**
 * Letters, digits, white space and some punctuation. Checked here instead of in the model, so that a violation raises CloudHsmTagException.
 */
const ALLOWED = /^[\p{L}\p{Z}\p{N}_.:/=+\-@]*$/u

const refused = (message: string): Refusal => refuse('CloudHsmTagException', message)

const RESERVED = 'Tag keys that begin with aws: are reserved.'
const SIGNS = 'Tags consist of letters, digits, white space and the signs _ . : / = + - @'

/** Validates a TagKeyList by the same rules as the keys of new tags. */
export const readTagKeys = (keys: ReadonlyArray<string>): E.Either<AwsError, ReadonlyArray<string>> => {
  if (keys.some((key) => isReservedTagKey(key))) return refused(RESERVED)
  return keys.every((key) => ALLOWED.test(key)) ? E.right(keys) : refused(SIGNS)
}

/** Validates a TagList. Each key may appear only once ("Tagging AWS CloudHSM resources"). */
export const readTags = (tagList: ReadonlyArray<AwsTag> = []): E.Either<AwsError, ReadonlyArray<Tag>> => {
  const tags = fromAwsTags(tagList)
  const { reserved, duplicate } = tagFaults(tags)
  if (reserved) return refused(RESERVED)
  if (!tags.every(({ key, value }) => ALLOWED.test(key) && ALLOWED.test(value))) return refused(SIGNS)
  return duplicate ? refused('A tag key is named twice.') : E.right(tags)
}
