import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { exceedsTagLimit } from '@hsmlab/aws-kit'
import { type Tag, TAGS_MAX } from '@hsmlab/domain/cluster'

const LENGTH_MAX = { key: 128, value: 256 }

/** Validates tags that are added to `before`. */
export const checkTags = (tags: ReadonlyArray<Tag>, before: ReadonlyArray<Tag> = []): Outcome<void> => {
  if (tags.some(({ key }) => key === '')) return refuse('InvalidTagParameterException', 'A tag key cannot be empty.')
  const tooLong = (['key', 'value'] as const).find((part) =>
    tags.some((tag) => Array.from(tag[part]).length > LENGTH_MAX[part]),
  )
  if (tooLong !== undefined) {
    return refuse(
      'InvalidTagParameterException',
      `Tag ${tooLong} length cannot be more than ${LENGTH_MAX[tooLong]} characters.`,
    )
  }
  return exceedsTagLimit(before, tags)
    ? refuse('TagsLimitExceededException', `The resultant tag set must not have more than ${TAGS_MAX} user tags.`)
    : E.right(undefined)
}
