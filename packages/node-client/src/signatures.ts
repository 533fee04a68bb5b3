/** Converts signatures and digests between the forms of `node:crypto` and those of PKCS#11. */
import {
  bytesToNumber,
  type CurveName,
  CURVES,
  ecdsaSignatureOf,
  ecdsaSigValue,
  HASHES,
  numberToBytes,
  prehashed,
} from '@hsmlab/crypto'
import type { Mechanism } from '@hsmlab/pkcs11'
import { digestCall } from '@hsmlab/pkcs11-server'

/** `ieee-p1363` is r and s side by side, as in JWTs and WebCrypto. */
export const DSA_ENCODINGS = { der: null, 'ieee-p1363': null }
export type DsaEncoding = keyof typeof DSA_ENCODINGS

/** The mechanism and the input with which the HSM signs a digest. Throws a `TypeError` if the digest is not from the mechanism's hash. */
export const checkedDigestCall = (mechanism: Mechanism, digest: Uint8Array): readonly [Mechanism, Uint8Array] => {
  const hash = prehashed(mechanism.type)?.hash
  // ECDSA would silently drop the end of a message that is passed as a digest.
  const [least, most] =
    hash === undefined ? [HASHES['SHA-1'].bytes, HASHES['SHA-512'].bytes] : [HASHES[hash].bytes, HASHES[hash].bytes]
  if (digest.length < least || digest.length > most)
    throw new TypeError(`The digest has ${digest.length} bytes, and not ${least}${most > least ? ` to ${most}` : ''}.`)
  const call = digestCall(mechanism, digest)
  return [call.mechanism, call.input]
}

/** Of the two valid values of s, the libraries for Bitcoin and Ethereum accept only the lower (BIP 146, EIP-2). */
const withLowS = (signature: Uint8Array): Uint8Array => {
  const { n, bytes } = CURVES.secp256k1
  const s = bytesToNumber(signature.subarray(bytes))
  return s > n / 2n ? Buffer.concat([signature.subarray(0, bytes), numberToBytes(n - s, bytes)]) : signature
}

export const encodeEcdsa = (signature: Uint8Array, curve: CurveName | undefined, encoding: DsaEncoding): Uint8Array => {
  const normal = curve === 'secp256k1' ? withLowS(signature) : signature
  return encoding === 'der' ? ecdsaSigValue(normal) : normal
}

/** The HSM refuses the empty signature that replaces a malformed one. */
export const ecdsaFromDer = (signature: Uint8Array, curve: CurveName | undefined): Uint8Array =>
  (curve && ecdsaSignatureOf(signature, CURVES[curve].bytes)) ?? new Uint8Array(0)
