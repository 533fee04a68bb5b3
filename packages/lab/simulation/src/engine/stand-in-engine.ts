import { p256 } from '@noble/curves/nist.js'
import { sha256 } from '@noble/hashes/sha2.js'
import * as E from 'fp-ts/lib/Either.js'
import { concatBytes } from '@noble/hashes/utils.js'
import { equalBytes } from '@hsmlab/base'
import { type AesGcm, type CryptoBackend, type CryptoEngine, cryptoEngine, SIGNATURE_INVALID } from '@hsmlab/crypto'
import { nobleBackend } from '@hsmlab/crypto/noble'
import type { Random } from '@hsmlab/ports'
import { checksum, checksumNumber, masked, maskInto, room } from './checksum.ts'
import { publicPoint } from './public-point.ts'

/** Domain separation: checksums for different purposes never give the same bytes. */
const FOR = { hash: 1, mac: 2, expand: 3, stream: 4, tag: 5, pair: 6, signature: 7, password: 8, wrap: 9, cipher: 10 }

const TAG_BYTES = 16
const KEY_BYTES = 32
const SIGNATURE_BYTES = 64
const WRAP_TAG_BYTES = 7
const HASH_BYTES = { 'SHA-1': 20, 'SHA-224': 28, 'SHA-256': 32, 'SHA-384': 48, 'SHA-512': 64 }
const CURVE = 'secp256r1'
const EMPTY = new Uint8Array(0)

/**
 * Called when a key encrypts two plaintexts with the same nonce, which breaks real AES-GCM, or when a channel accepts a repeated or older
 * frame.
 */
export type NonceWatch = (misuse: string) => void

type Watch = Readonly<{
  sealed: (key: Uint8Array, nonce: Uint8Array, tag: Uint8Array) => void
  misused: NonceWatch
}>

/** Tracks the text that each key and nonce encrypted, across all processes of one world. */
const sealedNonces = (watch: NonceWatch): Watch => {
  const known = new Map<number, number>()
  const sealed: Watch['sealed'] = (key, nonce, tag) => {
    const place = checksumNumber(FOR.pair, key, nonce)
    const text = checksumNumber(FOR.tag, tag)
    const before = known.get(place)
    if (before !== undefined && before !== text) watch('one key sealed two texts under one nonce')
    known.set(place, text)
  }
  return { sealed, misused: watch }
}

/** The frame counter in a nonce, after four zero bytes (Noise rev. 34 §5.1, §12.4). Returns 0 for other kinds of nonces. */
const frameCounter = (nonce: Uint8Array): number => {
  if (nonce[0] !== 0 || nonce[1] !== 0 || nonce[2] !== 0 || nonce[3] !== 0) return 0
  let counter = 0
  for (let i = 4; i < nonce.length; i += 1) counter = counter * 256 + (nonce[i] ?? 0)
  return counter
}

const aead = (key: Uint8Array, tagBytes: number, watch: Watch): AesGcm => {
  let newest = 0
  return {
    seal: (nonce, associatedData, plaintext) => {
      const tag = checksum(tagBytes, FOR.tag, key, nonce, associatedData, plaintext)
      const sealed = room(plaintext.length + tagBytes)
      maskInto(sealed, plaintext, FOR.stream, key, nonce)
      sealed.set(tag, plaintext.length)
      watch.sealed(key, nonce, tag)
      return sealed
    },
    open: (nonce, associatedData, ciphertext) => {
      if (ciphertext.length < tagBytes) return undefined
      const end = ciphertext.length - tagBytes
      const plaintext = masked(ciphertext.subarray(0, end), FOR.stream, key, nonce)
      const tag = checksum(tagBytes, FOR.tag, key, nonce, associatedData, plaintext)
      if (!equalBytes(tag, ciphertext.subarray(end))) return undefined
      const counter = frameCounter(nonce)
      if (counter > 0 && counter <= newest) watch.misused('a channel took a frame that it had before')
      newest = Math.max(newest, counter)
      return plaintext
    },
  }
}

