import {
  createPrivateKey,
  createPublicKey,
  diffieHellman,
  type KeyObject,
  randomFillSync,
  sign,
  verify,
} from 'node:crypto'
import { unlessThrown } from '@hsmlab/base'
import type { Primitives } from '@hsmlab/crypto'
import { plain } from './bytes.ts'

type Okp = 'x25519' | 'ed25519'

const PRIVATE_KEY_BYTES = 32

const privateKeyOf = (curve: Okp, raw: Uint8Array): KeyObject =>
  createPrivateKey({ key: raw, format: 'raw-private', asymmetricKeyType: curve })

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
  createPublicKey({ key: raw, format: 'raw-public', asymmetricKeyType: curve })

const rawPublicKeyOf = (key: KeyObject): Uint8Array =>
  Uint8Array.from(createPublicKey(key).export({ format: 'raw-public' }))

/** Any 32 random bytes are a private key on both curves. */
const newPair = (keyOf: (raw: Uint8Array) => KeyObject) => {
  const privateKey = randomFillSync(new Uint8Array(PRIVATE_KEY_BYTES))
  return { privateKey, publicKey: rawPublicKeyOf(keyOf(privateKey)) }
}

/** RFC 7748 X25519. */
export const opensslX25519 = (): Primitives['x25519'] => {
  const keyOf = privateKeys('x25519')
  return {
    generate: () => newPair(keyOf),
    sharedSecret: (privateKey, publicKey) => {
      const own = keyOf(privateKey) // If OpenSSL refuses our own key, that is a bug, so the error is not caught.
      return unlessThrown(() => plain(diffieHellman({ privateKey: own, publicKey: publicKeyOf('x25519', publicKey) })))
    },
  }
}

/** RFC 8032 Ed25519. */
export const opensslEd25519 = (): Primitives['ed25519'] => {
  const keyOf = privateKeys('ed25519')
  return {
    generate: () => newPair(keyOf),
    publicKey: (privateKey) => rawPublicKeyOf(keyOf(privateKey)),
    sign: (privateKey, message) => plain(sign(null, message, keyOf(privateKey))),
    verify: (publicKey, message, signature) =>
      unlessThrown(() => verify(null, message, publicKeyOf('ed25519', publicKey), signature)) ?? false,
  }
}
