import type { Ask, AwsError, Call } from '@hsmlab/aws-front'
import type { Tag } from '@hsmlab/domain/cluster'
import type { ConditionValues, Grant } from '@hsmlab/policy'
import { ruleNote } from '@hsmlab/ports'
import type { EncryptionContext } from '../crypto/encryption-context.ts'
import { foreignRefusal } from '../keys/find-key.ts'
import type { Kms } from '../kms.ts'
import { aliasesOf, type KmsGrant, type KmsKey } from '../state/state.ts'
import { grantsFor, isInEffectOnAws, knownGrants } from './grants-for.ts'
import { policyOf } from './key-policy.ts'
import { callerValues, contextValues, type KeyProperties, keyValues } from './key-values.ts'

/** The properties of a key that policy evaluation uses. */
export type KeyForAccessCheck = KeyProperties & Pick<KmsKey, 'arn' | 'account' | 'policy' | 'tags'>

export type Circumstances = Readonly<{
  encryptionContext?: EncryptionContext | undefined
  requestTags?: ReadonlyArray<Tag>
  tagKeys?: ReadonlyArray<string>
  /** Values of the condition keys that are specific to the operation. */
  conditions?: ConditionValues
  /** Selects the applicable grants among those of a grantee. Default: the grants whose constraints the encryption context satisfies. */
  grants?: (known: ReadonlyArray<KmsGrant>) => ReadonlyArray<Grant>
  /** Replaces the default message of the access-denied error. */
  refusal?: string | undefined
}>

/** The permission that an operation needs on a key. The key policy, the grants and the caller's policies are evaluated together. */
export const askAboutKey = (
  kms: Kms,
  { key, alias }: Readonly<{ key: KeyForAccessCheck; alias?: string }>,
  call: Pick<Call, 'caller' | 'via'>,
  action: string,
  { encryptionContext, requestTags = [], tagKeys = [], conditions, grants, refusal }: Circumstances = {},
  grantTokens?: ReadonlyArray<string>,
): Ask => {
  const state = kms.log.state()
  const { caller } = call
  const isForeign = key.account !== caller.identity.account
  const text = refusal ?? (isForeign ? foreignRefusal(caller, action, key.arn) : undefined)
  const applicable = grants ?? ((known) => grantsFor(known, encryptionContext))
  const askWith = (known: (grantee: string) => ReadonlyArray<KmsGrant>): Ask => ({
    action,
    resource: key.arn,
    resourceTags: key.tags,
    requestTags,
    tagKeys,
    clock: kms.env.clock,
    // Computed lazily, because only policies with conditions need these values.
    context: () => ({
      ...callerValues(call),
      ...keyValues(key),
      ...contextValues(encryptionContext),
      'kms:RequestAlias': alias,
      'kms:ResourceAliases': aliasesOf(state, key.arn).map(({ name }) => name),
      ...conditions,
    }),
    policies: {
      resource: { account: key.account, policy: policyOf(key), mustAllow: true },
      grants: (grantee) => applicable(known(grantee)),
    },
    ...(text === undefined ? {} : { refusal: text }),
  })
  const withAllGrants = askWith((grantee) => knownGrants(kms, key.arn, grantee))
  // AWS services are assumed to pass the token of a new grant.
  if (!kms.strictness.isChecked() || call.via !== undefined || !state.grants.has(key.arn)) return withAllGrants
  const onAws = askWith((grantee) =>
    knownGrants(kms, key.arn, grantee).filter((grant) => isInEffectOnAws(kms, grant, grantTokens)),
  )
  const needsNewGrant = caller.refusalOf(onAws) !== undefined && caller.refusalOf(withAllGrants) === undefined
  return needsNewGrant && kms.strictness.refuses('new-grant')
    ? {
        ...onAws,
        cause: `A grant allows this call, but it is too new to work without its token. ${ruleNote('new-grant')}`,
      }
    : withAllGrants
}

/** Refuses a key of another account, for operations that do not support cross-account use. */
export const refuseForeign = ({ caller }: Pick<Call, 'caller'>, action: string, key: KmsKey): AwsError | undefined =>
  key.account === caller.identity.account
    ? undefined
    : {
        code: 'AccessDeniedException',
        message: foreignRefusal(caller, action, key.arn),
        reason: {
          cause: `KMS allows ${action} only in the account of the key, ${key.account}, whatever the policies say.`,
        },
      }
