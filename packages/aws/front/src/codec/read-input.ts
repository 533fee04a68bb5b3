import * as E from 'fp-ts/lib/Either.js'
import { Base64Codec, fromBase64 } from '@hsmlab/base'
import { type Member, membersOf, type ServiceModel, type Shape, shapeOf } from '../service-model.ts'
import { describeViolations, lowerCamel, displayValue, type Violation } from './violations.ts'
import { patternOf } from './pattern.ts'
import { readTimestamp } from './timestamps.ts'
import { EpochTime, isWireMap, type WireValue } from './wire-value.ts'
import { fitsXml } from './xml-text.ts'

/** Why an input is refused: a value has the wrong type, or violates a constraint of the model. */
export type InputFault =
  | Readonly<{ kind: 'malformed'; message: string }>
  | Readonly<{ kind: 'invalid'; message: string; missing: ReadonlyArray<string> }>

export type ReadOptions = Readonly<{
  model: Pick<ServiceModel, 'shapes'>
  /** Forms, headers and XML encode numbers and booleans as strings. */
  isText: boolean
  /** CBOR has blobs as bytes, never as Base64. */
  isBinary?: boolean
  /** Refuses strings that XML cannot represent, because no client could parse a response that contains them. */
  isAnsweredInXml?: boolean
  /** Returns the name of a member on the wire. */
  nameOf: (name: string, member: Member) => string
  /** Members whose values must not appear in messages. */
  hidden: ReadonlySet<string>
  /** Selects the top-level members to read from `value`. Default: all. */
  isHere?: (name: string, member: Member) => boolean
}>

type Reading = { readonly options: ReadOptions; malformed: string | undefined; readonly violations: Violation[] }

const typeNameOf = (value: WireValue): string => {
  if (value === null) return 'NULL_VALUE'
  if (typeof value === 'boolean') return value ? 'TRUE_VALUE' : 'FALSE_VALUE'
  if (typeof value === 'number') return 'NUMBER_VALUE'
  if (typeof value === 'string') return 'STRING_VALUE'
  if (value instanceof Uint8Array) return 'BLOB_VALUE'
  if (value instanceof EpochTime) return 'TIMESTAMP_VALUE'
  return Array.isArray(value) ? 'START_ARRAY' : 'START_OBJECT'
}

const wrongType = (reading: Reading, value: WireValue, wanted: string): undefined => {
  reading.malformed ??= `${typeNameOf(value)} can not be converted to a ${wanted}`
  return undefined
}

/** Returns the path and the printable form of a value. Called only for invalid values. */
type LazyLocation = () => Pick<Violation, 'path' | 'value'>

/** Reports a violation if `size` is out of range. `what` is the word for it in the message: length or value. */
const checkRange = (
  reading: Reading,
  { min, max }: Shape,
  size: number,
  what: string,
  where: LazyLocation,
): boolean => {
  if (max !== undefined && size > max) {
    reading.violations.push({ ...where(), constraint: `Member must have ${what} less than or equal to ${max}` })
    return false
  }
  if (min !== undefined && size < min) {
    reading.violations.push({ ...where(), constraint: `Member must have ${what} greater than or equal to ${min}` })
    return false
  }
  return true
}

const readString = (reading: Reading, shape: Shape, value: WireValue, path: string, isHidden: boolean) => {
  const text = shape.takesNumbers === true && typeof value === 'number' ? String(value) : value
  if (typeof text !== 'string') return wrongType(reading, value, 'String')
  const where: LazyLocation = () => ({ path, value: isHidden ? undefined : displayValue(text) })
  // Skip the pattern for a string of invalid length, so that matching runs only on bounded input.
  const isInRange = checkRange(reading, shape, text.length, 'length', where)
  const { pattern, enum: values } = shape
  if (isInRange && pattern !== undefined && !patternOf(pattern).test(text)) {
    reading.violations.push({ ...where(), constraint: `Member must satisfy regular expression pattern: ${pattern}` })
  }
  if (reading.options.isAnsweredInXml === true && !fitsXml(text)) {
    reading.violations.push({ ...where(), constraint: 'Member must not contain control characters' })
  }
  if (values !== undefined && !values.includes(text) && text !== shape.unlistedValue) {
    reading.violations.push({ ...where(), constraint: `Member must satisfy enum value set: [${values.join(', ')}]` })
  }
  return text
}

/** AWS's integers have at most 64 bits. This limit also keeps their products finite. */
const fitsLong = (number: number): boolean => Number.isInteger(number) && Math.abs(number) <= 2 ** 63

const readNumber = (reading: Reading, shape: Shape, value: WireValue, path: string) => {
  const isWhole = shape.type === 'integer' || shape.type === 'long'
  const number = reading.options.isText && typeof value === 'string' && value.trim() !== '' ? Number(value) : value
  if (reading.options.isBinary === true && !isWhole && typeof number === 'number' && !Number.isFinite(number)) {
    reading.violations.push({ path, value: displayValue(String(number)), constraint: 'Member must be a finite number' })
    return undefined
  }
  if (typeof number !== 'number' || !(isWhole ? fitsLong(number) : Number.isFinite(number))) {
    return wrongType(reading, value, isWhole ? 'Integer' : 'Double')
  }
  checkRange(reading, shape, number, 'value', () => ({ path, value: displayValue(String(number)) }))
  return number
}

