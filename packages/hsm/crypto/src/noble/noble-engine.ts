import * as E from 'fp-ts/lib/Either.js'
import { equalBytes } from '@hsmlab/base'
import { bitLength, bytesToNumber } from '../bytes.ts'
import type { CryptoEngine, RsaKeyPair } from '../engine.ts'
import type { CryptoBackend } from '../processor/backend.ts'
import { cryptoEngine } from '../processor/crypto-engine.ts'
import { verdict } from '../processor/results.ts'
import { nobleAesKey } from './aes-key.ts'
import { des3Key } from './des3-key.ts'
import { nobleEcPoint, nobleEcPrivateKey, nobleEcPublicKey, nobleGenerateEc } from './ec-keys.ts'
import { ed25519phSign, ed25519phVerify } from './ed25519ph.ts'
import { nobleHash, nobleHmac, nobleStartHash } from './hash.ts'
import { mlDsaKeysOf, mlDsaSign, mlDsaVerify } from './ml-dsa.ts'
import { noblePrimitives } from './primitives.ts'
import { nobleRsaPrivateKey, nobleRsaPublicKey } from './rsa-keys.ts'

export type NobleEngineOptions = Readonly<{
  /** The source of all randomness: keys, nonces, salts and seeds. A seeded source makes every result reproducible. */
  random: Readonly<{ bytes: (count: number) => Uint8Array }>
  /** The pool that `generateRsa` draws from, by size and public exponent; without it the promise rejects. */
  rsaKeys?: ReadonlyArray<RsaKeyPair>
}>

/** The arithmetic of `nobleEngine`, so that callers can replace a part of it. */
export const nobleBackend = ({ random, rsaKeys = [] }: NobleEngineOptions): CryptoBackend => {
  const generateRsa: CryptoBackend['generateRsa'] = (modulusBits, publicExponent) => {
    const fitting = rsaKeys.filter(
      (pair) =>
        bitLength(bytesToNumber(pair.modulus)) === modulusBits && equalBytes(pair.publicExponent, publicExponent),
    )
    const drawn = fitting[Number(bytesToNumber(random.bytes(4))) % Math.max(fitting.length, 1)]
    if (drawn === undefined) return Promise.reject(new Error(`no RSA key of ${modulusBits} bits in the fixture pool`))
    const { pkcs8, modulus } = drawn
    return Promise.resolve({
      pkcs8: Uint8Array.from(pkcs8),
      modulus: Uint8Array.from(modulus),
      publicExponent: Uint8Array.from(publicExponent),
    })
  }

  return {
    ...noblePrimitives(random.bytes),
    name: 'noble',
    randomBytes: random.bytes,
    hash: nobleHash,
    startHash: nobleStartHash,
    generateEc: (curve) => nobleGenerateEc(curve, random.bytes),
    generateRsa,
    openAes: nobleAesKey,
    openDes3: des3Key,
    openMac: (value) => {
      const key = Uint8Array.from(value)
      return { mac: (name, message) => nobleHmac(name, key, message), close: () => void key.fill(0) }
    },
    openEcPrivate: (curve, scalar) => nobleEcPrivateKey(curve, scalar, random.bytes),
    openEcPublic: (curve, point) => nobleEcPublicKey(curve, point, nobleHash),
    openRsaPrivate: nobleRsaPrivateKey,
    openRsaPublic: nobleRsaPublicKey,
    ecPoint: nobleEcPoint,
    ed25519ph: {
      sign: (seed, digest) => E.right(ed25519phSign(seed, digest)),
      verify: (publicKey, digest, signature) => verdict(ed25519phVerify(publicKey, digest, signature)),
    },
    mlDsa: {
      publicKeyOf: (set, seed) => mlDsaKeysOf(set, seed).publicKey,
      openPrivate: (set, seed) => {
        const { secretKey } = mlDsaKeysOf(set, seed)
        return {
          sign: (kind, input) => E.right(mlDsaSign(set, secretKey, kind, input, random.bytes(32))),
          close: () => void secretKey.fill(0),
        }
      },
      openPublic: (set, publicKey) => ({ verify: (...signed) => verdict(mlDsaVerify(set, publicKey, ...signed)) }),
    },
  }
}

/**
 * The simulation's engine: pure, and deterministic for given randomness. It is slow (a P-256 signature takes 0.5 ms, against 0.03 ms with
 * OpenSSL), takes its RSA keys from a fixture pool, and does not resist side channels. Do not use it for real keys.
 */
export const nobleEngine = (options: NobleEngineOptions): CryptoEngine => cryptoEngine(nobleBackend(options))
