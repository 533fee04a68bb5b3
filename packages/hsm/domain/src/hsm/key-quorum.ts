import { type Rejection, rejection } from '@hsmlab/pkcs11'
import type { FixedAttributes } from '../key/attributes.ts'
import { type KeyQuorum, QUORUM_VALUE_MAX } from '../quorum/quorum-policy.ts'

/** The exact text from "Set up quorum authentication for AWS CloudHSM crypto-users". */
export const INVALID_VALUE = rejection(
  'CKR_ARGUMENTS_BAD',
  'Invalid quorum value provided.',
  `A value is at most ${QUORUM_VALUE_MAX}, and at most the number of users who can approve. No service may need more approvals than the service quorum.`,
)
/** The text observed in CloudHSM CLI 5.18. */
const TOO_LOW = rejection(
  'CKR_ARGUMENTS_BAD',
  'The manage key and use key quorum values must be set to a value greater than 1',
)

/** Why a new key cannot require this many approvals. `users` counts its owner and the users with whom it is shared. */
export const keyQuorumRefusal = ({ manage, use }: KeyQuorum, users: number): Rejection | undefined => {
  if (!(manage >= 2 && use >= 2)) return TOO_LOW
  const most = Math.min(QUORUM_VALUE_MAX, users)
  return [manage, use].every((value) => Number.isInteger(value) && value <= most) ? undefined : INVALID_VALUE
}

/** Adds the quorum values to `key`, if there are any. Public keys never require approvals. */
export const withQuorum = <Key extends Readonly<{ fixed: FixedAttributes }>>(
  key: Key,
  quorum: KeyQuorum | undefined,
): Key =>
  quorum === undefined || key.fixed.CKA_CLASS === 'CKO_PUBLIC_KEY' ? key : { ...key, fixed: { ...key.fixed, quorum } }
