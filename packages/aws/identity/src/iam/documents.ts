import * as E from 'fp-ts/lib/Either.js'
import { type Refusal, warnOfKeys } from '@hsmlab/aws-front'
import { type PolicyUse, readIamPolicy } from '@hsmlab/policy'
import type { Logger } from '@hsmlab/ports'
import { arnOfEntity } from './catalog.ts'
import { malformed, overQuota } from './refusals.ts'
import type { CallContext } from './row.ts'
import type { Entity } from './state/state.ts'

/** "IAM and AWS STS quotas". */
const POLICY_SIZE_MAX = 6144
const TRUST_POLICY_SIZE_MAX = 2048

/** IAM does not count white space. */
export const sizeOf = (document: string): number => document.replaceAll(/\s/g, '').length

/** URL-encodes a document, as IAM returns it (RFC 3986 §2.1). */
export const encodeDocument = (document: string): string =>
  encodeURIComponent(document).replaceAll(/[!'()*]/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`)

/** hsmlab knows all users and roles only with an IAM file, and only of the caller's account. */
const isMissing = (arn: string, { env, catalog, account, partition }: CallContext): boolean => {
  const kind = (['user', 'role'] as const).find((each) => arn.includes(`:iam::${account}:${each}/`))
  if (kind === undefined || env.iamFile === undefined) return false
  const entity = catalog.find({ account, kind, name: arn.replace(/.*\//, '') })
  return entity === undefined || arnOfEntity(partition, entity) !== arn
}

/** Validates a policy document. `owner` is the ARN that log warnings about its condition keys refer to. */
export const documentRefusal = (
  use: 'inline' | 'managed' | 'trust',
  document: string,
  owner: string,
  callContext: CallContext,
): Refusal | undefined => {
  const { env, partition } = callContext
  const read = readIamPolicy(use, document, { partition, isMissing: (arn) => isMissing(arn, callContext) })
  if (E.isLeft(read)) return malformed(read.left)
  if (use === 'managed' && sizeOf(document) > POLICY_SIZE_MAX) return overQuota('PolicySize', POLICY_SIZE_MAX)
  if (use === 'trust' && sizeOf(document) > TRUST_POLICY_SIZE_MAX)
    return overQuota('ACLSizePerRole', TRUST_POLICY_SIZE_MAX)
  warnOfKeys(env.logger, owner, read.right)
  return undefined
}

/** Warns about the policies of a stored entity, or of one from the IAM file, that the API would refuse. They stay in force. */
export const warnOfInvalidPolicies = (logger: Logger, entity: Entity): void => {
  const check = (use: PolicyUse, policy: string, document: string): void => {
    const read = readIamPolicy(use, document)
    if (E.isRight(read)) return
    logger.log(
      'warn',
      `AWS would refuse this document as ${use === 'inline' ? 'an' : 'a'} ${use} policy; see docs/aws/iam.md#valid-policies`,
      {
        policyOf: arnOfEntity('aws', entity),
        policy,
        problem: read.left,
      },
    )
  }
  // A policy of the file may stand for either type, and managed policies have the stricter rules.
  for (const { name, document } of entity.inline) check(entity.isOfFile === true ? 'managed' : 'inline', name, document)
  for (const { number, document } of entity.versions) check('managed', `v${number}`, document)
  if (entity.kind === 'role') check('trust', 'trust policy', entity.trustPolicy)
}
