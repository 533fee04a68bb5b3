/**
 * Events hold masked keys and password verifiers, so they are never printed whole. Each type of event has a line, which lists the members
 * that may be printed. A table that lacks a type, or names a member with bytes in it, does not compile.
 *
 * A filter of secret names would print a new secret member until somebody noticed it.
 */

import { type Base64, isObject, isoTime } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import type { KeyRecord } from '@hsmlab/domain/hsm'
import { programName } from '@hsmlab/operator-api'
import type { ProgramIdentity } from '@hsmlab/ports'

/** The handle of an HSM's key, or the ARN of a KMS key. */
export type KeyId = number | string

export interface LineContext {
  /** The key with its label or aliases. The call also marks the event as one of this key. */
  readonly keyText: (key: KeyId) => string
  /** Converts a time in the event to the Region's clock, in microseconds. */
  readonly inRegion: (micros: number) => number
  /** The time of the event's record, on the clock of its log, in microseconds. */
  readonly at?: number
  /** The cluster of the event's HSM. */
  readonly clusterId?: string | undefined
  /** The HSM user who was logged in on the event's session. */
  readonly by?: string | undefined
  /** The record that the event's key had on its HSM before. */
  readonly replaced?: KeyRecord | undefined
}

export type Description = Readonly<{ text: string; data: Readonly<Record<string, unknown>> }>

type Scalar = string | number | boolean | undefined

type IsPrintable<A> = A extends Base64
  ? false
  : A extends Scalar
    ? true
    : A extends ReadonlyArray<infer Element>
      ? IsPrintable<Element>
      : A extends object
        ? IsPrintable<A[keyof A]>
        : false

/** The paths of the printable members, such as `seal.keyArn`. */
type Member<A> = A extends Scalar | ReadonlyArray<unknown>
  ? never
  : {
      [Name in keyof A & string]-?: (false extends IsPrintable<A[Name]> ? never : Name) | `${Name}.${Member<A[Name]>}`
    }[keyof A & string]

/**
 * A template, which further members for JSON may follow. `{name}` is a member, and `{by}` is the user who acted. A part in square
 * brackets is omitted if one of its members is missing or empty.
 */
type Line<Event> =
  string | readonly [string, ...Member<Event>[]] | ((event: Event, context: LineContext) => Description)

type Placeholder<A> = A extends readonly [infer Text, ...unknown[]]
  ? Placeholder<Text>
  : A extends `${string}{${infer Name}}${infer Rest}`
    ? Name | Placeholder<Rest>
    : never

export type AnyEvent = Readonly<{ type: string }>

type Lines<Event extends AnyEvent> = { readonly [Each in Event as Each['type']]: Line<Each> }

type WrongPlaceholder<Event extends AnyEvent, Table> = Event extends unknown
  ? Exclude<Placeholder<Table[Event['type'] & keyof Table]>, Member<Event> | 'by'>
  : never

/** `shared` members are listed for every event that has them. */
type TableOptions<Event extends AnyEvent> = Readonly<{
  shared?: ReadonlyArray<Member<Event>>
  routine?: ReadonlyArray<Event['type']>
}>

export type EventLine = Readonly<{
  isRoutine: boolean
  /** The paths of the members that a template copies to `data`. A function has none: its return type lists them. */
  paths: ReadonlyArray<string>
  describe: (event: AnyEvent, context: LineContext) => Description
}>

/** The lines of a log, by the type of event. */
export type LineTable = ReadonlyMap<string, EventLine>

const KMS_KEY_ARN = /^arn:[^:]+:kms:[^:]+:\d+:key\//
const NAMES_A_KEY = /(?:arn|handle|^key)$/i

const plainText = (value: unknown): string => {
  if (Array.isArray(value)) return value.map(plainText).join(', ')
  return isObject(value) ? Object.values(value).map(plainText).join('=') : String((value as Scalar) ?? '')
}

const valueText = (path: string, value: unknown, { keyText, inRegion }: LineContext): string => {
  if (typeof value === 'number' && /^(?:from|to)Micros$/.test(path)) return isoTime(inRegion(value))
  const isKey = typeof value === 'number' || (typeof value === 'string' && KMS_KEY_ARN.test(value))
  return isKey && NAMES_A_KEY.test(path) ? keyText(value) : plainText(value)
}

/** Whether a number under this name is a handle, which `data` has as a key reference. */
export const isHandleName = (name: string): boolean => NAMES_A_KEY.test(name)

/** Copies the member at `path` from the event to `data`, and returns it. Handles are written as key references. */
const copyMember = (event: unknown, data: Record<string, unknown>, path: string): unknown => {
  if (!isObject(event)) return undefined
  const dot = path.indexOf('.')
  const name = dot < 0 ? path : path.slice(0, dot)
  const value = event[name]
  if (value === undefined) return undefined
  if (dot >= 0) return copyMember(value, (data[name] ??= {}) as Record<string, unknown>, path.slice(dot + 1))
  data[name] = typeof value === 'number' && isHandleName(name) ? handleText(value) : value
  return value
}

const compile = (line: Line<never>, shared: ReadonlyArray<string>): Omit<EventLine, 'isRoutine'> => {
  if (typeof line === 'function') return { paths: [], describe: line as EventLine['describe'] }
  const [template, ...members] = typeof line === 'string' ? [line] : line
  const further = [...members, ...shared]
  // In both splits, the pieces with an odd index were inside the brackets.
  const parts = template.split(/[[\]]/).map((part) => part.split(/[{}]/))
  const placeholders = parts.flatMap((part) => part.filter((piece, at) => at % 2 === 1 && piece !== 'by'))
  const describe: EventLine['describe'] = (event, context) => {
    const data = {}
    let text = ''
    for (const [index, part] of parts.entries()) {
      const pieces = part.map((piece, at) => {
        if (at % 2 === 0) return piece
        if (piece === 'by') return context.by ?? ''
        const value = copyMember(event, data, piece)
        return piece === 'program' ? programName(event as AnyEvent & ProgramIdentity) : valueText(piece, value, context)
      })
      if (index % 2 === 0 || pieces.every((piece, at) => at % 2 === 0 || piece !== '')) text += pieces.join('')
    }
    for (const path of further) copyMember(event, data, path)
    return { text, data }
  }
  return { paths: [...placeholders, ...further], describe }
}

/** Defines the lines of a log. */
export const lineTable =
  <Event extends AnyEvent>({ shared = [], routine = [] }: TableOptions<Event> = {}) =>
  <const Table extends Lines<Event>>(
    lines: Table & NoInfer<Record<`cannot print ${WrongPlaceholder<Event, Table> & string}`, never>>,
  ): LineTable =>
    new Map(
      Object.entries(lines).map(([type, line]) => [
        type,
        { isRoutine: routine.includes(type), ...compile(line as Line<never>, shared as ReadonlyArray<string>) },
      ]),
    )