/** A commutative product of eight words in place of X25519. Both sides get the same result. */
const instance = (scalar: Uint8Array, point: Uint8Array): Uint8Array => {
  const result = new Uint8Array(KEY_BYTES)
  const left = new DataView(scalar.buffer, scalar.byteOffset, KEY_BYTES)
  const right = new DataView(point.buffer, point.byteOffset, KEY_BYTES)
  const view = new DataView(result.buffer)
  for (let at = 0; at < KEY_BYTES; at += 4) view.setInt32(at, Math.imul(left.getInt32(at) | 1, right.getInt32(at)))
  return result
}

/** Odd in every word, so that no product is zero. */
const BASE_POINT = checksum(KEY_BYTES, FOR.pair).map((byte) => byte | 1)

const keyAgreement = (random: Random): CryptoBackend['x25519'] => ({
  generate: () => {
    const privateKey = random.bytes(KEY_BYTES)
    return { privateKey, publicKey: instance(privateKey, BASE_POINT) }
  },
  sharedSecret: (privateKey, publicKey) =>
    publicKey.some((byte) => byte !== 0) ? instance(privateKey, publicKey) : undefined,
})

const signatures = (random: Random): CryptoBackend['ed25519'] => {
  const publicKeyOf = (privateKey: Uint8Array) => checksum(KEY_BYTES, FOR.pair, privateKey)
  const signatureOf = (publicKey: Uint8Array, message: Uint8Array) =>
    checksum(SIGNATURE_BYTES, FOR.signature, publicKey, message)
  return {
    generate: () => {
      const privateKey = random.bytes(KEY_BYTES)
      return { privateKey, publicKey: publicKeyOf(privateKey) }
    },
    publicKey: publicKeyOf,
    sign: (privateKey, message) => signatureOf(publicKeyOf(privateKey), message),
    verify: (publicKey, message, signature) => equalBytes(signatureOf(publicKey, message), signature),
  }
}

/** The output is the number of padding zeros, a tag, and the masked, padded plaintext. Its length is the same as in RFC 5649. */
const keyWrap: Pick<CryptoBackend, 'aesKeyWrapPadded' | 'aesKeyUnwrapPadded'> = {
  aesKeyWrapPadded: (key, plaintext) => {
    const padding = (8 - (plaintext.length % 8)) % 8
    const tag = checksum(WRAP_TAG_BYTES, FOR.wrap, key, plaintext)
    const body = masked(concatBytes(plaintext, new Uint8Array(padding)), FOR.wrap, key, tag)
    return concatBytes(Uint8Array.of(padding), tag, body)
  },
  aesKeyUnwrapPadded: (key, wrapped) => {
    const [padding = 8] = wrapped
    if (wrapped.length < 16 || wrapped.length % 8 !== 0 || padding > 7) return undefined
    const tag = wrapped.subarray(1, 1 + WRAP_TAG_BYTES)
    const body = masked(wrapped.subarray(1 + WRAP_TAG_BYTES), FOR.wrap, key, tag)
    const plaintext = body.slice(0, body.length - padding)
    return equalBytes(checksum(WRAP_TAG_BYTES, FOR.wrap, key, plaintext), tag) ? plaintext : undefined
  },
}

/** Returns a scalar below the order of P-256, whose first 32 bits are all ones. */
const newScalar = (random: Random): Uint8Array => {
  const scalar = random.bytes(KEY_BYTES)
  scalar[0] = (scalar[0] ?? 0) & 0x7f
  return scalar
}

/** Uses checksums as signatures. The public point is real, because hsmlab checks that it is on the curve. */
const ec = (hash: CryptoBackend['hash']): Pick<CryptoBackend, 'openEcPrivate' | 'openEcPublic'> => {
  const signatureOf = (point: Uint8Array, digest: Uint8Array) => checksum(SIGNATURE_BYTES, FOR.signature, point, digest)
  return {
    openEcPrivate: (curve, scalar) => {
      if (curve !== CURVE) return undefined
      const point = publicPoint(scalar)
      const signDigest = (digest: Uint8Array) => E.right(signatureOf(point, digest))
      return {
        agree: (other) => E.right(p256.getSharedSecret(scalar, other).slice(1)),
        signDigest,
        close: () => undefined,
      }
    },
    openEcPublic: (curve, point) => {
      if (curve !== CURVE) return undefined
      const verifyDigest = (digest: Uint8Array, signature: Uint8Array) =>
        equalBytes(signatureOf(point, digest), signature) ? E.right(EMPTY) : SIGNATURE_INVALID
      return {
        verifyDigest,
        verifyMessage: (name, message, signature) => verifyDigest(hash(name, message), signature),
      }
    },
  }
}

