import type { Call } from '@hsmlab/aws-front'
import { itemsIn } from '@hsmlab/aws-kit'
import type { Grant } from '@hsmlab/policy'
import type { EncryptionContext } from '../crypto/encryption-context.ts'
import { tokenOf } from '../grants/grant-token.ts'
import type { Kms } from '../kms.ts'
import type { Constraints } from '../state/constraints.ts'
import { granteeName } from '../state/indexes.ts'
import { grantsOf, type KmsGrant, type KmsKey } from '../state/state.ts'

/** Constraints concern only operations that have an encryption context ("GrantConstraints", AWS KMS API Reference). */
const UNCONSTRAINED = ['DescribeKey', 'RetireGrant']

/** In a constraint the case of values counts, and that of keys does not ("GrantConstraints"). */
const includes = (context: EncryptionContext, wanted: EncryptionContext): boolean =>
  Object.entries(wanted).every(
    ([key, value]) =>
      context[key] === value ||
      Object.keys(context).some((own) => context[own] === value && own.toLowerCase() === key.toLowerCase()),
  )

const holdsFor = ({ contextEquals, contextSubset }: Constraints, context: EncryptionContext = {}): boolean =>
  (contextEquals === undefined || (includes(context, contextEquals) && includes(contextEquals, context))) &&
  (contextSubset === undefined || includes(context, contextSubset))

const permit = (grantee: string, operations: ReadonlyArray<string>): Grant => ({
  grantee: granteeName(grantee),
  actions: operations.map((name) => `kms:${name}`),
})

/** The grants of one grantee on a key that a call can use. A new one needs its token ("Using a grant token"); services pass theirs. */
export const knownGrants = (
  { log, now, grantDelayMicros }: Pick<Kms, 'log' | 'now' | 'grantDelayMicros'>,
  keyArn: string,
  grantee: string,
  { via }: Pick<Call, 'via'>,
  tokens: ReadonlyArray<string> = [],
): ReadonlyArray<KmsGrant> => {
  const state = log.state()
  if (!state.grants.has(keyArn)) return []
  const grants = itemsIn(state.indexes.grantsByGrantee, `${keyArn} ${grantee}`, grantsOf(state, keyArn))
  if (grantDelayMicros === 0 || via !== undefined) return grants
  return grants.filter((grant) => grant.createdAt + grantDelayMicros <= now() || tokens.includes(tokenOf(grant)))
}

/** The grants that count for a call with this encryption context. */
export const grantsFor = (grants: ReadonlyArray<KmsGrant>, context?: EncryptionContext): ReadonlyArray<Grant> =>
  grants.map((grant) =>
    permit(
      grant.grantee,
      holdsFor(grant, context) ? grant.operations : grant.operations.filter((name) => UNCONSTRAINED.includes(name)),
    ),
  )

/** Whether each context that meets the child's constraints meets the parent's too. */
const isAsStrict = (child: Constraints, parent: Constraints): boolean =>
  child.contextEquals === undefined
    ? parent.contextEquals === undefined && holdsFor(parent, child.contextSubset)
    : holdsFor(parent, child.contextEquals)

/**
 * The grants that count for the creation of `child`: those with all of its operations, and with constraints that are no stricter
 * ("Granting CreateGrant permission").
 */
export const parentsOf = (
  grants: ReadonlyArray<KmsGrant>,
  child: Constraints & Pick<KmsGrant, 'operations'>,
): ReadonlyArray<Grant> =>
  grants
    .filter((parent) => child.operations.every((name) => parent.operations.includes(name)) && isAsStrict(child, parent))
    .map(({ grantee, operations }) => permit(grantee, operations))

/** Who may retire a grant. Accounts hand the decision to their IAM policies ("Retiring and revoking grants"). */
export const retirersOf = (
  { account }: KmsKey,
  { retiring, grantee, operations, issuer }: KmsGrant,
): ReadonlyArray<Grant> =>
  [
    account,
    issuer,
    ...(retiring === undefined ? [] : [retiring]),
    ...(operations.includes('RetireGrant') ? [grantee] : []),
  ].map((principal) => permit(principal, ['RetireGrant']))
