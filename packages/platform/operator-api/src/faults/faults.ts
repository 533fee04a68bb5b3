import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { isObject } from '@hsmlab/base'
import { AvailabilityZoneCodec } from '@hsmlab/domain'
import { STALE_ACTIONS } from './aws-fault-facts.ts'
import { type FaultParam, type FaultParams, namesAction } from './fault-params.ts'
import { type FaultFacts, FAULTS, KEY_SYNC_DELAY_MILLIS, type RunMode, SHORT_SESSION_MILLIS } from './fault-table.ts'
import { orList, printedName, storedName } from '../instance/service-names.ts'

/** The maximum duration of a fault, in milliseconds: one day. */
export const FAULT_MILLIS_MAX = 86_400_000

/** The longest time that a heal or a restart waits for its target, in milliseconds. */
export const HEAL_MILLIS_MAX = 30_000

type Faults = typeof FAULTS
export type FaultName = keyof Faults

type Values<Params extends FaultParams> = Readonly<{ [Key in keyof Params]: t.TypeOf<Params[Key]['codec']> }>
type FaultOf<Name extends FaultName> = Readonly<{ fault: Name }> &
  Values<Faults[Name]['required']> &
  Partial<Values<Faults[Name]['optional']>>

/** A fault with its values: `{ fault: 'kill-az', zone: 'us-east-1a' }`. */
export type Fault = { [Name in FaultName]: FaultOf<Name> }[FaultName]

export type FaultKind = FaultFacts &
  Readonly<{
    target: string | undefined
    summary: string
    required: FaultParams
    optional: FaultParams
    where: ReadonlyArray<RunMode>
    atOnce: boolean
    anyOf: ReadonlyArray<string>
  }>

export const isFaultName = (name: unknown): name is FaultName => typeof name === 'string' && Object.hasOwn(FAULTS, name)

export const faultKind = (name: FaultName): FaultKind => FAULTS[name]

export const faultNames = Object.keys(FAULTS).filter(isFaultName)

/** The names of the faults whose row of `FAULTS` has these values. */
export type FaultNameWith<Columns> = { [Name in FaultName]: Faults[Name] extends Columns ? Name : never }[FaultName]

/** The faults whose row of `FAULTS` has these values. */
export type FaultWith<Columns> = Extract<Fault, Readonly<{ fault: FaultNameWith<Columns> }>>

/** In the order of the table. */
export const faultNamesWith = <Column extends keyof FaultFacts, const Value extends FaultFacts[Column]>(
  column: Column,
  value: Value,
): ReadonlyArray<FaultNameWith<Record<Column, Value>>> =>
  faultNames.filter((name): name is FaultNameWith<Record<Column, Value>> => Object.is(faultKind(name)[column], value))

export const isFaultWith = <Column extends keyof FaultFacts, const Value extends FaultFacts[Column]>(
  fault: Fault,
  column: Column,
  value: Value,
): fault is FaultWith<Record<Column, Value>> => Object.is(faultKind(fault.fault)[column], value)

/** True: the fault lasts until it is healed. */
export const isLasting = (fault: Fault): fault is FaultWith<{ atOnce: false }> => !FAULTS[fault.fault].atOnce

const entriesOf = (value: unknown): ReadonlyArray<readonly [string, unknown]> =>
  isObject(value) ? Object.entries(value) : []

const among = (names: ReadonlyArray<string>): string => (names.length === 0 ? 'nothing' : names.join(', '))

/** The error in one value; `undefined`: the value is valid. */
const validationError = (
  name: string,
  key: string,
  { codec, hint }: FaultParam,
  value: unknown,
): string | undefined => {
  if (value === undefined) return `${name} needs ${key}: ${codec.name}.`
  if (E.isRight(codec.decode(value))) return undefined
  return `The parameter "${key}" of the fault ${name} must be ${codec.name}. ${hint?.(value) ?? ''}`.trimEnd()
}

const staleError = (fault: Fault): string | undefined => {
  if (fault.fault !== 'aws') return undefined
  if (fault.stale === undefined) return fault.reads === undefined ? undefined : 'reads of aws needs stale.'
  if (STALE_ACTIONS.some((action) => namesAction(fault.action, action))) return undefined
  return `The change of ${fault.action} cannot be stale. Choose ${orList(STALE_ACTIONS)}.`
}

/** An HSM node is the service of a zone, so its faults are those of that zone. */
const withZoneForNode = (value: unknown): unknown => {
  const { fault, service: node, ...rest } = Object.fromEntries(entriesOf(value))
  if (
    !isFaultName(fault) ||
    faultKind(fault).target !== 'service' ||
    typeof node !== 'string' ||
    !node.startsWith('hsm-node-')
  )
    return value
  const zone = storedName(node)
  return AvailabilityZoneCodec.is(zone) ? { ...rest, fault: fault.replace('-service', '-az'), zone } : value
}

