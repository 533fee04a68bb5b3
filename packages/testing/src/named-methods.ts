import { createPublicKey, type KeyObject } from 'node:crypto'
import {
  type CurveName,
  curveOfEcParams,
  CURVES,
  ecdsaSignatureOf,
  ecdsaSigValue,
  ecPointOf,
  ecSpki,
  rsaSpki,
} from '@hsmlab/crypto'
import { invariant, toBase64 } from '@hsmlab/event-sourcing'
import { keyTypes, templateOfType } from '@hsmlab/instance'
import type { Mechanism } from '@hsmlab/pkcs11'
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
import { HsmError } from './hsm-error.ts'

/** A key in the HSMs, as `generateKey`, `generateKeyPair` and `findKeys` return it. */
export type HsmKey = Readonly<{ handle: number }>

/** A key with its PKCS#11 attributes. Bytes are in Base64. */
export type FoundKey = HsmKey &
  Readonly<{ attributes: Readonly<Partial<Record<`CKA_${string}`, string | number | boolean>>> }>

type Generation = Readonly<{ mechanism: number; tag: number }>
type Transform = (handle: number, mechanism: Mechanism, input: Uint8Array) => Promise<Uint8Array>

/** The calls behind the named methods. They reject with `HsmError`. */
export interface KeyOperations<Key extends FoundKey> {
  readonly generateKey: (template: FoundKey['attributes'], options: Generation) => Promise<Key>
  readonly generateKeyPair: (
    ofPublic: FoundKey['attributes'],
    ofPrivate: FoundKey['attributes'],
    options: Generation,
  ) => Promise<Readonly<{ publicKey: Key; privateKey: Key }>>
  readonly findKeys: (filter: Pick<FoundKey, 'attributes'>) => Promise<ReadonlyArray<Readonly<{ key: Key }>>>
  readonly getKey: (handle: number) => Promise<Key>
  /** The SubjectPublicKeyInfo of a private EC key. Only a client whose attributes lack the point needs it. */
  readonly publicKeyInfo?: (handle: number) => Promise<Uint8Array>
  readonly destroyKey: (handle: number) => Promise<void>
  readonly sign: Transform
  readonly verify: (handle: number, mechanism: Mechanism, message: Uint8Array, signature: Uint8Array) => Promise<void>
  readonly encrypt: Transform
  readonly decrypt: Transform
}

const KEY_CLASSES = { private: 'CKO_PRIVATE_KEY', public: 'CKO_PUBLIC_KEY', secret: 'CKO_SECRET_KEY' }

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
export type NamedMethods<Key extends FoundKey> = Readonly<{
  generateKey: (type: SecretKeyType, options?: KeyOptions) => Promise<Key>
  /** The public key works with `node:crypto` and with the methods of this client. */
  generateKeyPair: (
    type: KeyPairType,
    options?: KeyOptions,
  ) => Promise<Readonly<{ publicKey: KeyObject & Pick<Key, 'handle'>; privateKey: Key }>>
  /** The keys with this label. Both halves of a pair may have it, and `type` selects one. */
  findKeys: (
    label: string,
    options?: Readonly<{ type?: 'private' | 'public' | 'secret' }>,
  ) => Promise<ReadonlyArray<Key>>
  /** The public key for `node:crypto`, from either half of a pair. */
  getPublicKey: (key: HsmKey) => Promise<KeyObject>
  /** Deletes one key. Each half of a pair is a key. */
  deleteKey: (key: HsmKey) => Promise<void>
  /** ECDSA signatures are in DER, as in `node:crypto`. */
  sign: (key: HsmKey, algorithm: SigningAlgorithm, message: Bytes) => Promise<Buffer>
  /** Resolves to false for a wrong signature, and rejects if the HSM could not check it. */
  verify: (key: HsmKey, algorithm: SigningAlgorithm, message: Bytes, signature: Uint8Array) => Promise<boolean>
  /** With AES-GCM, the result is the IV of 12 bytes, the ciphertext, and the tag of 16 bytes. */
  encrypt: Cipher<Bytes>
  decrypt: Cipher<Uint8Array>
}>

const bytesOf = (value: Bytes): Uint8Array => {
  if (typeof value === 'string') return Buffer.from(value)
  if (!ArrayBuffer.isView(value)) throw new TypeError('Pass a label or data as a string, a Buffer or a Uint8Array.')
  return value
}
const decoded = (value: unknown): Uint8Array => Buffer.from(typeof value === 'string' ? value : '', 'base64')

const handleOf = (key: HsmKey | undefined): number => {
  if (typeof key?.handle !== 'number')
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

const curveOf = ({ attributes }: FoundKey): CurveName | undefined =>
  curveOfEcParams(decoded(attributes['CKA_EC_PARAMS']))

/** Converts an ECDSA signature from DER. The HSM refuses the empty signature that replaces a malformed one. */
const rawSignature = (key: FoundKey, signature: Uint8Array): Uint8Array => {
  const curve = curveOf(key)
  return (curve && ecdsaSignatureOf(signature, CURVES[curve].bytes)) ?? new Uint8Array(0)
}

export const namedMethods = <Key extends FoundKey>(hsm: KeyOperations<Key>): NamedMethods<Key> => {
  const withAttributes = async (key: HsmKey): Promise<FoundKey> => {
    const handle = handleOf(key)
    return 'attributes' in key ? (key as FoundKey) : hsm.getKey(handle)
  }
  const keyObjectOf = async (key: FoundKey): Promise<KeyObject> => {
    const { CKA_MODULUS: modulus, CKA_PUBLIC_EXPONENT: exponent, CKA_EC_POINT } = key.attributes
    const [curve, point] = [curveOf(key), ecPointOf(decoded(CKA_EC_POINT))]
    const ofCurve = curve && (point === undefined ? await hsm.publicKeyInfo?.(key.handle) : ecSpki(curve, point))
    const spki = modulus === undefined ? ofCurve : rsaSpki(decoded(modulus), decoded(exponent))
    if (spki === undefined) throw new TypeError('Pass a key of an RSA or ECDSA pair.')
    return createPublicKey({ key: Buffer.from(spki), format: 'der', type: 'spki' })
  }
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
      const { handle, attributes } = publicKey
      return { publicKey: Object.assign(await keyObjectOf(publicKey), { handle, attributes }), privateKey }
    },
    findKeys: async (label, { type } = {}) => {
      const attributes = { CKA_LABEL: toBase64(bytesOf(label)), ...(type && { CKA_CLASS: lookUp(KEY_CLASSES, type) }) }
      return (await hsm.findKeys({ attributes })).map(({ key }) => key)
    },
    getPublicKey: async (key) => keyObjectOf(await withAttributes(key)),
    deleteKey: async (key) => hsm.destroyKey(handleOf(key)),
    sign: async (key, algorithm, message) => {
      const signature = await hsm.sign(handleOf(key), signingMechanism(algorithm), bytesOf(message))
      return Buffer.from(algorithm.startsWith('ECDSA') ? ecdsaSigValue(signature) : signature)
    },
    verify: async (key, algorithm, message, signature) => {
      const [handle, mechanism] = [handleOf(key), signingMechanism(algorithm)]
      const raw = algorithm.startsWith('ECDSA')
        ? rawSignature(await withAttributes(key), bytesOf(signature))
        : bytesOf(signature)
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
