import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse, type SessionFacts } from '@hsmlab/aws-front'
import { isReservedTagKey } from '@hsmlab/aws-kit'
import type { AssumeRoleRequest } from './model.ts'
import { tokenSizeRefusal } from './session-size.ts'

const TAG_CONFLICT =
  "One of the specified transitive tag keys can't be set because it conflicts with a transitive tag key from the calling session."

type RequestMembers = Pick<
  AssumeRoleRequest,
  'Tags' | 'TransitiveTagKeys' | 'SourceIdentity' | 'SerialNumber' | 'TokenCode'
>

export const tagsIn = ({ Tags = [] }: RequestMembers) => Tags.map(({ Key: key, Value: value }) => ({ key, value }))

const isSame = (one: string, other: string): boolean => one.toLowerCase() === other.toLowerCase()

/** hsmlab has no MFA devices, so any code is accepted. */
export const bringsMfa = ({ SerialNumber, TokenCode }: RequestMembers): boolean =>
  SerialNumber !== undefined && TokenCode !== undefined

export const transitiveTagsOf = ({ tags = [] }: SessionFacts = {}): NonNullable<SessionFacts['tags']> =>
  tags.filter(({ isTransitive }) => isTransitive === true)

/** LocalStack's tests recorded these messages on AWS, except the one for reserved keys. */
const tagsProblem = (
  { Tags = [], TransitiveTagKeys = [] }: RequestMembers,
  before: SessionFacts,
): string | undefined => {
  const keys = new Set(Tags.map(({ Key }) => Key.toLowerCase()))
  if (keys.size < Tags.length) return 'Duplicate tag keys found. Please note that Tag keys are case insensitive.'
  if ([...keys].some((key) => isReservedTagKey(key))) return 'Tag keys that begin with aws: are reserved.'
  if (transitiveTagsOf(before).some(({ key }) => keys.has(key.toLowerCase()))) return TAG_CONFLICT
  return TransitiveTagKeys.every((key) => keys.has(key.toLowerCase()))
    ? undefined
    : 'The specified transitive tag key must be included in the requested tags.'
}

/** A chain keeps the time of the code, so that assuming a role does not reset `aws:MultiFactorAuthAge`. */
const mfaOf = (
  request: RequestMembers,
  { hasMfa, issuedAtMicros, mfaAtMicros = issuedAtMicros }: SessionFacts,
): SessionFacts => {
  if (bringsMfa(request)) return { hasMfa: true }
  return hasMfa === true ? { hasMfa, mfaAtMicros } : {}
}

/**
 * The tags, MFA and source identity of a new session. Transitive tags and the source identity of the session `before` cannot change
 * ("Pass session tags in AWS STS", "Monitor and control actions taken with assumed roles").
 */
export const sessionFactsOf = (request: RequestMembers, before: SessionFacts = {}): Outcome<SessionFacts> => {
  const { TransitiveTagKeys: transitive = [], SourceIdentity: asked } = request
  const problem = tagsProblem(request, before)
  if (problem !== undefined) return refuse('InvalidParameterValue', problem)
  if (asked !== undefined && asked !== (before.sourceIdentity ?? asked)) {
    return refuse('ValidationError', 'The source identity is already set for this assume role session')
  }
  const own = tagsIn(request).map((tag) =>
    transitive.some((key) => isSame(tag.key, key)) ? { ...tag, isTransitive: true } : tag,
  )
  const tags = [...transitiveTagsOf(before), ...own]
  const tooLarge = tokenSizeRefusal(tags)
  if (tooLarge !== undefined) return E.left(tooLarge)
  return E.right({
    ...mfaOf(request, before),
    tags: tags.length === 0 ? undefined : tags,
    sourceIdentity: before.sourceIdentity ?? asked,
  })
}
