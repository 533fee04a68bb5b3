import * as E from 'fp-ts/lib/Either.js'
import { fromBase64, toBase64 } from '@hsmlab/base'
import { decideRegisterQuorumKey, type UserRecord } from '@hsmlab/domain/hsm'
import { refuse } from '@hsmlab/pkcs11'
import type { SecondFactor } from '@hsmlab/protocol'
import type { HsmCore } from '../device/hsm-core.ts'
import type { Handler } from './handler.ts'
import type { Refusal } from './reply.ts'
import { callerOf, type Session } from '../channel/session-table.ts'
import { isSigned } from './signed-digest.ts'
import { goneSince } from './still-there.ts'

const CHALLENGE_SIZE = 32

/** Replaces the previous challenge. It needs no login, because a login with MFA starts with it. */
export const challenge: Handler<'challenge'> = ({ random }, session) => {
  session.challenge = random.bytes(CHALLENGE_SIZE)
  return E.right({ challenge: toBase64(session.challenge) })
}

/** Returns the challenge and forgets it. It allows only one attempt. */
const takeChallenge = (session: Session): Uint8Array | undefined => {
  const taken = session.challenge
  session.challenge = undefined
  return taken
}

/** True if the user needs no MFA, or if the signature beside the password is valid. */
export const hasFactor = async (
  core: HsmCore,
  session: Session,
  { signer }: UserRecord,
  { signature }: SecondFactor = {},
): Promise<boolean> => {
  const expected = takeChallenge(session)
  if (signer?.mfa !== true) return true
  return expected !== undefined && signature !== undefined && isSigned(core, signer.publicKey, expected, signature)
}

/** The name that CloudHSM CLI 5.18 prints. */
const BAD_SIGNATURE = refuse(
  'CKR_SIGNATURE_INVALID',
  'InvalidQuorumSignature',
  'Sign the token with the private half of the given public key.',
)

/**
 * The refusal of a new MFA key without a valid signature. `undefined`: the signature is valid, or there is no new key.
 */
export const enrolmentRefusal = async (
  core: HsmCore,
  session: Session,
  { publicKey, signature }: SecondFactor = {},
): Promise<Refusal | undefined> => {
  if (publicKey === undefined) return undefined
  const expected = takeChallenge(session)
  const isProven =
    expected !== undefined && signature !== undefined && (await isSigned(core, publicKey, expected, signature))
  return isProven ? undefined : BAD_SIGNATURE
}

/** "user change-quorum token-sign register". */
export const registerQuorumKey: Handler<'registerQuorumKey'> = async (core, session, request) => {
  const { commandId, publicKey, approvalData, signature } = request
  const { user } = session
  if (!(await isSigned(core, publicKey, core.engine.sha256(fromBase64(approvalData)), signature))) return BAD_SIGNATURE
  const gone = goneSince(core, session, user)
  if (gone !== undefined) return gone
  return core.log.commit(decideRegisterQuorumKey(core.log.state, callerOf(session), { commandId, publicKey }))
}
