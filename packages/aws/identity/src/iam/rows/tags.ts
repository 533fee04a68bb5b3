import type { Refusal } from '@hsmlab/aws-front'
import { type AwsTag, fromAwsTags, isReservedTagKey, toAwsTags } from '@hsmlab/aws-kit'
import { type Tag, TAGS_MAX } from '@hsmlab/domain/cluster'
import { invalidInput, limitExceeded } from '../refusals.ts'
import {
  changeOperation,
  type EmptyOutput,
  done,
  type EntityRequest,
  on,
  type PageRequest,
  paginate,
  type PageEnd,
  type Row,
  type Rows,
} from '../row.ts'
import type { Kind } from '../state/events.ts'

/** The tag keys of users and roles are case-insensitive ("Tags for AWS Identity and Access Management resources"). */
const spelling = (kind: Kind, key: string): string => (kind === 'user' || kind === 'role' ? key.toLowerCase() : key)

const without = (kind: Kind, tags: ReadonlyArray<Tag>, keys: ReadonlyArray<string>): ReadonlyArray<Tag> =>
  tags.filter((tag) => !keys.some((key) => spelling(kind, key) === spelling(kind, tag.key)))

/** Why an entity cannot have these tags. */
export const tagsRefusal = (kind: Kind, tags: ReadonlyArray<Tag>): Refusal | undefined => {
  if (new Set(tags.map(({ key }) => spelling(kind, key))).size < tags.length) {
    return invalidInput('Duplicate tag keys found. Please note that Tag keys are case insensitive.')
  }
  if (tags.some(({ key }) => isReservedTagKey(key))) return invalidInput('Tag keys that begin with aws: are reserved.')
  return tags.length > TAGS_MAX
    ? limitExceeded(`The number of tags has reached the maximum limit of ${TAGS_MAX}.`)
    : undefined
}

const tag = (kind: Kind): Row<EntityRequest & Readonly<{ Tags: ReadonlyArray<AwsTag> }>, EmptyOutput> =>
  changeOperation(
    kind,
    (entity, { Tags }) => {
      const added = fromAwsTags(Tags)
      const tags = [
        ...without(
          kind,
          entity.tags,
          added.map(({ key }) => key),
        ),
        ...added,
      ]
      return tagsRefusal(kind, tags) ?? done(entity, { type: 'TagsSet', tags })
    },
    true,
  )

const untag = (kind: Kind): Row<EntityRequest & Readonly<{ TagKeys: ReadonlyArray<string> }>, EmptyOutput> =>
  changeOperation(
    kind,
    (entity, { TagKeys }) => done(entity, { type: 'TagsSet', tags: without(kind, entity.tags, TagKeys) }),
    true,
  )

const listTags = (
  kind: Kind,
): Row<EntityRequest & PageRequest, PageEnd & Readonly<{ Tags: ReturnType<typeof toAwsTags> }>> =>
  on(kind, ({ tags }, input) =>
    paginate(
      input,
      tags,
      (one) => `${one.key} ${tags.indexOf(one)}`,
      (page) => ({ Tags: toAwsTags(page) }),
    ),
  )

export const tagRows = (): Rows => ({
  TagRole: tag('role'),
  UntagRole: untag('role'),
  ListRoleTags: listTags('role'),
  TagUser: tag('user'),
  UntagUser: untag('user'),
  ListUserTags: listTags('user'),
  TagPolicy: tag('policy'),
  UntagPolicy: untag('policy'),
  ListPolicyTags: listTags('policy'),
  TagInstanceProfile: tag('instance-profile'),
  UntagInstanceProfile: untag('instance-profile'),
  ListInstanceProfileTags: listTags('instance-profile'),
})
