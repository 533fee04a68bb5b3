import type { CkrName, Rejection } from '@hsmlab/pkcs11'

/**
 * The value of an attribute in its PKCS#11 form: CK_BBOOL, CK_ULONG, bytes, a nested template, or a list of mechanism types. A wire
 * protocol that does not know the form passes raw bytes, with little-endian integers.
 */
export type AttributeValue =
  | boolean
  | number
  | Uint8Array
  | Readonly<{ _tag: 'template'; attributes: ReadonlyArray<Attribute> }>
  | Readonly<{ _tag: 'mechanisms'; types: ReadonlyArray<number> }>
  /** A null pointer with a length, or CK_UNAVAILABLE_INFORMATION. No attribute accepts such a value. */
  | Readonly<{ _tag: 'missing' }>

/** One CK_ATTRIBUTE of a template. */
export type Attribute = Readonly<{ type: number; value: AttributeValue }>

/**
 * One attribute in a C_GetAttributeValue request. `room` is the size of the program's buffer; without it, the program requests only the
 * length.
 */
export type AttributeRoom = Readonly<{
  type: number
  room: number | undefined
  nested?: ReadonlyArray<AttributeRoom>
}>

/**
 * One attribute in the response of C_GetAttributeValue. A missing `length` means CK_UNAVAILABLE_INFORMATION. A length without a value means
 * that the program's buffer was missing or too short.
 */
export type AttributeReading = Readonly<{
  type: number
  length: number | undefined
  value: AttributeValue | undefined
}>

/**
 * `code` is CKR_OK, or the return value for missing attributes (PKCS#11 v2.40 §5.7 C_GetAttributeValue). `refusal` explains that code, and
 * is not sent to the program.
 */
export type AttributeReadings = Readonly<{
  attributes: ReadonlyArray<AttributeReading>
  code: CkrName
  refusal?: Rejection
}>

export const ULONG_SIZE = 8

/** Represents a CK_ULONG with all bits set, such as CK_UNAVAILABLE_INFORMATION. It is larger than any handle. */
export const UNAVAILABLE = 2 ** 64

/** The length of the value in a program's memory, in bytes. */
export const lengthOf = (value: AttributeValue): number => {
  if (typeof value === 'boolean') return 1
  if (typeof value === 'number') return ULONG_SIZE
  if (value instanceof Uint8Array) return value.length
  if (value._tag === 'missing') return 0
  return value._tag === 'mechanisms' ? value.types.length * ULONG_SIZE : value.attributes.length * 3 * ULONG_SIZE
}
