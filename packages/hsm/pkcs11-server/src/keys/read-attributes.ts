import { fromBase64 } from '@hsmlab/base'
import { certificateCheckValue, curveOfEcParams, ecPointOf, ecSpki } from '@hsmlab/crypto'
import type { KeyHandle } from '@hsmlab/domain'
import { type ObjectAttributes, sensitiveRefusal } from '@hsmlab/domain/hsm'
import {
  CKA,
  CKA_HSMLAB_KEY_REFERENCE,
  CKA_HSMLAB_PUBLIC_KEY_INFO,
  type CkrName,
  nameOf,
  type Rejection,
  rejection,
} from '@hsmlab/pkcs11'
import {
  type AttributeReading,
  type AttributeReadings,
  type AttributeRoom,
  type AttributeValue,
  lengthOf,
  ULONG_SIZE,
} from '../attribute.ts'
import { type AttributeName, attributeName, programAttribute } from './attribute-values.ts'
import { type KeyShape, modulusBits } from './key-shape.ts'
import { KIND_NAMES, type ObjectKind } from './object-kind.ts'
import { readability } from './readable.ts'
import { CERTIFICATE_CONSTANTS } from './constants.ts'

/** A readable object with its attributes, kind and shape. A certificate has no shape. */
export type ReadableObject = Readonly<{
  kind: ObjectKind | undefined
  attributes: ObjectAttributes
  shape: KeyShape | undefined
  /** The object's handle in the HSMs. */
  handle?: KeyHandle
}>

const certificateAttribute = (attributes: ObjectAttributes, name: AttributeName): AttributeValue | undefined => {
  const { CKA_VALUE } = attributes
  if (name === 'CKA_CHECK_VALUE' && CKA_VALUE !== undefined) return certificateCheckValue(fromBase64(CKA_VALUE))
  return programAttribute(name, { ...CERTIFICATE_CONSTANTS, ...attributes })
}

const readableValue = ({ attributes, kind }: ReadableObject, type: number): AttributeValue | undefined => {
  if (type === CKA.CKA_SIGN_RECOVER || type === CKA.CKA_VERIFY_RECOVER) return false
  if (type === CKA.CKA_MODULUS_BITS) return modulusBits(attributes)
  const name = attributeName(type)
  if (name === undefined) return undefined
  return kind === 'certificate' ? certificateAttribute(attributes, name) : programAttribute(name, attributes)
}

/** True if CKA_VALUE of a secret key can be read: the key is extractable and not sensitive. */
const isClear = ({ attributes }: ReadableObject): boolean =>
  attributes.CKA_SENSITIVE === false && attributes.CKA_EXTRACTABLE === true

const secretBytes = ({ shape }: ReadableObject): number => shape?.bytes ?? 0

const hasRoom = ({ room }: AttributeRoom, length: number): boolean => room !== undefined && room >= length

const isPublicKeyInfo = ({ attributes }: ReadableObject, { type }: AttributeRoom): boolean =>
  type === CKA_HSMLAB_PUBLIC_KEY_INFO && attributes.CKA_CLASS === 'CKO_PUBLIC_KEY'

export const asksForSecret = (object: ReadableObject, rooms: ReadonlyArray<AttributeRoom>): boolean =>
  readability(CKA.CKA_VALUE, object.kind) === 'revealed' &&
  isClear(object) &&
  rooms.some((asked) => asked.type === CKA.CKA_VALUE && hasRoom(asked, secretBytes(object)))

/** True if the program requests a public key's value, or passes a buffer for the value of a readable secret key. */
export const asksForClearValue = (object: ReadableObject, rooms: ReadonlyArray<AttributeRoom>): boolean =>
  asksForSecret(object, rooms) || rooms.some((asked) => isPublicKeyInfo(object, asked))

type Finding = Readonly<{ reading: AttributeReading; code: CkrName }>

const unavailable = (type: number, code: CkrName): Finding => ({
  reading: { type, length: undefined, value: undefined },
  code,
})

const fitted = ({ type, room }: AttributeRoom, length: number, value: AttributeValue | undefined): Finding => {
  if (room === undefined) return { reading: { type, length, value: undefined }, code: 'CKR_OK' }
  if (room < length) return { reading: { type, length, value: undefined }, code: 'CKR_BUFFER_TOO_SMALL' }
  return { reading: { type, length, value }, code: 'CKR_OK' }
}

