import { createPublicKey, type KeyObject } from 'node:crypto'
import { curveOfEcParams, CURVES, ecdsaSignatureOf, ecdsaSigValue, ecPointOf, ecSpki, rsaSpki } from '@hsmlab/crypto'
import { type Base64, fromBase64, invariant, toBase64 } from '@hsmlab/event-sourcing'
import { keyTypes, templateOfType } from '@hsmlab/instance'
import type { KeyView } from '@hsmlab/protocol'
import {
  type EncryptionAlgorithm,
  encryptionMechanism,
  KEY_PAIR_TYPES,
  type KeyPairType,
  lookUp,
  SECRET_KEY_TYPES,
  type SecretKeyType,
  type SigningAlgorithm,
  signingMechanism,
} from './algorithms.ts'
import { type ApplicationMethods, HsmError } from './application-methods.ts'

/** A key in the HSMs, as `generateKey`, `generateKeyPair` and `findKeys` return it. */
export type HsmKey = Pick<KeyView, 'handle'>

/** `token: false` creates a session key, which is on one HSM only. */
export type KeyOptions = Readonly<{ label?: string; token?: boolean; extractable?: boolean }>

/** A string stands for its UTF-8 bytes. */
type Bytes = Uint8Array | string
type Cipher<Input> = (
  key: HsmKey,
  algorithm: EncryptionAlgorithm,
  input: Input,
  options?: Readonly<{ aad?: Bytes }>,
) => Promise<Buffer>

/** The methods that take names of algorithms. An unknown name is a `TypeError`. */
export type NamedMethods = Readonly<{
  generateKey: (type: SecretKeyType, options?: KeyOptions) => Promise<KeyView>
  /** The public key works with `node:crypto` and with the methods of this client. */
  generateKeyPair: (
    type: KeyPairType,
    options?: KeyOptions,
  ) => Promise<Readonly<{ publicKey: KeyObject & HsmKey; privateKey: KeyView }>>
  /** The keys with this label. */
  findKeys: (label: string) => Promise<ReadonlyArray<KeyView>>
  /** ECDSA signatures are in DER, as in `node:crypto`. */
  sign: (key: HsmKey, algorithm: SigningAlgorithm, message: Bytes) => Promise<Buffer>
  /** Resolves to false for a wrong signature, and rejects if the HSM could not check it. */
  verify: (key: HsmKey, algorithm: SigningAlgorithm, message: Bytes, signature: Uint8Array) => Promise<boolean>
  /** With AES-GCM, the result is the IV of 12 bytes, the ciphertext, and the tag of 16 bytes. */
  encrypt: Cipher<Bytes>
  decrypt: Cipher<Uint8Array>
}>

const bytesOf = (value: Bytes): Uint8Array => (typeof value === 'string' ? Buffer.from(value) : value)
const decoded = (value: Base64 | undefined): Uint8Array => (value === undefined ? new Uint8Array(0) : fromBase64(value))

const handleOf = (key: HsmKey): HsmKey['handle'] => {
  if (typeof key.handle !== 'number')
    throw new TypeError('Pass a key that generateKey, generateKeyPair or findKeys has returned.')
  return key.handle
}

const generationOf = (type: string, { label = '', token = true, extractable }: KeyOptions = {}) => {
  const found = keyTypes().get(type)
  invariant(found !== undefined, 'every name has a type of the fixtures')
  const common = { CKA_LABEL: toBase64(bytesOf(label)), CKA_TOKEN: token }
  const secret = {
    ...common,
    ...templateOfType(type),
    ...(extractable !== undefined && { CKA_EXTRACTABLE: extractable }),
  }
  return { common, secret, size: found.size, options: { mechanism: found.mechanism, tag: token ? 0 : 1 } }
}

const keyObjectOf = ({ handle, attributes }: KeyView): KeyObject & HsmKey => {
  const [curve, point] = [
    curveOfEcParams(decoded(attributes.CKA_EC_PARAMS)),
    ecPointOf(decoded(attributes.CKA_EC_POINT)),
  ]
  const spki =
    curve === undefined || point === undefined
      ? rsaSpki(decoded(attributes.CKA_MODULUS), decoded(attributes.CKA_PUBLIC_EXPONENT))
      : ecSpki(curve, point)
  return Object.assign(createPublicKey({ key: Buffer.from(spki), format: 'der', type: 'spki' }), { handle })
}

/** Converts an ECDSA signature from DER. The HSM refuses the empty signature that replaces a malformed one. */
const rawSignature = ({ attributes }: KeyView, signature: Uint8Array): Uint8Array => {
  const curve = curveOfEcParams(decoded(attributes.CKA_EC_PARAMS))
  return (curve && ecdsaSignatureOf(signature, CURVES[curve].bytes)) ?? new Uint8Array(0)
}

export const namedMethods = (hsm: ApplicationMethods): NamedMethods => {
  const cipher =
    (method: 'encrypt' | 'decrypt'): Cipher<Bytes> =>
    async (key, algorithm, input, { aad = '' } = {}) =>
      Buffer.from(await hsm[method](handleOf(key), encryptionMechanism(algorithm, bytesOf(aad)), bytesOf(input)))
  return {
    generateKey: async (type, given) => {
      const { secret, size, options } = generationOf(lookUp(SECRET_KEY_TYPES, type), given)
      return hsm.generateKey({ ...secret, ...size }, options)
    },
    generateKeyPair: async (type, given) => {
      const { common, secret, size, options } = generationOf(lookUp(KEY_PAIR_TYPES, type), given)
      const ofPublic = { ...common, ...size, CKA_VERIFY: true, CKA_ENCRYPT: secret.CKA_DECRYPT === true }
      const { publicKey, privateKey } = await hsm.generateKeyPair(ofPublic, secret, options)
      return { publicKey: keyObjectOf(publicKey), privateKey }
    },
    findKeys: async (label) =>
      (await hsm.findKeys({ attributes: { CKA_LABEL: toBase64(bytesOf(label)) } })).map(({ key }) => key),
    sign: async (key, algorithm, message) => {
      const signature = await hsm.sign(handleOf(key), signingMechanism(algorithm), bytesOf(message))
      return Buffer.from(algorithm.startsWith('ECDSA') ? ecdsaSigValue(signature) : signature)
    },
    verify: async (key, algorithm, message, signature) => {
      const [handle, mechanism] = [handleOf(key), signingMechanism(algorithm)]
      const raw = algorithm.startsWith('ECDSA') ? rawSignature(await hsm.getKey(handle), signature) : signature
      try {
        await hsm.verify(handle, mechanism, bytesOf(message), raw)
        return true
      } catch (error) {
        if (error instanceof HsmError && error.code.startsWith('CKR_SIGNATURE_')) return false
        throw error
      }
    },
    encrypt: cipher('encrypt'),
    decrypt: cipher('decrypt'),
  }
}
