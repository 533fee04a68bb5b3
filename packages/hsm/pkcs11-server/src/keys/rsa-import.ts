import { bytesToNumber, modularPower, RSA_PRIVATE_BITS_MIN, rsaKeyFromPrimes, rsaParts, rsaPkcs8 } from '@hsmlab/crypto'

/** The attributes of an RSA private key, as big-endian magnitudes. `prime1` and the following ones are optional. */
export type RsaAttributes = Readonly<{
  modulus: Uint8Array
  publicExponent: Uint8Array
  privateExponent: Uint8Array
  prime1: Uint8Array | undefined
  prime2: Uint8Array | undefined
  exponent1: Uint8Array | undefined
  exponent2: Uint8Array | undefined
  coefficient: Uint8Array | undefined
}>

const MODULUS_BYTES_MIN = RSA_PRIVATE_BITS_MIN / 8
const MODULUS_BYTES_MAX = 512
const EXPONENT_BYTES_MAX = 32

type Primes = readonly [bigint, bigint]

const greatestCommonDivisor = (one: bigint, other: bigint): bigint =>
  other === 0n ? one : greatestCommonDivisor(other, one % other)

/** The bases to try. Each finds the factors with a probability of at least one half. */
const BASES: ReadonlyArray<bigint> = Array.from({ length: 100 }, (_, i) => BigInt(i + 2))

/**
 * Recovers the primes from a modulus and its two exponents (SP 800-56B rev. 2 appendix C.1). `ed − 1` is a multiple of the order of every
 * base, so a square root of 1 other than ±1 reveals a factor of the modulus. Returns `undefined` if the three numbers are inconsistent.
 */
const factor = (modulus: bigint, publicExponent: bigint, privateExponent: bigint): Primes | undefined => {
  let odd = publicExponent * privateExponent - 1n
  let halvings = 0
  for (; odd > 0n && odd % 2n === 0n; odd /= 2n) halvings += 1
  if (odd <= 0n || halvings === 0) return undefined
  for (const base of BASES) {
    let root = modularPower(base, odd, modulus)
    for (let left = halvings; left > 0 && root !== 1n && root !== modulus - 1n; left--) {
      const square = (root * root) % modulus
      if (square === 1n) {
        const prime = greatestCommonDivisor(root - 1n, modulus)
        return [prime, modulus / prime]
      }
      if (left === 1) return undefined
      root = square
    }
  }
  return undefined
}

const isIn = (bytes: Uint8Array, min: number, max: number): boolean => bytes.length >= min && bytes.length <= max

const withoutZeros = (bytes: Uint8Array): Uint8Array => bytes.subarray(bytes.findIndex((byte) => byte !== 0))

/** Both primes, if the attributes have at least one. The other follows from the modulus. */
const givenPrimes = ({ prime1, prime2 }: RsaAttributes, modulus: bigint): Primes | undefined => {
  const [p, q] = [prime1, prime2].map((prime) => (prime === undefined ? 0n : bytesToNumber(prime)))
  if (p) return [p, q || modulus / p]
  return q ? [modulus / q, q] : undefined
}

/** True if the given value is missing or equals the computed one. */
const agrees = (given: Uint8Array | undefined, computed: Uint8Array): boolean =>
  given === undefined || bytesToNumber(given) === bytesToNumber(computed)

/**
 * Builds the PKCS#8 of an RSA key from its attributes (PKCS#11 v2.40 §2.1.3). The modulus and both exponents are enough, and the private
 * exponent is kept unchanged. Returns `undefined` if the attributes are inconsistent.
 */
export const rsaPkcs8Of = (given: RsaAttributes): Uint8Array | undefined => {
  const modulus = withoutZeros(given.modulus)
  const publicExponent = withoutZeros(given.publicExponent)
  const privateExponent = withoutZeros(given.privateExponent)
  if (!isIn(modulus, MODULUS_BYTES_MIN, MODULUS_BYTES_MAX)) return undefined
  if (!isIn(publicExponent, 1, EXPONENT_BYTES_MAX) || !isIn(privateExponent, 1, modulus.length)) return undefined
  const [n, e, d] = [bytesToNumber(modulus), bytesToNumber(publicExponent), bytesToNumber(privateExponent)]

  const primes = givenPrimes(given, n) ?? factor(n, e, d)
  if (primes === undefined) return undefined
  const [p, q] = primes
  if (p < 2n || q < 2n || p * q !== n || (e * d) % (p - 1n) !== 1n || (e * d) % (q - 1n) !== 1n) return undefined

  const created = rsaKeyFromPrimes(p, q, e)
  const parts = created && rsaParts(created.pkcs8)
  if (parts === undefined) return undefined
  const hasPrimes = given.prime1 !== undefined || given.prime2 !== undefined
  const isWhole =
    !hasPrimes ||
    (agrees(given.exponent1, parts.exponent1) &&
      agrees(given.exponent2, parts.exponent2) &&
      agrees(given.coefficient, parts.coefficient))
  return isWhole ? rsaPkcs8({ ...parts, privateExponent }) : undefined
}
