import { itemsIn } from '@hsmlab/aws-kit'
import type { Grant } from '@hsmlab/policy'
import type { EncryptionContext } from '../crypto/encryption-context.ts'
import { tokenOf } from '../grants/grant-token.ts'
import type { Kms } from '../kms.ts'
import type { Constraints } from '../state/constraints.ts'
import { granteePrincipal } from '../state/indexes.ts'
import { grantsOf, type KmsGrant, type KmsKey } from '../state/state.ts'

/** Constraints apply only to operations that have an encryption context ("GrantConstraints", AWS KMS API Reference). */
const UNCONSTRAINED = ['DescribeKey', 'RetireGrant']

/** In a constraint, values are case-sensitive and keys are not ("GrantConstraints"). */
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
  grantee: granteePrincipal(grantee),
  actions: operations.map((name) => `kms:${name}`),
})

/** The grants of one grantee on a key. */
export const knownGrants = ({ log }: Pick<Kms, 'log'>, keyArn: string, grantee: string): ReadonlyArray<KmsGrant> => {
  const state = log.state()
  if (!state.grants.has(keyArn)) return []
  return itemsIn(state.indexes.grantsByGrantee, `${keyArn} ${grantee}`, grantsOf(state, keyArn))
}

/** On AWS, a new grant is in effect only for calls with its token ("Using a grant token"). */
export const isInEffectOnAws = (
  { now, grantDelayMicros }: Pick<Kms, 'now' | 'grantDelayMicros'>,
  grant: KmsGrant,
  tokens: ReadonlyArray<string> = [],
): boolean => grant.createdAt + grantDelayMicros <= now() || tokens.includes(tokenOf(grant))

/** The grants that apply to a call with this encryption context. */
export const grantsFor = (grants: ReadonlyArray<KmsGrant>, context?: EncryptionContext): ReadonlyArray<Grant> =>
  grants.map((grant) =>
    permit(
      grant.grantee,
      holdsFor(grant, context) ? grant.operations : grant.operations.filter((name) => UNCONSTRAINED.includes(name)),
    ),
  )

/** Whether every context that satisfies the child's constraints also satisfies the parent's. */
const isAsStrict = (child: Constraints, parent: Constraints): boolean =>
  child.contextEquals === undefined
    ? parent.contextEquals === undefined && holdsFor(parent, child.contextSubset)
    : holdsFor(parent, child.contextEquals)

/**
 * The grants that allow the creation of `child`. Each has all operations of `child`, and constraints that are no stricter ("Granting
 * CreateGrant permission").
 */
export const parentsOf = (
  grants: ReadonlyArray<KmsGrant>,
  child: Constraints & Pick<KmsGrant, 'operations'>,
): ReadonlyArray<Grant> =>
  grants
    .filter((parent) => child.operations.every((name) => parent.operations.includes(name)) && isAsStrict(child, parent))
    .map(({ grantee, operations }) => permit(grantee, operations))

/** The principals that may retire a grant. An account delegates the decision to its IAM policies ("Retiring and revoking grants"). */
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
