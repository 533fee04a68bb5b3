import * as E from 'fp-ts/lib/Either.js'
import { fitsXml, type Outcome, type Refusal, refuse } from '@hsmlab/aws-front'
import { type AwsTag, fromAwsTags, tagFaults } from '@hsmlab/aws-kit'
import { unlessThrown } from '@hsmlab/base'
import { invalidArgument } from '../refusals.ts'

export type Tags = ReadonlyArray<Readonly<{ key: string; value: string }>>

const OBJECT_TAGS_MAX = 10

/** AWS allows letters, digits, white space and a few symbols in a tag. */
export const isTagText = (text: string): boolean => /^[\p{L}\p{N}\s_.:/=+\-@]*$/u.test(text) && fitsXml(text)

const invalidKey = ({ key }: Tags[number]): Refusal =>
  refuse('InvalidTag', 'The TagKey you have provided is invalid', 400, { TagKey: key })
const invalidValue = ({ key, value }: Tags[number]): Refusal =>
  refuse('InvalidTag', 'The TagValue you have provided is invalid', 400, { TagKey: key, TagValue: value })

const withText = (tags: Tags, fits: (text: string) => boolean): Outcome<Tags> => {
  const badKey = tags.find(({ key }) => !fits(key))
  if (badKey) return invalidKey(badKey)
  const badValue = tags.find(({ value }) => !fits(value))
  return badValue ? invalidValue(badValue) : E.right(tags)
}

/** "Categorizing your objects using tags" (Amazon S3 User Guide). */
export const checkedTags = (tags: Tags, most = OBJECT_TAGS_MAX): Outcome<Tags> => {
  if (tags.length > most) return refuse('BadRequest', `Object tags cannot be greater than ${most}`)
  const { duplicate, keyLength, valueLength } = tagFaults(tags)
  if (duplicate)
    return refuse('InvalidTag', 'Cannot provide multiple Tags with the same key', 400, { TagKey: duplicate.key })
  const badKey = keyLength ?? tags.find(({ key }) => key.startsWith('aws:'))
  if (badKey) return invalidKey(badKey)
  return valueLength ? invalidValue(valueLength) : withText(tags, fitsXml)
}

const decoded = (text: string): string | undefined => unlessThrown(() => decodeURIComponent(text.replaceAll('+', ' ')))

/** The header `x-amz-tagging`: `a=1&b=2`. */
export const tagsInHeader = (text: string | undefined): Outcome<Tags> => {
  const pairs = (text ?? '')
    .split('&')
    .filter((part) => part !== '')
    .map((part) => part.split(/=(.*)/s, 2).map(decoded))
  const tags = pairs.map(([key = '', value = '']) => ({ key, value }))
  if (pairs.flat().includes(undefined) || tagFaults(tags).duplicate) {
    const message =
      "The header 'x-amz-tagging' shall be encoded as UTF-8 then URLEncoded URL query parameters without tag name duplicates."
    return invalidArgument(message, 'x-amz-tagging', text ?? '')
  }
  return checkedTags(tags)
}

type MayHaveTags = Readonly<{
  Tagging?: string | Readonly<{ TagSet: ReadonlyArray<AwsTag> }>
  CreateBucketConfiguration?: Readonly<{ Tags?: ReadonlyArray<AwsTag> }>
}>

/** Rejects tags with characters that AWS does not allow. */
export const checkTagCharacters = ({ Tagging, CreateBucketConfiguration }: MayHaveTags): Outcome<Tags> => {
  const tags =
    typeof Tagging === 'string'
      ? tagsInHeader(Tagging)
      : E.right(fromAwsTags(Tagging?.TagSet ?? CreateBucketConfiguration?.Tags))
  return E.isLeft(tags) ? tags : withText(tags.right, isTagText)
}
