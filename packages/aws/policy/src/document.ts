import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { closest, isObject } from '@hsmlab/base'

/** Codecs for JSON files that users write. An error has its path in the document and the expected value. */

const withTypeName = <A>(name: string, codec: t.Type<A, unknown>): t.Type<A> =>
  new t.Type<A>(
    name,
    codec.is,
    (value, context) => {
      const read = codec.decode(value)
      return E.isRight(read) ? read : t.failure(value, context)
    },
    t.identity,
  )

export const text = (name: string, pattern = /^[^]+$/): t.Type<string> =>
  withTypeName(
    name,
    t.refinement(t.string, (value) => pattern.test(value)),
  )

export const optional = <A>(codec: t.Type<A>): t.Type<A | undefined> =>
  new t.Type<A | undefined>(
    codec.name,
    (value): value is A | undefined => value === undefined || codec.is(value),
    (value, context) => (value === undefined ? t.success(undefined) : codec.validate(value, context)),
    t.identity,
  )

/** One value or a list of them. Decodes to a list in both cases. */
export const oneOrMore = <A>(codec: t.Type<A>): t.Type<ReadonlyArray<A>> => {
  const list = t.readonlyArray(codec)
  return new t.Type<ReadonlyArray<A>>(
    `${codec.name}, or a list of them`,
    list.is,
    (value, context) => {
      if (Array.isArray(value)) return list.validate(value, context)
      const one = codec.validate(value, context)
      return E.isRight(one) ? t.success([one.right]) : one
    },
    t.identity,
  )
}

/** An object with exactly these members. Ignoring a misspelled member would silently disable a rule. */
export const members = <Props extends t.Props>(props: Props): t.Type<t.TypeOf<t.TypeC<Props>>> => {
  const codec = t.type(props)
  const names = Object.keys(props)
  return new t.Type<t.TypeOf<typeof codec>>(
    `an object with ${names.join(', ')}`,
    codec.is,
    (value, context) => {
      if (!isObject(value)) return t.failure(value, context)
      const stranger = Object.keys(value).find((name) => !names.includes(name))
      if (stranger === undefined) return codec.validate(value, context)
      const near = closest(stranger, names)
      const hint = near === undefined ? `members are ${names.join(', ')}` : `did you mean ${near}?`
      return t.failure(value, t.appendContext(context, stranger, codec), `there is no such member; ${hint}`)
    },
    t.identity,
  )
}

/** A record that validates both its keys and its values. The record of io-ts silently drops invalid keys. */
export const table = <A>(key: t.Type<string>, value: t.Type<A>, name: string): t.Type<Readonly<Record<string, A>>> =>
  new t.Type<Readonly<Record<string, A>>>(
    name,
    (given): given is Readonly<Record<string, A>> => isObject(given) && Object.values(given).every(value.is),
    (given, context) => {
      if (!isObject(given)) return t.failure(given, context)
      const read: Record<string, A> = {}
      for (const [own, member] of Object.entries(given)) {
        const named = key.validate(own, t.appendContext(context, own, key, own))
        if (E.isLeft(named)) return named
        const decoded = value.validate(member, t.appendContext(context, own, value, member))
        if (E.isLeft(decoded)) return decoded
        read[own] = decoded.right
      }
      return t.success(read)
    },
    t.identity,
  )

/** The first error and its path. The message never contains a value, which may be a secret. */
export const problemOf = (errors: t.Errors): Readonly<{ path: ReadonlyArray<string>; message: string }> => {
  const [error] = errors
  const path = (error?.context ?? []).map(({ key }) => key).filter((key) => key !== '')
  const why = error?.message ?? `must be ${error?.context.at(-1)?.type.name}`
  return { path, message: path.length === 0 ? why : `${path.join('.')}: ${why}` }
}
