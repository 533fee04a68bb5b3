import * as E from 'fp-ts/lib/Either.js'
import { type Call, failedByRule, type Outcome, refuse, warnOfKeys } from '@hsmlab/aws-front'
import { utf8Bytes } from '@hsmlab/base'
import { KeyPolicyCodec, readDocument, type ResourcePolicy } from '@hsmlab/policy'
import type { Kms } from '../kms.ts'
import { limitExceeded, refuseWithoutMessage } from '../refusals.ts'
import { askAboutKey, type KeyForAccessCheck } from './ask-about-key.ts'
import { policyOf } from './key-policy.ts'
import { bypassValues } from './key-values.ts'

/** "AWS KMS quotas": key policy document size. */
const POLICY_BYTES_MAX = 32_768
const SINGLE_VALUED = /^(kms:EncryptionContext:|aws:RequestTag\/)/i

const MALFORMED = 'MalformedPolicyDocumentException'
const malformed = (message: string) => refuse(MALFORMED, message)

/** The first user or role of the caller's account that the policy names, but that does not exist. Other accounts may be outside hsmlab. */
const absentPrincipal = (policy: ResourcePolicy, { caller: { directory, identity } }: Call): string | undefined =>
  directory &&
  policy
    .flatMap(({ principals }) => principals.names)
    .find(({ id }) => {
      const [, account, kind, name = ''] =
        /:iam::(\d+):(user|role)\/(?!aws-service-role\/)(?:.*\/)?(.+)$/.exec(id) ?? []
      return (
        account === identity.account && !directory.personOf({ account, kind: kind === 'user' ? kind : 'role', name })
      )
    })?.id

/** KMS refuses `ForAllValues` with these keys ("Using set operators with condition keys"). */
const overlyPermissiveKey = (policy: ResourcePolicy): string | undefined =>
  policy
    .flatMap(({ conditions }) => Object.entries(conditions))
    .flatMap(([operator, keys]) => (operator.startsWith('ForAllValues:') ? Object.keys(keys) : []))
    .find((key) => SINGLE_VALUED.test(key))

/** Whether the policy would deny the caller's next PutKeyPolicy in the key's Region. This is checked even without an IAM file. */
const locksOut = (kms: Kms, key: KeyForAccessCheck, { caller }: Call): boolean => {
  const conditions = { ...bypassValues(undefined), 'aws:RequestedRegion': key.region }
  const ask = askAboutKey(kms, { key }, { caller }, 'kms:PutKeyPolicy', { conditions })
  return caller.refusalOf({ ...ask, isAlwaysEvaluated: true }) !== undefined
}

/**
 * Validates a new key policy, which `key` already contains. Unless `bypasses` is set, the policy must allow the caller to change it again
 * ("PutKeyPolicy", AWS KMS API Reference).
 */
export const checkPolicy = (kms: Kms, key: KeyForAccessCheck, call: Call, bypasses = false): Outcome<void> => {
  if (utf8Bytes(key.policy).length > POLICY_BYTES_MAX) {
    return limitExceeded(`A key policy has at most ${POLICY_BYTES_MAX} bytes.`)
  }
  const read = readDocument(KeyPolicyCodec, key.policy)
  if (E.isLeft(read)) return refuseWithoutMessage(MALFORMED, `Line ${read.left.line}: ${read.left.message}`)
  if (read.right.length === 0) return refuseWithoutMessage(MALFORMED, 'The key policy has no statement.')
  const absent = kms.strictness.isChecked() ? absentPrincipal(read.right, call) : undefined
  if (absent !== undefined && kms.strictness.refuses('policy-principal')) {
    return failedByRule(
      'policy-principal',
      malformed('Policy contains a statement with one or more invalid principals.'),
      `${absent} does not exist. Create it first.`,
    )
  }
  const loose = overlyPermissiveKey(read.right)
  if (loose !== undefined) {
    return malformed(
      `OverlyPermissiveCondition: ForAllValues also matches requests without ${loose}. Remove ForAllValues.`,
    )
  }
  // Warn first: a condition key without a value may be the reason why the lockout check fails.
  warnOfKeys(kms.env.logger, key.arn, read.right)
  return !bypasses && locksOut(kms, key, call)
    ? malformed('The new key policy will not allow you to update the key policy in the future.')
    : E.right(undefined)
}

/** At startup, warns about stored key policies that use condition keys without a value. */
export const warnOfStoredPolicies = ({ log, env }: Kms): void => {
  for (const key of log.state().keys.values()) {
    // Most keys have the default policy, so skip parsing unless there is a condition or variable.
    if (/Condition|\$\{/.test(key.policy)) warnOfKeys(env.logger, key.arn, policyOf(key))
  }
}
