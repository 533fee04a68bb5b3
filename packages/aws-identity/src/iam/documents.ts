import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, warnOfKeys } from '@hsmlab/aws-front'
import { parseJson } from '@hsmlab/event-sourcing'
import { type Policy, PolicyCodec, readDocument, TrustPolicyCodec } from '@hsmlab/policy'
import { malformed, overQuota } from './refusals.ts'
import type { CallContext } from './row.ts'

/** "IAM and AWS STS quotas". */
const POLICY_SIZE_MAX = 6144
const TRUST_POLICY_SIZE_MAX = 2048

/** IAM does not count white space. */
export const sizeOf = (document: string): number => document.replaceAll(/\s/g, '').length

/** URL-encodes a document, as IAM returns it (RFC 3986 §2.1). */
export const encoded = (document: string): string =>
  encodeURIComponent(document).replaceAll(/[!'()*]/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`)

/** Validates a policy document. `owner` is the ARN that log warnings about its condition keys refer to. */
export const documentRefusal = (
  use: 'inline' | 'managed' | 'trust',
  document: string,
  owner: string,
  { env }: CallContext,
): Outcome<never> | undefined => {
  if (parseJson(document) === undefined) {
    return malformed(use === 'trust' ? 'This policy contains invalid Json' : 'Syntax errors in policy. It is not JSON.')
  }
  const read: E.Either<Readonly<{ message: string }>, Policy> = use === 'trust'
    ? readDocument(TrustPolicyCodec, document)
    : readDocument(PolicyCodec, document)
  if (E.isLeft(read)) return malformed(`Syntax errors in policy. ${read.left.message}`)
  if (read.right.length === 0) return malformed('Syntax errors in policy. It has no statement.')
  const sids = read.right.flatMap(({ sid }) => sid ?? [])
  if (new Set(sids).size < sids.length) return malformed('Statement IDs (SID) in a single policy must be unique.')
  if (use === 'managed' && sizeOf(document) > POLICY_SIZE_MAX) return overQuota('PolicySize', POLICY_SIZE_MAX)
  if (use === 'trust' && sizeOf(document) > TRUST_POLICY_SIZE_MAX)
    return overQuota('ACLSizePerRole', TRUST_POLICY_SIZE_MAX)
  warnOfKeys(env.logger, owner, read.right)
  return undefined
}
