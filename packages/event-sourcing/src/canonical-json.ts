import { invariant } from './invariant.ts'

/** What canonical JSON can hold. Bytes travel as base64 text, big numbers as decimal text. */
export type Json = null | boolean | number | string | ReadonlyArray<Json> | { readonly [key: string]: Json | undefined }

/**
 * The one text of a value: keys sorted by UTF-16 code unit, no white space, members that are undefined left out
 * (RFC 8785 for the values we use). Two states are the same if and only if their canonical texts are the same.
 */
export const canonicalJson = (value: Json): string => (isInOrder(value) ? JSON.stringify(value) : sortedJson(value))

const FINITE = 'canonical JSON holds finite numbers only'
/** Nothing in it that JSON would have to escape. */
const PLAIN = /^[ !#-[\]-~]*$/
const textOf = (text: string): string => (PLAIN.test(text) ? `"${text}"` : JSON.stringify(text))

/** Members of a list in one part of `canonicalJsonParts`. */
const PART_MEMBERS = 100

const listParts = function* (list: ReadonlyArray<Json>): Generator<string> {
  for (let at = 0; at < list.length; at += PART_MEMBERS) {
    yield `${at === 0 ? '' : ','}${list
      .slice(at, at + PART_MEMBERS)
      .map(canonicalJson)
      .join(',')}`
  }
}

/** `canonicalJson` of an object with long lists, part by part: the writer can yield the thread between parts. */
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

/** Whether the members already come in canonical order, as in all that was read from canonical text: then JSON's is it. */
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

/** Written in one pass: what holds members out of order mostly holds more of them. */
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
