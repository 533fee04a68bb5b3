import * as E from 'fp-ts/lib/Either.js'
import { digestInfo, HASHES, type HashName, type MechanismFacts, prehashed } from '@hsmlab/crypto'
import { CKM, type Mechanism, NO_PARAMETER } from '@hsmlab/pkcs11'
import type { CallResult } from '../call-result.ts'
import type { KeyShape } from '../keys/key-shape.ts'
import type { HashEngine } from '../settings.ts'

/** The longest message, in bytes, that is sent to the HSM unhashed. Longer messages are hashed locally. */
export const ONE_CALL_BYTES_MAX = 4 * 1024
const CMAC_BYTES = 16

/** Maps the length of a public key to the length of its signatures, in bytes (FIPS 204 table 2). */
const ML_DSA_SIGNATURE_BYTES: Readonly<Record<number, number>> = { 1312: 2420, 1952: 3309, 2592: 4627 }

/** Returns a signature's length in bytes: that of r and s, of the modulus, or of the hash. */
export const signatureLength = ({ algorithm, hash }: MechanismFacts, { bytes }: KeyShape): number => {
  switch (algorithm) {
    case 'ecdsa':
    case 'eddsa':
      return 2 * bytes
    case 'ml-dsa':
    case 'ml-dsa-mu':
      return ML_DSA_SIGNATURE_BYTES[bytes] ?? 0
    case 'aes-cmac':
      return CMAC_BYTES
    case 'hmac':
      return hash === undefined ? 0 : HASHES[hash].bytes
    default:
      return bytes
  }
}

/**
 * How a mechanism handles its message. Up to `wholeMax` bytes are sent to the HSM unhashed. If `hash` is set, longer messages are hashed
 * locally and have no size limit.
 */
export type MessageRule = Readonly<{
  inParts: boolean
  hash: HashName | undefined
  wholeMax: number
  limitBytes: number | undefined
}>

export const messageRule = (facts: MechanismFacts, { parameter }: Mechanism): MessageRule => {
  const { algorithm, hash, parts, limitBytes } = facts
  // Ed25519 is single-part only. Ed25519ph also supports multi-part, because its HSM operation takes a digest ("Supported mechanisms for
  // the PKCS #11 library").
  if (algorithm === 'eddsa') {
    return parameter._tag === 'eddsa'
      ? { inParts: true, hash: 'SHA-512', wholeMax: -1, limitBytes: undefined }
      : { inParts: false, hash: undefined, wholeMax: Infinity, limitBytes }
  }
  const isHashedHere = hash !== undefined && algorithm !== 'hmac'
  return {
    inParts: parts === 'multi',
    hash: isHashedHere ? hash : undefined,
    wholeMax: isHashedHere ? ONE_CALL_BYTES_MAX : Infinity,
    limitBytes,
  }
}

/** The input of one sign or verify operation on an HSM. */
export type SignatureCall = Readonly<{ mechanism: Mechanism; input: Uint8Array }>

/** Builds the HSM call for a locally hashed message. CKM_RSA_PKCS signs a DigestInfo; the other mechanisms sign the digest itself. */
export const digestCall = (mechanism: Mechanism, digest: Uint8Array): SignatureCall => {
  const raw = prehashed(mechanism.type)
  if (raw === undefined) return { mechanism, input: digest }
  const input = raw.type === CKM.CKM_RSA_PKCS ? digestInfo(raw.hash, digest) : digest
  return { mechanism: { type: raw.type, parameter: mechanism.parameter }, input }
}

/**
 * Builds the HSM call for a complete message. As in CloudHSM's library, a long message is hashed locally if the mechanism includes a hash.
 */
export const wholeCall = (
  engine: HashEngine,
  mechanism: Mechanism,
  { hash, wholeMax }: MessageRule,
  message: Uint8Array,
): CallResult<SignatureCall> => {
  if (hash === undefined || message.length <= wholeMax) return E.right({ mechanism, input: message })
  const digest = engine.digest({ type: HASHES[hash].mechanism, parameter: NO_PARAMETER }, message)
  return E.isLeft(digest) ? digest : E.right(digestCall(mechanism, digest.right))
}
