import * as E from 'fp-ts/lib/Either.js'
import type * as t from 'io-ts'
import { isObject } from './is-object.ts'

/** Whether a codec would return the value unchanged: no member is missing, invalid or extra. */
type Fit = (value: unknown) => boolean

type Member = Readonly<{ key: string; fit: Fit; isRequired: boolean }>
/** io-ts's tag for the kind of codec. Custom codecs have no tag. */
type Tagged = t.Any &
  Readonly<{
    _tag?: string
    type?: Tagged
    types?: ReadonlyArray<Tagged>
    props?: Readonly<Record<string, Tagged>>
    domain?: Tagged
    codomain?: Tagged
  }>

const NEVER: Fit = () => false
const LEAVES: ReadonlyArray<string | undefined> = [
  'StringType',
  'NumberType',
  'BooleanType',
  'NullType',
  'KeyofType',
  'LiteralType',
  'UnknownType',
]

const isLeaf = ({ _tag }: Tagged): boolean => LEAVES.includes(_tag)
const isBare = (value: unknown): boolean =>
  typeof value !== 'object' || value === null || Object.keys(value).length === 0

/** The members of an exact codec, which drops all others. `undefined` for any other codec. */
const exactMembers = (codec: Tagged): ReadonlyArray<Member> | undefined => {
  if (codec._tag === 'IntersectionType') {
    const parts = (codec.types ?? []).map(exactMembers)
    const members = parts.flatMap((part) => part ?? [])
    const isDisjoint = new Set(members.map(({ key }) => key)).size === members.length
    return isDisjoint && parts.every((part) => part !== undefined) ? members : undefined
  }
  const inner = codec._tag === 'ExactType' ? codec.type : undefined
  if (inner?._tag !== 'InterfaceType' && inner?._tag !== 'PartialType') return undefined
  const isRequired = inner._tag === 'InterfaceType'
  return Object.entries(inner.props ?? {}).map(([key, member]) => ({ key, fit: exactFit(member), isRequired }))
}

/** Iterates over the value's members, because a partial codec has many more. */
const fitMembers = (members: ReadonlyArray<Member>): Fit => {
  const byKey = new Map(members.map((member) => [member.key, member]))
  const required = members.filter(({ isRequired }) => isRequired).length
  return (value) => {
    if (!isObject(value)) return false
    let missing = required
    for (const key in value) {
      const member = byKey.get(key)
      const held = value[key]
      if (member === undefined || held === undefined || !Object.prototype.hasOwnProperty.call(value, key)) return false
      if (!member.fit(held)) return false
      if (member.isRequired) missing -= 1
    }
    return missing === 0
  }
}

/** A fast structural check that succeeds only if `codec.decode` would return its input unchanged. */
const exactFit = (codec: t.Any): Fit => {
  const tagged = codec as Tagged
  if (isLeaf(tagged)) return tagged.is
  // A custom codec could drop members only from a non-empty object.
  if (tagged._tag === undefined) return (value) => isBare(value) && tagged.is(value)
  const members = exactMembers(tagged)
  if (members !== undefined) return fitMembers(members)
  const { _tag, type, types, domain, codomain } = tagged
  if (_tag === 'RefinementType' && type !== undefined) {
    const fit = exactFit(type)
    return (value) => fit(value) && tagged.is(value)
  }
  if ((_tag === 'ArrayType' || _tag === 'ReadonlyArrayType') && type !== undefined) {
    const fit = exactFit(type)
    return (value) => Array.isArray(value) && value.every(fit)
  }
  if (_tag === 'DictionaryType' && domain?._tag === 'StringType' && codomain !== undefined) {
    const fit = exactFit(codomain)
    return (value) => isObject(value) && Object.values(value).every(fit)
  }
  // An object may match a later member of a union, although decoding would strip it down to an earlier one.
  if (_tag === 'UnionType' && types?.every(isLeaf) === true) return (value) => types.some((each) => each.is(value))
  return NEVER
}

/**
 * A faster `codec.decode` for values that decode to themselves, as nearly all log records do. It falls back to `codec.decode` for missing,
 * invalid or extra members, and for unknown kinds of codec. A custom codec must decode every value that satisfies its `is` unchanged.
 */
export const quickDecoder = <A>(codec: t.Type<A, unknown>): ((value: unknown) => E.Either<t.Errors, A>) => {
  const fits = exactFit(codec)
  return (value) => (fits(value) ? E.right(value as A) : codec.decode(value))
}

const decoders = new WeakMap<t.Any, (value: unknown) => E.Either<t.Errors, unknown>>()

/** `quickDecoder` with a cache, for a codec that is known only at the call site. */
export const decodeQuickly = <A>(codec: t.Type<A, unknown>, value: unknown): E.Either<t.Errors, A> => {
  const decode = decoders.getOrInsertComputed(codec, () => quickDecoder(codec))
  return decode(value) as E.Either<t.Errors, A>
}
