import * as E from 'fp-ts/lib/Either.js'
import type { Base64 } from '@hsmlab/event-sourcing'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import type { SigningKey } from '../quorum/signing-key.ts'

/** What becomes of a user's signing key when the password changes. */
export type SignerChange = Readonly<{
  /** From now on each login needs a signature of this key, whose owner has shown that he has it. */
  publicKey?: Base64
  /** It may take the place of another key with which the user approves. */
  changesQuorum?: boolean
  leavesQuorum?: boolean
}>

const OTHER_KEY = rejection(
  'CKR_FUNCTION_FAILED',
  'The user approves with another key: use that one, or change both (--change-quorum).',
)

/**
 * "Quorum authentication and MFA": a new password ends MFA, and with it the registration for quorum. Who only approves
 * goes on with that, unless he leaves.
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
