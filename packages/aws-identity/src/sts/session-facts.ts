import * as E from 'fp-ts/lib/Either.js'
import { awsError, type Outcome, type SessionFacts } from '@hsmlab/aws-front'
import { utf8Bytes } from '@hsmlab/event-sourcing'
import type { AssumeRoleRequest } from './model.ts'

/** The space for tags in a session token. It is limited because the token is sent in an HTTP header. */
const TAGS_BYTES_MAX = 4000

const TAG_CONFLICT =
  "One of the specified transitive tag keys can't be set because it conflicts with a transitive tag key from the calling session."

type RequestMembers = Pick<AssumeRoleRequest, 'Tags' | 'TransitiveTagKeys' | 'SourceIdentity'>

export const tagsIn = ({ Tags = [] }: RequestMembers) => Tags.map(({ Key: key, Value: value }) => ({ key, value }))

const isSame = (one: string, other: string): boolean => one.toLowerCase() === other.toLowerCase()

/**
 * The tags and the source identity of a new session. Transitive tags and the source identity of the session `before` cannot change
 * ("Pass session tags in AWS STS", "Monitor and control actions taken with assumed roles").
 */
export const sessionFactsOf = (request: RequestMembers, before: SessionFacts = {}): Outcome<SessionFacts> => {
  const { TransitiveTagKeys: transitive = [], SourceIdentity: asked } = request
  const inherited = (before.tags ?? []).filter(({ isTransitive }) => isTransitive === true)
  if (tagsIn(request).some(({ key }) => inherited.some((tag) => isSame(tag.key, key)))) {
    return E.left(awsError('InvalidParameterValue', TAG_CONFLICT))
  }
  if (asked !== undefined && asked !== (before.sourceIdentity ?? asked)) {
    return E.left(awsError('ValidationError', 'The source identity is already set for this assume role session'))
  }
  const own = tagsIn(request).map((tag) =>
    transitive.some((key) => isSame(tag.key, key)) ? { ...tag, isTransitive: true } : tag,
  )
  const tags = [...inherited, ...own]
  if (utf8Bytes(JSON.stringify(tags)).length > TAGS_BYTES_MAX) {
    return E.left(awsError('PackedPolicyTooLarge', `The session tags take more than ${TAGS_BYTES_MAX} bytes.`))
  }
  return E.right({ tags: tags.length === 0 ? undefined : tags, sourceIdentity: before.sourceIdentity ?? asked })
}
