import { bytesToNumber, type CurveName, CURVES, numberToBytes } from '@hsmlab/crypto'
import type { Nonce } from './ecdsa-nonces.ts'

/** The leftmost bits of a digest, as many as the order has (FIPS 186-5 §6.4.1 step 2). */
export const digestNumber = (digest: Uint8Array, bits: number): bigint => {
  const spare = digest.length * 8 - bits
  const number = bytesToNumber(digest)
  return spare > 0 ? number >> BigInt(spare) : number
}

/**
 * Signs a precomputed digest with ECDSA, which node:crypto cannot do. Returns r ‖ s, each as wide as the order, or `undefined` if the
 * signature needs another nonce. s is (k·b)⁻¹ (b·e + b·r·d) with the nonce's random b. BigInt arithmetic is not constant-time (see the
 * README).
 */
export const ecdsaSignDigest = (
  curve: CurveName,
  privateKey: bigint,
  digest: Uint8Array,
  { r, blind, inverse }: Nonce,
): Uint8Array | undefined => {
  const { bits, bytes, n } = CURVES[curve]
  const e = digestNumber(digest, bits)
  const s = (inverse * ((blind * e + ((blind * r) % n) * privateKey) % n)) % n
  if (r === 0n || s === 0n) return undefined
  const signature = new Uint8Array(2 * bytes)
  signature.set(numberToBytes(r, bytes))
  signature.set(numberToBytes(s, bytes), bytes)
  return signature
}
