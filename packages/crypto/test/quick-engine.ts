import {
  createCipheriv,
  createDecipheriv,
  createHash,
  createHmac,
  createPrivateKey,
  createPublicKey,
  diffieHellman,
  hkdfSync,
  type KeyObject,
  pbkdf2Sync,
  sign,
  verify,
} from 'node:crypto'
import type { AesGcm, CryptoEngine, Primitives } from '../src/index.ts'
import { nobleEngine } from '../src/noble/index.ts'
import type { NobleEngineOptions } from '../src/noble/noble-engine.ts'

const TAG_SIZE = 16
/** RFC 8410: the DER prefix before the 32 bytes of a private key. */
const PKCS8_PREFIX = { X25519: '302e020100300506032b656e04220420', Ed25519: '302e020100300506032b657004220420' }
type Curve = keyof typeof PKCS8_PREFIX

const plain = (bytes: Uint8Array): Uint8Array => Uint8Array.from(bytes)
const base64url = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64url')

/** Node 20 reads a JWK ten times as fast as PKCS#8, and ignores its public half. Node 24 needs that half. */
const privateKeyOf = (crv: Curve, key: Uint8Array): KeyObject =>
  process.versions.node.startsWith('20.')
    ? createPrivateKey({ key: { kty: 'OKP', crv, d: base64url(key), x: '' }, format: 'jwk' })
    : createPrivateKey({
        key: Buffer.concat([Buffer.from(PKCS8_PREFIX[crv], 'hex'), key]),
        format: 'der',
        type: 'pkcs8',
      })

const publicKeyOf = (crv: Curve, key: Uint8Array): KeyObject =>
  createPublicKey({ key: { kty: 'OKP', crv, x: base64url(key) }, format: 'jwk' })

const publicHalf = (curve: Curve, key: Uint8Array): Uint8Array =>
  plain(Buffer.from(createPublicKey(privateKeyOf(curve, key)).export({ format: 'jwk' }).x ?? '', 'base64url'))

const unlessRefused = <A>(compute: () => A): A | undefined => {
  try {
    return compute()
  } catch {
    return undefined
  }
}

const aesGcm = (key: Uint8Array): AesGcm => ({
  seal: (nonce, associatedData, plaintext) => {
    const cipher = createCipheriv('aes-256-gcm', key, nonce).setAAD(associatedData)
    return plain(Buffer.concat([cipher.update(plaintext), cipher.final(), cipher.getAuthTag()]))
  },
  open: (nonce, associatedData, ciphertext) =>
    unlessRefused(() => {
      const decipher = createDecipheriv('aes-256-gcm', key, nonce).setAAD(associatedData)
      decipher.setAuthTag(ciphertext.subarray(-TAG_SIZE))
      return plain(Buffer.concat([decipher.update(ciphertext.subarray(0, -TAG_SIZE)), decipher.final()]))
    }),
})

/** The primitives from Node's OpenSSL. Keys are generated from `randomBytes`, so a seed reproduces them. */
const nodePrimitives = (randomBytes: (count: number) => Uint8Array) => {
  const generate = (curve: Curve) => () => {
    const privateKey = randomBytes(32)
    return { privateKey, publicKey: publicHalf(curve, privateKey) }
  }
  return {
    sha256: (bytes) => plain(createHash('sha256').update(bytes).digest()),
    hmacSha256: (key, bytes) => plain(createHmac('sha256', key).update(bytes).digest()),
    hkdfSha256: (inputKey, salt, info, length) => new Uint8Array(hkdfSync('sha256', inputKey, salt, info, length)),
    aesGcm,
    x25519: {
      generate: generate('X25519'),
      sharedSecret: (key, publicKey) =>
        unlessRefused(() =>
          plain(
            diffieHellman({ privateKey: privateKeyOf('X25519', key), publicKey: publicKeyOf('X25519', publicKey) }),
          ),
        ),
    },
    ed25519: {
      generate: generate('Ed25519'),
      publicKey: (key) => publicHalf('Ed25519', key),
      sign: (key, message) => plain(sign(null, message, privateKeyOf('Ed25519', key))),
      verify: (publicKey, message, signature) =>
        unlessRefused(() => verify(null, message, publicKeyOf('Ed25519', publicKey), signature)) ?? false,
    },
    pbkdf2Sha256: (password, salt, iterations, length) =>
      Promise.resolve(plain(pbkdf2Sync(password, salt, iterations, length, 'sha256'))),
  } satisfies Partial<Primitives>
}

/**
 * An engine for tests of its callers. It gives the same results as `nobleEngine` for each seed, but the primitives for channels, logs and
 * passwords are much faster.
 */
export const quickEngine = (options: NobleEngineOptions): CryptoEngine => ({
  ...nobleEngine(options),
  ...nodePrimitives(options.random.bytes),
})
