import { createECDH, randomFillSync } from 'node:crypto'
import { bytesToNumber, type Curve, type CurveName, CURVES, modularInverse, numberToBytes } from '@hsmlab/crypto'

/**
 * The precomputed values of a signature, which depend on neither key nor digest. A nonce must be used only once, because reuse reveals the
 * private key. It exists only in memory.
 */
export type Nonce = Readonly<{
  /** The x coordinate of k·G, modulo n. */
  r: bigint
  /** A random blinding factor b that hides k and the private key from timing side channels. */
  blind: bigint
  /** (k·b)⁻¹ modulo n. */
  inverse: bigint
}>

/**
 * Uniform numbers from 1 to n − 1, by rejection sampling (FIPS 186-5 §A.3.2). A biased k would reveal the private key. One call of `fill`
 * serves all of them, because each call takes a third of the time of k·G on P-256.
 */
export const randomScalars = (
  curve: Curve,
  count: number,
  fill: (bytes: Uint8Array) => unknown = randomFillSync,
): ReadonlyArray<bigint> => {
  const { bits, bytes, n } = curve
  const random = new Uint8Array(count * bytes)
  fill(random)
  const scalars: Array<bigint> = []
  for (let at = 0; at < random.length; at += bytes) {
    const scalar = BigInt.asUintN(bits, bytesToNumber(random.subarray(at, at + bytes)))
    if (scalar !== 0n && scalar < n) scalars.push(scalar)
  }
  random.fill(0)
  return scalars.length === count ? scalars : [...scalars, ...randomScalars(curve, count - scalars.length, fill)]
}

/** The inverses modulo n, for the price of one inversion (Montgomery's trick). */
const inverses = (values: ReadonlyArray<bigint>, n: bigint): ReadonlyArray<bigint> => {
  let product = 1n
  const results = values.map((value) => {
    const before = product
    product = (product * value) % n
    return before
  })
  let rest = modularInverse(product, n)
  for (let i = values.length - 1; i >= 0; i -= 1) {
    results[i] = (rest * (results[i] ?? 1n)) % n
    rest = (rest * (values[i] ?? 1n)) % n
  }
  return results
}

/** The x coordinate of k·G. `setPrivateKey` takes two fifths of the time of `generateKeys`, which sets up the curve for each key. */
const baseMultiplier = ({ bytes, opensslName }: Curve): ((k: bigint) => bigint) => {
  const ecdh = createECDH(opensslName)
  return (k) => {
    const scalar = numberToBytes(k, bytes)
    ecdh.setPrivateKey(scalar)
    scalar.fill(0)
    return bytesToNumber(ecdh.getPublicKey().subarray(1, 1 + bytes))
  }
}

/** Computes nonces, like OpenSSL's ECDSA_sign_setup. */
export const ecdsaNonces = (name: CurveName, count: number): Array<Nonce> => {
  const curve = CURVES[name]
  const { n } = curve
  const multiply = baseMultiplier(curve)
  const ks = randomScalars(curve, count)
  const blinds = randomScalars(curve, count)
  const blinded = ks.map((k, i) => (k * (blinds[i] ?? 0n)) % n)
  return inverses(blinded, n).map((inverse, i) => ({ r: multiply(ks[i] ?? 0n) % n, blind: blinds[i] ?? 0n, inverse }))
}

/** The form in which nonces leave a thread: r ‖ blind ‖ inverse of each. */
export const encodeNonces = (curve: CurveName, nonces: ReadonlyArray<Nonce>): Uint8Array => {
  const { bytes } = CURVES[curve]
  const numbers = nonces.flatMap(({ r, blind, inverse }) => [r, blind, inverse])
  const all = new Uint8Array(numbers.length * bytes)
  for (const [i, number] of numbers.entries()) all.set(numberToBytes(number, bytes), i * bytes)
  return all
}

export const decodeNonces = (curve: CurveName, all: Uint8Array): Array<Nonce> => {
  const { bytes } = CURVES[curve]
  const numberAt = (place: number): bigint => bytesToNumber(all.subarray(place * bytes, (place + 1) * bytes))
  return Array.from({ length: all.length / 3 / bytes }, (_, i) => ({
    r: numberAt(3 * i),
    blind: numberAt(3 * i + 1),
    inverse: numberAt(3 * i + 2),
  }))
}
