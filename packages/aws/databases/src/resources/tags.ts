import * as E from 'fp-ts/lib/Either.js'
import type { Ask, Call, Outcome } from '@hsmlab/aws-front'
import {
  type AwsTag,
  fromAwsTags,
  isReservedTagKey,
  TAG_KEY_LENGTH_MAX,
  TAG_VALUE_LENGTH_MAX,
  tagFaults,
} from '@hsmlab/aws-kit'
import { type AccountRegion, TAGS_MAX, withoutTags, withTags } from '@hsmlab/domain/cluster'
import { change, type Fleet } from '../fleet.ts'
import type { Instance } from '../state/state.ts'
import { groupsIn, instancesIn, snapshotsIn } from './find.ts'

export type Tags = Instance['tags']
/** Tags in the format of requests and responses. */
export type AwsTags = ReadonlyArray<AwsTag>

/** Adds the tags of a request to `before`. If two tags have the same key, the later tag wins. */
export const readTags = ({ rules }: Fleet, given: AwsTags | undefined, before: Tags = []): Outcome<Tags> => {
  const tags = fromAwsTags(given)
  const { reserved, keyLength, valueLength } = tagFaults(tags)
  const wrong = reserved ?? keyLength ?? valueLength ?? tags.find(({ key }) => isReservedTagKey(key, `${rules.name}:`))
  if (wrong !== undefined) {
    return rules.refusals.invalidTag(
      `The tag "${wrong.key.slice(0, TAG_KEY_LENGTH_MAX)}" is not valid: a key has 1 to ${TAG_KEY_LENGTH_MAX} characters and does not begin with aws: or ${rules.name}:, and a value has at most ${TAG_VALUE_LENGTH_MAX}.`,
    )
  }
  const all = withTags(before, tags)
  return all.length <= TAGS_MAX ? E.right(all) : rules.refusals.tooManyTags(`A resource has at most ${TAGS_MAX} tags.`)
}

/** All resources that can be tagged. */
export const taggedIn = (fleet: Fleet, place: AccountRegion): ReadonlyArray<Pick<Instance, 'arn' | 'tags'>> => [
  ...instancesIn(fleet, place),
  ...snapshotsIn(fleet, place),
  ...groupsIn(fleet, place),
]

export const tagsOf = (fleet: Fleet, place: AccountRegion, arn: string): Outcome<Tags> => {
  const found = taggedIn(fleet, place).find((each) => each.arn === arn)
  return found === undefined ? fleet.rules.refusals.noSuchResource(arn) : E.right(found.tags)
}

/** The IAM permission for an operation on the tags of a resource. */
export const askAboutTags = (fleet: Fleet, operation: string, { caller }: Call, arn: string): Ask => {
  const tags = tagsOf(fleet, caller.accountRegion, arn)
  return {
    action: `${fleet.rules.name}:${operation}`,
    resource: arn,
    ...(E.isRight(tags) && { resourceTags: tags.right }),
  }
}

type Empty = Readonly<Record<string, never>>

const changeTags = async (
  fleet: Fleet,
  { caller }: Call,
  arn: string,
  changed: (before: Tags) => Outcome<Tags>,
): Promise<Outcome<Empty>> => {
  const done = await change(fleet, () => {
    const tags = E.flatMap(tagsOf(fleet, caller.accountRegion, arn), changed)
    return E.isLeft(tags) ? tags : E.right([{ type: 'TagsSet', arn, tags: tags.right }])
  })
  return E.isLeft(done) ? done : E.right({})
}

export const addTags = (fleet: Fleet, call: Call, arn: string, tags: AwsTags): Promise<Outcome<Empty>> =>
  changeTags(fleet, call, arn, (before) => readTags(fleet, tags, before))

export const removeTags = (
  fleet: Fleet,
  call: Call,
  arn: string,
  keys: ReadonlyArray<string>,
): Promise<Outcome<Empty>> => changeTags(fleet, call, arn, (before) => E.right(withoutTags(before, keys)))
