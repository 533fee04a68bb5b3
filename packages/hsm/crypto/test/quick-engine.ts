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
type Curve = 'x25519' | 'ed25519'

const plain = (bytes: Uint8Array): Uint8Array => Uint8Array.from(bytes)

const privateKeyOf = (curve: Curve, key: Uint8Array): KeyObject =>
  createPrivateKey({ key, format: 'raw-private', asymmetricKeyType: curve })

const publicKeyOf = (curve: Curve, key: Uint8Array): KeyObject =>
  createPublicKey({ key, format: 'raw-public', asymmetricKeyType: curve })

const publicHalf = (curve: Curve, key: Uint8Array): Uint8Array =>
  plain(createPublicKey(privateKeyOf(curve, key)).export({ format: 'raw-public' }))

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
      generate: generate('x25519'),
      sharedSecret: (key, publicKey) =>
        unlessRefused(() =>
          plain(
            diffieHellman({ privateKey: privateKeyOf('x25519', key), publicKey: publicKeyOf('x25519', publicKey) }),
          ),
        ),
    },
    ed25519: {
      generate: generate('ed25519'),
      publicKey: (key) => publicHalf('ed25519', key),
      sign: (key, message) => plain(sign(null, message, privateKeyOf('ed25519', key))),
      verify: (publicKey, message, signature) =>
        unlessRefused(() => verify(null, message, publicKeyOf('ed25519', publicKey), signature)) ?? false,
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