const openAes =
  (watch: Watch): CryptoBackend['openAes'] =>
  (value) => {
    const key = value.slice()
    return {
      ecb: (_direction, blocks) => masked(blocks, FOR.cipher, key),
      cbc: (_direction, iv, blocks) => masked(blocks, FOR.cipher, key, iv),
      ctr: (counterBlock, bytes) => masked(bytes, FOR.cipher, key, counterBlock),
      gcmSeal: (iv, aad, tagBytes, plaintext) => aead(key, tagBytes, watch).seal(iv, aad, plaintext),
      gcmOpen: (iv, aad, tagBytes, ciphertext) => aead(key, tagBytes, watch).open(iv, aad, ciphertext),
      wrap: (_algorithm, payload) => keyWrap.aesKeyWrapPadded(key, payload),
      unwrap: (_algorithm, wrapped) => keyWrap.aesKeyUnwrapPadded(key, wrapped),
      cmac: (message) => checksum(TAG_BYTES, FOR.mac, key, message),
      mac: openMac(key).mac,
      close: () => void key.fill(0),
    }
  }

/** Length of the text in an HSM's self-test. Its digest has to be real. */
const SELF_TEST_BYTES = 3

const hash: CryptoBackend['hash'] = (name, message) =>
  name === 'SHA-256' && message.length === SELF_TEST_BYTES
    ? sha256(message)
    : checksum(HASH_BYTES[name], FOR.hash, message)
const hmac: CryptoBackend['hmacSha256'] = (key, bytes) => checksum(KEY_BYTES, FOR.mac, key, bytes)

const startHash: CryptoBackend['startHash'] = (name) => {
  let all: Uint8Array = EMPTY
  return {
    update: (part) => {
      all = concatBytes(all, part)
    },
    digest: () => hash(name, all),
  }
}

const openMac: CryptoBackend['openMac'] = (value) => {
  const key = value.slice()
  return {
    mac: (name, message) => checksum(HASH_BYTES[name], FOR.mac, key, message),
    close: () => void key.fill(0),
  }
}

/**
 * Fast engines for all processes of one world. Checksums replace hashes, MACs, signatures, ciphers and key agreement. They
 * detect changed bytes and wrong keys, and use as many different keys and nonces as real cryptography, but keep nothing
 * secret. Points on curves are real. There is no RSA.
 */
export const standInEngines = (reused: NonceWatch): ((random: Random) => CryptoEngine) => {
  const watch = sealedNonces(reused)
  return (random) => {
    const real = nobleBackend({ random })
    return cryptoEngine({
      ...real,
      ...keyWrap,
      ...ec(hash),
      name: 'noble',
      randomBytes: random.bytes,
      sha256: (bytes) => hash('SHA-256', bytes),
      hmacSha256: hmac,
      hkdfSha256: (inputKey, salt, info, length) => checksum(length, FOR.expand, inputKey, salt, info),
      aesGcm: (key) => aead(key.slice(), TAG_BYTES, watch),
      x25519: keyAgreement(random),
      ed25519: signatures(random),
      pbkdf2Sha256: (password, salt, iterations, length) =>
        Promise.resolve(checksum(length, FOR.password, password, salt, Uint8Array.of(iterations))),
      hash,
      startHash,
      ecPoint: (_curve, scalar) => publicPoint(scalar),
      generateEc: (curve) => {
        if (curve !== CURVE) return real.generateEc(curve)
        const scalar = newScalar(random)
        return { scalar, point: publicPoint(scalar) }
      },
      generateRsa: () => Promise.reject(new Error('the stand-in engine has no RSA')),
      openAes: openAes(watch),
      openMac,
      openRsaPrivate: () => undefined,
      openRsaPublic: () => undefined,
    })
  }
}