const readBoolean = (reading: Reading, value: WireValue) => {
  if (typeof value === 'boolean') return value
  if (reading.options.isText && typeof value === 'string' && /^(true|false)$/i.test(value))
    return value.toLowerCase() === 'true'
  return wrongType(reading, value, 'Boolean')
}

const bytesIn = ({ isBinary = false }: ReadOptions, value: WireValue): Uint8Array | undefined => {
  if (isBinary) return value instanceof Uint8Array ? value : undefined
  const text = typeof value === 'string' ? Base64Codec.decode(value) : undefined
  return text === undefined || E.isLeft(text) ? undefined : fromBase64(text.right)
}

const readBlob = (reading: Reading, shape: Shape, value: WireValue, path: string) => {
  const bytes = bytesIn(reading.options, value)
  if (bytes === undefined) return wrongType(reading, value, 'Blob')
  checkRange(reading, shape, bytes.length, 'length', () => ({ path, value: undefined }))
  return bytes
}

const readMoment = (reading: Reading, value: WireValue) => {
  const given = value instanceof EpochTime ? value.seconds : value
  const micros = typeof given === 'string' || typeof given === 'number' ? readTimestamp(given) : undefined
  return micros ?? wrongType(reading, value, 'Timestamp')
}

const isList = (value: WireValue): value is ReadonlyArray<WireValue> => Array.isArray(value)
const readList = (reading: Reading, shape: Shape, value: WireValue, path: string, isHidden: boolean) => {
  if (!isList(value)) return wrongType(reading, value, 'List')
  const isInRange = checkRange(reading, shape, value.length, 'length', () => ({
    path,
    value: displayValue(`[${value.length} members]`),
  }))
  const { member } = shape
  if (!isInRange || member === undefined) return []
  return value.map((each, index) => readValue(reading, member, each, `${path}.${index + 1}.member`, isHidden) ?? null)
}

const readMap = (reading: Reading, shape: Shape, value: WireValue, path: string, isHidden: boolean) => {
  if (!isWireMap(value)) return wrongType(reading, value, 'Map')
  const entries = Object.entries(value).filter(([, each]) => each !== null)
  const isInRange = checkRange(reading, shape, entries.length, 'length', () => ({
    path,
    value: displayValue(`{${entries.length} entries}`),
  }))
  const { key, value: element } = shape
  if (!isInRange || key === undefined || element === undefined) return {}
  return Object.fromEntries(
    entries.map(([name, each]) => {
      readValue(reading, key, name, `${path}.key`, isHidden)
      return [name, readValue(reading, element, each ?? null, `${path}.${name.slice(0, 128)}.member`, isHidden)]
    }),
  )
}

/** Like all AWS services, ignores members that are not in the model, and treats `null` as absent. */
const readStructure = (reading: Reading, shape: Shape, value: WireValue, path: string, isHidden: boolean) => {
  if (!isWireMap(value)) return wrongType(reading, value, 'Structure')
  const read: Record<string, unknown> = {}
  for (const [name, member] of membersOf(shape)) {
    if (path === '' && reading.options.isHere?.(name, member) === false) continue
    const wireName = reading.options.nameOf(name, member)
    const given = Object.hasOwn(value, wireName) ? value[wireName] : undefined
    const isMissing = given === undefined || given === null
    if (isMissing && shape.required?.includes(name) !== true) continue
    const at = path === '' ? lowerCamel(name) : `${path}.${lowerCamel(name)}`
    if (isMissing) {
      reading.violations.push({ path: at, value: 'null', constraint: 'Member must not be null', missing: name })
      continue
    }
    const one = readValue(reading, member, given, at, isHidden || reading.options.hidden.has(name))
    if (one !== undefined) read[name] = one
  }
  return read
}

const readValue = (
  reading: Reading,
  { shape: name }: Member,
  value: WireValue,
  path: string,
  isHidden: boolean,
): unknown => {
  const shape = shapeOf(reading.options.model, name)
  const hides = isHidden || shape.sensitive === true
  switch (shape.type) {
    case 'string':
    case 'character':
      return readString(reading, shape, value, path, hides)
    case 'integer':
    case 'long':
    case 'double':
    case 'float':
      return readNumber(reading, shape, value, path)
    case 'boolean':
      return readBoolean(reading, value)
    case 'blob':
      return readBlob(reading, shape, value, path)
    case 'timestamp':
      return readMoment(reading, value)
    case 'list':
      return readList(reading, shape, value, path, hides)
    case 'map':
      return readMap(reading, shape, value, path, hides)
    case 'structure':
      return readStructure(reading, shape, value, path, hides)
  }
}

/** Reads the request members that are in the model, and validates their types and constraints. */
export const readInput = (
  options: ReadOptions,
  shape: string | undefined,
  value: WireValue,
): E.Either<InputFault, Readonly<Record<string, unknown>>> => {
  if (shape === undefined) return E.right({})
  const reading: Reading = { options, malformed: undefined, violations: [] }
  const read = readValue(reading, { shape }, value, '', false)
  if (reading.malformed !== undefined) return E.left({ kind: 'malformed', message: reading.malformed })
  if (reading.violations.length > 0) {
    const missing = reading.violations.flatMap((violation) => violation.missing ?? [])
    return E.left({ kind: 'invalid', message: describeViolations(reading.violations), missing })
  }
  return E.right(read as Readonly<Record<string, unknown>>)
}
