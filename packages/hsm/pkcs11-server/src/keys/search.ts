import * as E from 'fp-ts/lib/Either.js'
import { type KeyHandle, KeyHandleCodec } from '@hsmlab/domain'
import type { ObjectAttributes } from '@hsmlab/domain/hsm'
import { CKA, CKA_HSMLAB_KEY_REFERENCE } from '@hsmlab/pkcs11'
import type { Attribute } from '../attribute.ts'
import {
  type AttributeName,
  attributeName,
  type Attributes,
  type KeyValue,
  toKeyValue,
  ulongOf,
} from './attribute-values.ts'
import type { ReadableObject } from './read-attributes.ts'
import { readability } from './readable.ts'
import { CERTIFICATE_CONSTANTS } from './constants.ts'

/** A search of C_FindObjectsInit: the filter for the HSM, and a local filter for the HSM's results. */
export type Search = Readonly<{
  filter: Readonly<{ handle?: KeyHandle; attributes: ObjectAttributes }>
  finds: (object: ReadableObject) => boolean
}>

/** Attributes that all certificates have and keys lack. HSMs do not store them. */
const UNKNOWN_TO_HSMS: ReadonlyArray<AttributeName> = ['CKA_COPYABLE', 'CKA_CERTIFICATE_CATEGORY']

/** Returns the values in a search template, or `undefined` if no object can match them all. */
const wantedValues = (template: ReadonlyArray<Attribute>): Attributes | undefined => {
  const wanted: Partial<Record<AttributeName, KeyValue>> = {}
  for (const { type, value } of template) {
    const name = attributeName(type)
    const meant = name === undefined ? undefined : toKeyValue(name, value)
    if (name === undefined || meant === undefined || (wanted[name] ?? meant) !== meant) return undefined
    wanted[name] = meant
  }
  return wanted
}

const isReference = ({ type }: Attribute): boolean => type === CKA_HSMLAB_KEY_REFERENCE

/**
 * Decodes the key reference that the OpenSSL engine and provider search for. An invalid reference gives `undefined`, and matches nothing.
 */
const wantedHandle = ({ value }: Attribute): KeyHandle | undefined => {
  const handle = KeyHandleCodec.decode(ulongOf(value))
  return E.isLeft(handle) ? undefined : handle.right
}

/**
 * Returns `undefined` if no object can match. An unreadable attribute matches nothing, so a search reveals only data that the program could
 * read.
 */
export const searchFor = (template: ReadonlyArray<Attribute>): Search | undefined => {
  const references = template.filter(isReference)
  const others = template.filter((attribute) => !isReference(attribute))
  const wanted = wantedValues(others)
  const [handle, ...more] = references.map(wantedHandle)
  if (wanted === undefined || more.length > 0 || (references.length > 0 && handle === undefined)) return undefined
  const attributes = { ...wanted }
  for (const name of UNKNOWN_TO_HSMS) {
    if (wanted[name] !== undefined && wanted[name] !== CERTIFICATE_CONSTANTS[name]) return undefined
    delete attributes[name]
  }
  // A check value next to a key reference confirms that the handle still belongs to the same key. ML-DSA keys also have a check value,
  // although CloudHSM's library does not expose it.
  const confirms = ({ type }: Attribute): boolean => handle !== undefined && type === CKA.CKA_CHECK_VALUE
  return {
    filter: { attributes: attributes as ObjectAttributes, ...(handle === undefined ? {} : { handle }) },
    finds: ({ kind }) => others.every((each) => confirms(each) || readability(each.type, kind) === 'readable'),
  }
}
