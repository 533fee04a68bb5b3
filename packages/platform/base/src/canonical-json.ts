import { invariant } from './invariant.ts'

/** The values that canonical JSON can represent. Bytes are base64 text, and big numbers are decimal text. */
export type Json = null | boolean | number | string | ReadonlyArray<Json> | { readonly [key: string]: Json | undefined }

/**
 * The canonical text of a value: keys sorted by UTF-16 code unit, no white space, and no undefined members (RFC 8785 for the values used
 * here). Two states are equal if and only if their canonical texts are equal.
 */
export const canonicalJson = (value: Json): string => (isInOrder(value) ? JSON.stringify(value) : sortedJson(value))

const FINITE = 'canonical JSON holds finite numbers only'
/** Matches strings that need no escaping in JSON. */
const PLAIN = /^[ !#-[\]-~]*$/
const textOf = (text: string): string => (PLAIN.test(text) ? `"${text}"` : JSON.stringify(text))

/** The number of list elements in one chunk of `canonicalJsonParts`. */
const PART_MEMBERS = 100

const listParts = function* (list: ReadonlyArray<Json>): Generator<string> {
  for (let at = 0; at < list.length; at += PART_MEMBERS) {
    yield `${at === 0 ? '' : ','}${list
      .slice(at, at + PART_MEMBERS)
      .map(canonicalJson)
      .join(',')}`
  }
}

/** `canonicalJson` of an object with long lists, in chunks, so that the writer can yield to the event loop between them. */
export const canonicalJsonParts = function* (value: { readonly [key: string]: Json | undefined }): Generator<string> {
  let before = '{'
  for (const key of sortedNames(value)) {
    const member = value[key]
    if (member === undefined) continue
    yield `${before}${textOf(key)}:`
    before = ','
    if (!isList(member)) yield canonicalJson(member)
    else {
      yield '['
      yield* listParts(member)
      yield ']'
    }
  }
  yield before === '{' ? '{}' : '}'
}

/** Whether all members are already in canonical order, as after parsing canonical text. `JSON.stringify` is then sufficient. */
const isInOrder = (value: Json): boolean => {
  if (typeof value === 'number') invariant(Number.isFinite(value), FINITE)
  if (typeof value !== 'object' || value === null) return true
  if (isList(value)) return value.every(isInOrder)
  let previous: string | undefined
  for (const key of Object.keys(value)) {
    if (previous !== undefined && key < previous) return false
    previous = key
    const member = value[key]
    if (member !== undefined && !isInOrder(member)) return false
  }
  return true
}

const sortedNames = (value: object): ReadonlyArray<string> => {
  const names = Object.keys(value)
  for (let i = 1; i < names.length; i += 1) if ((names[i - 1] ?? '') > (names[i] ?? '')) return names.sort()
  return names
}

/** Sorts at every level without checking first, because a value with one unsorted object usually has more. */
const sortedJson = (value: Json): string => {
  if (typeof value === 'string') return textOf(value)
  if (typeof value === 'number') invariant(Number.isFinite(value), FINITE)
  if (typeof value !== 'object' || value === null) return `${value}`
  let members = ''
  if (isList(value)) {
    for (const member of value) members += `${members === '' ? '' : ','}${sortedJson(member)}`
    return `[${members}]`
  }
  for (const key of sortedNames(value)) {
    const member = value[key]
    if (member !== undefined) members += `${members === '' ? '' : ','}${textOf(key)}:${sortedJson(member)}`
  }
  return `{${members}}`
}

const isList = (value: Json): value is ReadonlyArray<Json> => Array.isArray(value)