const readSecret = (object: ReadableObject, requested: AttributeRoom, clearValue: Uint8Array | undefined): Finding => {
  const length = secretBytes(object)
  const isRefused = hasRoom(requested, length) && clearValue === undefined
  return isClear(object) && !isRefused
    ? fitted(requested, length, clearValue)
    : unavailable(requested.type, 'CKR_ATTRIBUTE_SENSITIVE')
}

/** The key storage provider needs the point of an EC private key, also when only that half is shared. CKA_EC_POINT does not show it. */
const ecPublicKeyInfo = ({ kind, attributes }: ReadableObject): Uint8Array | undefined => {
  const { CKA_EC_PARAMS, CKA_EC_POINT } = attributes
  // The point of an Ed25519 key is its SubjectPublicKeyInfo.
  if (kind === 'ed25519-private') return CKA_EC_POINT && fromBase64(CKA_EC_POINT)
  if (kind !== 'ec-private' || CKA_EC_PARAMS === undefined || CKA_EC_POINT === undefined) return undefined
  const [curve, point] = [curveOfEcParams(fromBase64(CKA_EC_PARAMS)), ecPointOf(fromBase64(CKA_EC_POINT))]
  return curve === undefined || point === undefined ? undefined : ecSpki(curve, point)
}

const read = (object: ReadableObject, requested: AttributeRoom, clearValue: Uint8Array | undefined): Finding => {
  const { type } = requested
  if (type === CKA_HSMLAB_KEY_REFERENCE && object.handle !== undefined)
    return fitted(requested, ULONG_SIZE, object.handle)
  if (isPublicKeyInfo(object, requested) && clearValue !== undefined)
    return fitted(requested, clearValue.length, clearValue)
  const info = type === CKA_HSMLAB_PUBLIC_KEY_INFO ? ecPublicKeyInfo(object) : undefined
  if (info !== undefined) return fitted(requested, info.length, info)
  const readable = readability(type, object.kind)
  if (readable === 'revealed') return readSecret(object, requested, clearValue)
  if (readable === 'sensitive') return unavailable(type, 'CKR_ATTRIBUTE_SENSITIVE')
  const value = readable === 'readable' ? readableValue(object, type) : undefined
  return value === undefined
    ? unavailable(type, 'CKR_ATTRIBUTE_TYPE_INVALID')
    : fitted(requested, lengthOf(value), value)
}

/** Return values by precedence. If several apply, the call returns the first (PKCS#11 v2.40 §5.7). */
const CODES = ['CKR_ATTRIBUTE_SENSITIVE', 'CKR_ATTRIBUTE_TYPE_INVALID', 'CKR_BUFFER_TOO_SMALL'] as const

/** The maximum number of attributes listed in an error message. */
const NAMED_MAX = 8

const refusalOf = (
  { kind, attributes }: ReadableObject,
  code: (typeof CODES)[number],
  types: ReadonlyArray<number>,
): Rejection => {
  if (code === 'CKR_ATTRIBUTE_SENSITIVE') return sensitiveRefusal(attributes)
  const names = types
    .slice(0, NAMED_MAX)
    .map((type) => nameOf(CKA, type))
    .join(', ')
  return code === 'CKR_BUFFER_TOO_SMALL'
    ? rejection(code, `The buffer for ${names} is too small.`)
    : rejection(code, `CloudHSM shows no ${names} of ${kind === undefined ? 'this object' : KIND_NAMES[kind]}.`)
}

/**
 * Builds the response of C_GetAttributeValue. Readable attributes are returned even if others are unreadable. `clearValue` is the key's
 * value from the HSM if `asksForClearValue`, or `undefined` if the user may not read it.
 */
export const readAttributes = (
  object: ReadableObject,
  rooms: ReadonlyArray<AttributeRoom>,
  clearValue: Uint8Array | undefined,
): AttributeReadings => {
  const findings = rooms.map((asked) => read(object, asked, clearValue))
  const attributes = findings.map(({ reading }) => reading)
  const code = CODES.find((each) => findings.some((finding) => finding.code === each))
  if (code === undefined) return { attributes, code: 'CKR_OK' }
  const types = findings.filter((finding) => finding.code === code).map(({ reading }) => reading.type)
  return { attributes, code, refusal: refusalOf(object, code, types) }
}