/** Reads a fault from a scenario or command line. Left: the error, in one sentence. */
export const readFault = (value: unknown): E.Either<string, Fault> => {
  const given = new Map(entriesOf(withZoneForNode(value)))
  const name = given.get('fault')
  if (!isFaultName(name)) {
    return E.left(typeof name === 'string' ? `There is no fault ${name}.` : 'A fault has a name: { fault: kill-az }.')
  }
  const { required, optional, anyOf } = faultKind(name)
  const params = { ...required, ...optional }
  const read: Record<string, unknown> = { fault: name }
  for (const key of given.keys()) {
    if (key !== 'fault' && !Object.hasOwn(params, key)) {
      return E.left(`${name} does not take ${key}; it takes ${among(Object.keys(params))}.`)
    }
  }
  for (const [key, param] of Object.entries(params)) {
    const own = given.get(key)
    if (own === undefined && Object.hasOwn(optional, key)) continue
    const wrong = validationError(name, key, param, own)
    if (wrong !== undefined) return E.left(wrong)
    const decoded: E.Either<unknown, unknown> = param.codec.decode(own)
    if (E.isRight(decoded)) read[key] = decoded.right
  }
  if (anyOf.length > 0 && !anyOf.some((key) => Object.hasOwn(read, key) && read[key] !== false)) {
    return E.left(`${name} needs ${orList(anyOf)}.`)
  }
  const wrong = staleError(read as Fault)
  return wrong === undefined ? E.right(read as Fault) : E.left(wrong)
}

export const Fault = new t.Type<Fault>(
  'Fault',
  (value): value is Fault => E.isRight(readFault(value)),
  (value, context) => {
    const read = readFault(value)
    return E.isRight(read) ? read : t.failure(value, context, read.left)
  },
  (fault) => fault,
)

const DEFAULT_MILLIS = {
  'key-sync-delay': KEY_SYNC_DELAY_MILLIS,
  'short-session': SHORT_SESSION_MILLIS,
  throttle: Infinity,
}

/** The largest `millis` of the faults with this name, or 0 if the list has none. */
export const faultMillisOf = (name: keyof typeof DEFAULT_MILLIS, faults: ReadonlyArray<Fault>): number =>
  Math.max(0, ...faults.map((fault) => (fault.fault === name ? (fault.millis ?? DEFAULT_MILLIS[name]) : 0)))

/** All places that a fault names. */
export const placesNamedBy = (fault: Fault): ReadonlyArray<string> => [
  ...('zone' in fault ? [fault.zone] : []),
  ...('hsm' in fault && fault.hsm !== undefined ? [fault.hsm] : []),
  ...('service' in fault ? [fault.service] : []),
  ...('place' in fault ? [fault.place] : []),
  ...('places' in fault ? [...fault.places, ...(fault.from ?? [])] : []),
]

const PLACE_KEYS = ['service', 'place', 'places', 'from']

type ValueText = (key: string, value: unknown) => string

const printedText: ValueText = (key, value) =>
  [value]
    .flat()
    .map((each) => (PLACE_KEYS.includes(key) ? printedName(String(each)) : String(each)))
    .join(',')

const writtenText: ValueText = (key, value) =>
  PLACE_KEYS.includes(key) ? String(value).replaceAll(/\s/g, '') : String(value)

const argumentsOf = (name: FaultName, entries: ReturnType<typeof entriesOf>, textOf: ValueText): string => {
  const { target } = faultKind(name)
  const values = entries.filter(([key, value]) => key !== 'fault' && value !== false && value !== undefined)
  const own = values.filter(([key]) => key === target).map(([key, value]) => textOf(key, value))
  const options = values
    .filter(([key]) => key !== target)
    .map(([key, value]) => {
      const flag = `--${key.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`
      return value === true ? flag : `${flag} ${textOf(key, value)}`
    })
  return [name, ...own, ...options].join(' ')
}

/** Formats a fault as the arguments of `hsmlab chaos`. */
export const faultArguments = (fault: Fault): string => argumentsOf(fault.fault, Object.entries(fault), printedText)

/** Like `faultArguments`, but keeps the user's spelling of names and durations. `request` is a value that `readFault` accepts. */
export const writtenArguments = (request: unknown): string => {
  const given = new Map(entriesOf(request))
  const name = given.get('fault') as FaultName
  const { required, optional } = faultKind(name)
  const entries = Object.keys({ ...required, ...optional }).map((key) => [key, given.get(key)] as const)
  return argumentsOf(name, entries, writtenText)
}
