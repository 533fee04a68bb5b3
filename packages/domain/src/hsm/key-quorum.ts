import { type Rejection, rejection } from '@hsmlab/pkcs11'
import type { FixedAttributes } from '../key/attributes.ts'
import { type KeyQuorum, QUORUM_VALUE_MAX } from '../quorum/quorum-policy.ts'

/** "Set up quorum authentication for AWS CloudHSM crypto-users", word for word. */
export const INVALID_VALUE = rejection(
  'CKR_ARGUMENTS_BAD',
  'Invalid quorum value provided.',
  `A value is at most ${QUORUM_VALUE_MAX}, and at most the number of users who can approve. No service may need more approvals than the service quorum.`,
)
/** As CloudHSM CLI 5.18 was seen to say it. */
const TOO_LOW = rejection(
  'CKR_ARGUMENTS_BAD',
  'The manage key and use key quorum values must be set to a value greater than 1',
)

/** Why a new key cannot ask for so many approvals; `users`: its owner, and those it is shared with. */
export const keyQuorumRefusal = ({ manage, use }: KeyQuorum, users: number): Rejection | undefined => {
  if (!(manage >= 2 && use >= 2)) return TOO_LOW
  const most = Math.min(QUORUM_VALUE_MAX, users)
  return [manage, use].every((value) => Number.isInteger(value) && value <= most) ? undefined : INVALID_VALUE
}

/** `key` as one that asks for approvals, if it is to; public keys never do. */
export const withQuorum = <Key extends Readonly<{ fixed: FixedAttributes }>>(
  key: Key,
  quorum: KeyQuorum | undefined,
): Key =>
  quorum === undefined || key.fixed.CKA_CLASS === 'CKO_PUBLIC_KEY' ? key : { ...key, fixed: { ...key.fixed, quorum } }
