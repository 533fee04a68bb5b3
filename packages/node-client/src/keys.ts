/** The keys of the named methods: their templates, their readable names, and their public halves. */
import { createPublicKey, type KeyObject } from 'node:crypto'
import { invariant, toBase64 } from '@hsmlab/base'
import { keyTypes, templateOfType } from '@hsmlab/client'
import {
  CURVE_NAMES,
  type CurveName,
  curveOfEcParams,
  ecParams,
  ecPointOf,
  ecSpki,
  ed25519OfSpki,
  rsaSpki,
} from '@hsmlab/crypto'
import { flag, hexOrBytes, listOf, oneOf, type Reader, textOrBytes } from './arguments.ts'

/** A key in the HSMs. It is valid only on the client that returned it, so find it again after a new `connect`. */
export type HsmKey = Readonly<{
  /** PKCS#11's object handle. */
  handle: number
}>

export type Attributes = Readonly<Partial<Record<`CKA_${string}`, string | number | boolean>>>
export type StoredKey = HsmKey &
  Readonly<{
    /** PKCS#11's attributes by name, such as `CKA_SIGN`. Bytes are in Base64. */
    attributes: Attributes
  }>

export type KeyNames = Readonly<{
  /** `CKA_LABEL` as text. */
  label: string
  /** `CKA_ID` in hexadecimal. */
  id: string
  /** `private`, `public` or `secret`. Only `findKeys` can return a certificate. */
  type: KeyClass | 'certificate'
}>
/** A key as the methods return it. Their signatures call this type `Key & KeyNames`. */
export type FoundKey = StoredKey & KeyNames

export const KEY_CLASSES = { private: 'CKO_PRIVATE_KEY', public: 'CKO_PUBLIC_KEY', secret: 'CKO_SECRET_KEY' }
export type KeyClass = keyof typeof KEY_CLASSES

/** WebCrypto's usages. Each has its attribute, and the half of a pair that gets it. */
const USAGES = {
  sign: ['CKA_SIGN', 'private'],
  verify: ['CKA_VERIFY', 'public'],
  encrypt: ['CKA_ENCRYPT', 'public'],
  decrypt: ['CKA_DECRYPT', 'private'],
  wrapKey: ['CKA_WRAP', 'public'],
  unwrapKey: ['CKA_UNWRAP', 'private'],
} as const
/** `sign`, `verify`, `encrypt`, `decrypt`, `wrapKey` or `unwrapKey`, as in WebCrypto. */
export type KeyUsage = keyof typeof USAGES

/** A call copies its bytes at once. */
export type Bytes = ArrayBufferView | ArrayBufferLike

/** The options of a new key. An option may repeat an argument, as in `generateKey(spec.type, spec)`, but not contradict it. */
export type KeyOptions = Readonly<{
  /** Both halves of a pair get it. */
  label?: string | undefined
  /** In hexadecimal, or as bytes. Both halves of a pair get it. */
  id?: string | Bytes | undefined
  /** True by default. `false` creates a session key, which is on one HSM only, and ends with its client. */
  token?: boolean | undefined
  /** True by default. */
  extractable?: boolean | undefined
  /** By default, an AES key encrypts and decrypts, an RSA pair also signs and verifies, and other keys only sign and verify. */
  usages?: ReadonlyArray<KeyUsage> | undefined
}>

export const KEY_OPTIONS = {
  label: textOrBytes,
  id: hexOrBytes,
  token: flag,
  extractable: flag,
  usages: listOf(oneOf(USAGES)),
} satisfies Record<keyof KeyOptions, Reader<unknown>>
type KeySettings = Partial<{ [Name in keyof typeof KEY_OPTIONS]: ReturnType<(typeof KEY_OPTIONS)[Name]> }>

/** Keys without attributes are read from the HSM when needed. */
export const key: Reader<HsmKey & Partial<StoredKey>> = (value, name) => {
  const { handle, attributes } = (value ?? {}) as Partial<StoredKey>
  if (typeof handle === 'number') return attributes === undefined ? { handle } : { handle, attributes }
  throw new TypeError(`Pass a key that generateKey, generateKeyPair or findKeys has returned as ${name}.`)
}

const decoded = (value: unknown): Buffer => Buffer.from(typeof value === 'string' ? value : '', 'base64')

