import type { Ask, AwsError, Call } from '@hsmlab/aws-front'
import type { Tag } from '@hsmlab/domain/cluster'
import type { ConditionValues, Grant } from '@hsmlab/policy'
import type { EncryptionContext } from '../crypto/encryption-context.ts'
import { foreignRefusal } from '../keys/find-key.ts'
import type { Kms } from '../kms.ts'
import { aliasesOf, type KmsKey } from '../state/state.ts'
import { grantsFor, knownGrants } from './grants-for.ts'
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
  /** Returns the applicable grants of a grantee. Default: the grants whose constraints the encryption context satisfies. */
  grants?: (grantee: string) => ReadonlyArray<Grant>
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
  return {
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
      grants:
        grants ?? ((grantee) => grantsFor(knownGrants(kms, key.arn, grantee, call, grantTokens), encryptionContext)),
    },
    ...(text === undefined ? {} : { refusal: text }),
  }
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
