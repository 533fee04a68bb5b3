import * as E from 'fp-ts/lib/Either.js'
import type { Base64 } from '@hsmlab/base'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import type { SigningKey } from '../quorum/signing-key.ts'

/** How a user's signing key changes together with the password. */
export type SignerChange = Readonly<{
  /** Each later login needs a signature from this key. The user has proved possession of it. */
  publicKey?: Base64
  /** Allows the key to replace a different key that the user has registered for quorum approvals. */
  changesQuorum?: boolean
  leavesQuorum?: boolean
}>

const OTHER_KEY = rejection(
  'CKR_FUNCTION_FAILED',
  'The user approves with another key: use that one, or change both (--change-quorum).',
)

/**
 * A new password turns off MFA, and with it the quorum registration ("Quorum authentication and MFA"). A user with only a quorum key keeps
 * it, unless the user opts out.
 */
export const signerAfter = (
  signer: SigningKey | undefined,
  { publicKey, changesQuorum = false, leavesQuorum = false }: SignerChange,
): E.Either<Rejection, SigningKey | undefined> => {
  if (publicKey !== undefined) {
    const isOther = signer !== undefined && signer.publicKey !== publicKey
    return isOther && !changesQuorum ? E.left(OTHER_KEY) : E.right({ publicKey, mfa: true })
  }
  return E.right(signer?.mfa === true || leavesQuorum ? undefined : signer)
}
