import {
  createPrivateKey,
  createPublicKey,
  diffieHellman,
  type KeyObject,
  randomFillSync,
  sign,
  verify,
} from 'node:crypto'
import type { Primitives } from '@hsmlab/crypto'
import { unlessThrown } from '@hsmlab/event-sourcing'
import { plain } from './bytes.ts'

type Okp = 'X25519' | 'Ed25519'

const PRIVATE_KEY_BYTES = 32

const base64url = (raw: Uint8Array): string => Buffer.from(raw).toString('base64url')

/** The bytes that precede the raw key in PKCS#8 (RFC 8410 §7). */
const PKCS8_PREFIX: Readonly<Record<Okp, Buffer>> = {
  X25519: Buffer.from('302e020100300506032b656e04220420', 'hex'),
  Ed25519: Buffer.from('302e020100300506032b657004220420', 'hex'),
}

/** Node 20 reads a JWK ten times as fast as PKCS#8, and ignores its public half. Node 24 needs that half. */
const privateKeyOf = (curve: Okp, raw: Uint8Array): KeyObject =>
  process.versions.node.startsWith('20.')
    ? createPrivateKey({ key: { kty: 'OKP', crv: curve, d: base64url(raw), x: '' }, format: 'jwk' })
    : createPrivateKey({ key: Buffer.concat([PKCS8_PREFIX[curve], raw]), format: 'der', type: 'pkcs8' })

/**
 * Caches the key object for 32 raw bytes as long as the bytes are referenced, because importing a private key takes longer than using it.
 * The caller must not change the bytes.
 */
const privateKeys = (curve: Okp) => {
  const known = new WeakMap<Uint8Array, KeyObject>()
  const remember = (raw: Uint8Array, key: KeyObject): KeyObject => {
    known.set(raw, key)
    return key
  }
  return (raw: Uint8Array): KeyObject => known.get(raw) ?? remember(raw, privateKeyOf(curve, raw))
}

const publicKeyOf = (curve: Okp, raw: Uint8Array): KeyObject =>
  createPublicKey({ key: { kty: 'OKP', crv: curve, x: base64url(raw) }, format: 'jwk' })

const rawOf = (text: string | undefined): Uint8Array => Uint8Array.from(Buffer.from(text ?? '', 'base64url'))

const rawPublicKeyOf = (key: KeyObject): Uint8Array => rawOf(createPublicKey(key).export({ format: 'jwk' }).x)

/**
 * Any 32 random bytes are a private key on both curves. `generateKeyPairSync` is avoided, because exporting its key as a JWK can deadlock
 * Node 20: a garbage collection during the export frees the generating job, which takes the lock that the export holds.
 */
const newPair = (keyOf: (raw: Uint8Array) => KeyObject) => {
  const privateKey = randomFillSync(new Uint8Array(PRIVATE_KEY_BYTES))
  return { privateKey, publicKey: rawPublicKeyOf(keyOf(privateKey)) }
}

/** RFC 7748 X25519. */
export const opensslX25519 = (): Primitives['x25519'] => {
  const keyOf = privateKeys('X25519')
  return {
    generate: () => newPair(keyOf),
    sharedSecret: (privateKey, publicKey) => {
      const own = keyOf(privateKey) // If OpenSSL refuses our own key, that is a bug, so the error is not caught.
      return unlessThrown(() => plain(diffieHellman({ privateKey: own, publicKey: publicKeyOf('X25519', publicKey) })))
    },
  }
}

/** RFC 8032 Ed25519. */
export const opensslEd25519 = (): Primitives['ed25519'] => {
  const keyOf = privateKeys('Ed25519')
  return {
    generate: () => newPair(keyOf),
    publicKey: (privateKey) => rawPublicKeyOf(keyOf(privateKey)),
    sign: (privateKey, message) => plain(sign(null, message, keyOf(privateKey))),
    verify: (publicKey, message, signature) =>
      unlessThrown(() => verify(null, message, publicKeyOf('Ed25519', publicKey), signature)) ?? false,
  }
}