export const withNames = <Key extends StoredKey>(stored: Key): Key & KeyNames => {
  const { CKA_LABEL, CKA_ID, CKA_CLASS } = stored.attributes
  const type = (Object.keys(KEY_CLASSES) as KeyClass[]).find((name) => KEY_CLASSES[name] === CKA_CLASS)
  return {
    ...stored,
    label: decoded(CKA_LABEL).toString(),
    id: decoded(CKA_ID).toString('hex'),
    type: type ?? 'certificate',
  }
}

const usageFlags = (usages: ReadonlyArray<KeyUsage>, template: Attributes, half: KeyClass): Attributes => {
  const possible =
    template['CKA_DECRYPT'] === true ? (Object.keys(USAGES) as KeyUsage[]) : (['sign', 'verify'] as const)
  if (usages.length === 0 || usages.some((usage) => !possible.some((each) => each === usage)))
    throw new TypeError(`The usages of this type of key are one or more of ${possible.join(', ')}.`)
  const own = possible.filter((usage) => half === 'secret' || USAGES[usage][1] === half)
  return Object.fromEntries(own.map((usage) => [USAGES[usage][0], usages.includes(usage)]))
}

/** The templates for a new key of a type of the fixtures. `secret` is for a secret or private key, and `size` for a generated secret key. */
export const templatesOf = (type: string, { label, id, token = true, extractable, usages }: KeySettings) => {
  const [found, usual] = [keyTypes().get(type), templateOfType(type)]
  invariant(found !== undefined, 'every name has a type of the fixtures')
  const common = {
    CKA_LABEL: label?.toString('base64') ?? '',
    ...(id && { CKA_ID: id.toString('base64') }),
    CKA_TOKEN: token,
  }
  const flags = (half: KeyClass): Attributes => (usages === undefined ? {} : usageFlags(usages, usual, half))
  return {
    secret: {
      ...common,
      ...usual,
      ...flags(usual.CKA_CLASS === 'CKO_SECRET_KEY' ? 'secret' : 'private'),
      ...(extractable !== undefined && { CKA_EXTRACTABLE: extractable }),
    },
    ofPublic: {
      ...common,
      ...found.size,
      CKA_VERIFY: true,
      CKA_ENCRYPT: usual.CKA_DECRYPT === true,
      ...flags('public'),
    },
    size: found.size,
    options: { mechanism: found.mechanism, tag: token ? 0 : 1 },
  }
}

/** By CKA_EC_PARAMS, because each signature needs its curve. */
const CURVE_BY_PARAMS = new Map<unknown, CurveName>(CURVE_NAMES.map((name) => [toBase64(ecParams(name)), name]))

export const curveOf = ({ attributes }: Partial<StoredKey>): CurveName | undefined =>
  CURVE_BY_PARAMS.get(attributes?.['CKA_EC_PARAMS']) ?? curveOfEcParams(decoded(attributes?.['CKA_EC_PARAMS']))

/** `readInfo` is for an EC key whose attributes lack the point. Throws a `TypeError` for a key without a public half. */
export const publicKeyOf = async (
  stored: StoredKey,
  readInfo?: (handle: number) => Promise<Uint8Array>,
): Promise<KeyObject> => {
  const { CKA_KEY_TYPE, CKA_MODULUS, CKA_PUBLIC_EXPONENT, CKA_EC_POINT } = stored.attributes
  const [curve, attribute] = [curveOf(stored), decoded(CKA_EC_POINT)]
  const point = ecPointOf(attribute)
  let spki: Uint8Array | undefined
  if (CKA_MODULUS !== undefined) spki = rsaSpki(decoded(CKA_MODULUS), decoded(CKA_PUBLIC_EXPONENT))
  else if (curve !== undefined && point !== undefined) spki = ecSpki(curve, point)
  else if (ed25519OfSpki(attribute) !== undefined) spki = attribute
  else if (CKA_KEY_TYPE === 'CKK_EC') spki = await readInfo?.(stored.handle)
  if (spki === undefined) throw new TypeError('Pass a key of an Ed25519, RSA or ECDSA pair.')
  return createPublicKey({ key: Buffer.from(spki), format: 'der', type: 'spki' })
}
