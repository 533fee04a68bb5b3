import type { SecondFactor } from '@hsmlab/protocol'
import type { SignedChallenge } from '../quorum-api.ts'
import type { HsmSession } from '../state.ts'

/** Picks the signature over this HSM's challenge. */
export const signatureFor = ({ challenge }: HsmSession, signed: ReadonlyArray<SignedChallenge> = []): SecondFactor => {
  const found = signed.find(({ unsigned }) => unsigned === challenge)
  return found === undefined ? {} : { signature: found.signed }
}
