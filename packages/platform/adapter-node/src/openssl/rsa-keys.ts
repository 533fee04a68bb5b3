import { constants, createPrivateKey, createPublicKey, generatePrime, publicEncrypt } from 'node:crypto'
import * as E from 'fp-ts/lib/Either.js'
import { unlessThrown } from '@hsmlab/base'
import {
  ABOVE_MODULUS,
  bytesToNumber,
  type CryptoBackend,
  type CryptoResult,
  fitsExponent,
  modularPower,
  numberToBytes,
  rsaKeyFromPrimes,
  rsaSpki,
} from '@hsmlab/crypto'
import { plain } from './bytes.ts'
import type { WorkerPool } from './worker-pool.ts'

/** OpenSSL refuses public operations with longer exponents under a modulus of more than 3072 bits. */
const USED_EXPONENT_BYTES_MAX = 8

/** The two highest bits of the prime are set, so the product of two primes has the full modulus length. */
const generatePrimeAsync = (bits: number): Promise<bigint> =>
  new Promise((resolve, reject) => {
    generatePrime(bits, { bigint: true }, (error, prime) => (error ? reject(error) : resolve(prime)))
  })

const primeFor = async (bits: number, exponent: bigint): Promise<bigint> => {
  for (;;) {
    const prime = await generatePrimeAsync(bits)
    if (fitsExponent(prime, exponent)) return prime
  }
}

/**
 * Builds a key from two random probable primes (FIPS 186-5 §A.1.3), which Node's thread pool finds in parallel. OpenSSL's own key
 * generation takes four times the processor time, and supports only 32-bit exponents.
 */
const generateRsa: CryptoBackend['generateRsa'] = async (modulusBits, publicExponent) => {
  const exponent = bytesToNumber(publicExponent)
  const [p, q] = await Promise.all([primeFor(modulusBits / 2, exponent), primeFor(modulusBits / 2, exponent)])
  return rsaKeyFromPrimes(p, q, exponent) ?? generateRsa(modulusBits, publicExponent)
}

const longExponentPower = (modulus: Uint8Array, publicExponent: Uint8Array, block: Uint8Array): CryptoResult => {
  const n = bytesToNumber(modulus)
  const value = bytesToNumber(block)
  if (value >= n) return ABOVE_MODULUS
  return E.right(numberToBytes(modularPower(value, bytesToNumber(publicExponent), n), modulus.length))
}

const openRsaPublic: CryptoBackend['openRsaPublic'] = (modulus, publicExponent) => {
  if (publicExponent.length > USED_EXPONENT_BYTES_MAX) {
    const [n, e] = [Uint8Array.from(modulus), Uint8Array.from(publicExponent)]
    return { publicOperation: (block) => longExponentPower(n, e, block) }
  }
  const spki = Buffer.from(rsaSpki(modulus, publicExponent))
  const key = unlessThrown(() => createPublicKey({ key: spki, format: 'der', type: 'spki' }))
  return (
    key && {
      publicOperation: (block) => {
        const padding = constants.RSA_NO_PADDING
        const result = unlessThrown(() => plain(publicEncrypt({ key, padding }, block)))
        return result === undefined ? ABOVE_MODULUS : E.right(result)
      },
    }
  )
}

const openRsaPrivate =
  (pool: WorkerPool): CryptoBackend['openRsaPrivate'] =>
  (pkcs8) => {
    const key = unlessThrown(() => createPrivateKey({ key: Buffer.from(pkcs8), format: 'der', type: 'pkcs8' }))
    if (key?.asymmetricKeyType !== 'rsa') return undefined
    return { privateOperation: (block) => pool.run({ _tag: 'rsa-private', key, block }), close: () => {} }
  }

export const opensslRsa = (
  pool: WorkerPool,
): Pick<CryptoBackend, 'generateRsa' | 'openRsaPrivate' | 'openRsaPublic'> => ({
  generateRsa,
  openRsaPrivate: openRsaPrivate(pool),
  openRsaPublic,
})
