import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { closest, DURATION_PATTERN, isObject, readDuration } from '@hsmlab/base'
import { yamlBoolean, yamlNumber } from '@hsmlab/user-files/yaml'

/** A fragment of a JSON schema (draft-07). */
export type JsonSchema = Readonly<Record<string, unknown>>

/**
 * A codec with its JSON schema for editors. Both come from one definition, so that the editor accepts what the reader
 * accepts.
 */
export type Field<A> = t.Type<A, unknown> & Readonly<{ schema: JsonSchema }>

export const field = <A>(codec: t.Type<A, unknown>, schema: JsonSchema): Field<A> => Object.assign(codec, { schema })

/** Describes a key for editors and the manual. The description of its value becomes the schema's title. */
export const described = <A>(description: string, { name, is, validate, encode, schema }: Field<A>): Field<A> =>
  field(new t.Type(name, is, validate, encode), {
    ...schema,
    ...('description' in schema && { title: schema['description'] }),
    description,
  })

/** Returns a validation error. The message must not quote the value, except for a misspelled keyword. */
const refused = (value: unknown, context: t.Context, message: string): t.Validation<never> =>
  t.failure(value, context, message)

const didYouMean = (word: string, words: ReadonlyArray<string>): string => {
  const near = closest(word, words)
  return near === undefined ? `; there are: ${words.join(', ')}` : `; did you mean ${near}?`
}

/** A codec whose error says that the value must be `name`. `read` returns `undefined` for a wrong value. */
export const written = <A>(name: string, schema: JsonSchema, read: (value: unknown) => A | undefined): Field<A> =>
  field(
    new t.Type<A, unknown>(
      name,
      (value): value is A => value !== undefined,
      (value, context) => {
        const found = read(value)
        return found === undefined ? refused(value, context, `must be ${name}`) : t.success(found)
      },
      (value) => value,
    ),
    { ...schema, description: name },
  )

/** The schema of a string that matches the pattern. */
export const form = (pattern: RegExp): JsonSchema => ({ type: 'string', pattern: pattern.source })

const DURATION_MILLIS_MAX = 3_600_000

/** A duration such as `1500ms`, `1.5s` or `1m30s`, decoded to whole milliseconds. The maximum is one hour. */
export const duration = written(
  'a time of at most an hour, such as 500ms, 5s or 2m',
  form(DURATION_PATTERN),
  (value) => {
    const millis = typeof value === 'string' ? readDuration(value) : undefined
    return millis !== undefined && millis <= DURATION_MILLIS_MAX ? Math.round(millis) : undefined
  },
)

const RATE_MAX = 10_000
const RATE = /^(?:closed|(\d{1,5}(?:\.\d{1,3})?)\/s)$/

/** Calls per second. `closed`: each call starts when the previous one was answered. */
export const rate = written(`closed, or a number of calls such as 50/s, at most ${RATE_MAX}/s`, form(RATE), (value) => {
  if (value === 'closed') return 'closed' as const
  const perSecond = Number((typeof value === 'string' ? RATE.exec(value) : null)?.[1])
  return perSecond > 0 && perSecond <= RATE_MAX ? perSecond : undefined
})

const SHARE = /^(\d{1,3}(?:\.\d{1,4})?)%$/

/** A percentage, decoded to a fraction: `99.5%` is 0.995. */
export const share = written('a share from 0% to 100%, such as 99.5%', form(SHARE), (value) => {
  const percent = Number((typeof value === 'string' ? SHARE.exec(value) : null)?.[1])
  return percent >= 0 && percent <= 100 ? percent / 100 : undefined
})

export const count = (least: number, most: number) =>
  written(`a whole number from ${least} to ${most}`, { type: 'integer', minimum: least, maximum: most }, (value) => {
    const number = yamlNumber(value) ?? Number.NaN
    return Number.isSafeInteger(number) && number >= least && number <= most ? number : undefined
  })

export const flag = written('true or false', { type: 'boolean' }, yamlBoolean)

export const text = written('text', form(/\S/), (value) =>
  typeof value === 'string' && value.trim() !== '' ? value : undefined,
)

const NAME = /^[A-Za-z][A-Za-z0-9_-]{0,39}$/

/** The name of a client, key or step in the scenario. */
export const name = written('a name: letters, digits, - and _, at most 40', form(NAME), (value) =>
  typeof value === 'string' && NAME.test(value) ? value : undefined,
)

const USERNAME = /^[a-z0-9_]{1,31}$/

/** The name of an HSM user ("Manage HSM users", CloudHSM CLI). */
export const username = written('a user name: lower-case letters, digits and _, at most 31', form(USERNAME), (value) =>
  typeof value === 'string' && USERNAME.test(value) ? value : undefined,
)

/** One of the given keywords. `what` is their name in error messages, such as `fault`. */
export const word = <const Word extends string>(what: string, words: ReadonlyArray<Word>): Field<Word> =>
  field(
    new t.Type<Word, unknown>(
      words.join(', '),
      (value): value is Word => words.includes(value as Word),
      (value, context) => {
        if (words.includes(value as Word)) return t.success(value as Word)
        if (typeof value !== 'string') return refused(value, context, `must be one of: ${words.join(', ')}`)
        return refused(value, context, `unknown ${what} '${value}'${didYouMean(value, words)}`)
      },
      (value) => value,
    ),
    { enum: words, description: what },
  )

/** Like `word`, with a description of each keyword. */
export const describedWord = <Word extends string>(
  what: string,
  descriptions: Readonly<Record<Word, string>>,
): Field<Word> =>
  field(word(what, Object.keys(descriptions) as Word[]), {
    anyOf: Object.entries(descriptions).map(([key, description]) => ({ const: key, description })),
    description: what,
  })

export const at = (context: t.Context, key: string, actual: unknown): t.Context =>
  t.appendContext(context, key, t.unknown, actual)

type Fields = Readonly<Record<string, t.Decoder<unknown, unknown> & Readonly<{ schema: JsonSchema }>>>
type Of<F extends Fields> = { readonly [K in keyof F]: F[K] extends t.Decoder<unknown, infer A> ? A : never }

export const schemasOf = (fields: Fields): JsonSchema =>
  Object.fromEntries(Object.entries(fields).map(([key, { schema }]) => [key, schema]))

/** Prefixes a `must be …` message with the key, if the error is about that key's own value. */
const withKey = (key: string, depth: number, error: t.ValidationError): t.ValidationError =>
  error.context.length === depth && error.message?.startsWith('must be') === true
    ? { ...error, message: `${key} ${error.message}` }
    : error

/** An object with the given keys and no others. */
export const object = <Required extends Fields, Optional extends Fields>(
  what: string,
  required: Required,
  optional: Optional,
): Field<Of<Required> & Partial<Of<Optional>>> => {
  type A = Of<Required> & Partial<Of<Optional>>
  const fields: Fields = { ...required, ...optional }
  const codec = new t.Type<A, unknown>(
    what,
    (value): value is A => isObject(value),
    (value, context) => {
      if (!isObject(value)) return refused(value, context, `must be ${what}: ${Object.keys(fields).join(', ')}`)
      const errors: t.ValidationError[] = []
      const found: Record<string, unknown> = {}
      for (const key of Object.keys(value)) {
        if (Object.hasOwn(fields, key)) continue
        const message = `unknown key '${key}' in ${what}${didYouMean(key, Object.keys(fields))}`
        errors.push({ value: value[key], context: at(context, key, value[key]), message })
      }
      for (const [key, codec] of Object.entries(fields)) {
        const own = value[key]
        if (own === undefined || own === null) {
          if (Object.hasOwn(required, key)) errors.push({ value, context, message: `${what} needs ${key}` })
          continue
        }
        const decoded = codec.validate(own, at(context, key, own))
        if (E.isRight(decoded)) found[key] = decoded.right
        else errors.push(...decoded.left.map((error) => withKey(key, context.length + 1, error)))
      }
      return errors.length > 0 ? E.left(errors) : t.success(found as A)
    },
    (value) => value,
  )
  return field(codec, {
    type: 'object',
    properties: schemasOf(fields),
    required: Object.keys(required),
    additionalProperties: false,
  })
}

/** A list of at most `most` items. */
export const listOf = <A>(what: string, item: Field<A>, most: number): Field<ReadonlyArray<A>> => {
  const codec = new t.Type<ReadonlyArray<A>, unknown>(
    what,
    (value): value is ReadonlyArray<A> => Array.isArray(value),
    (value, context) => {
      if (!Array.isArray(value)) return refused(value, context, `must be a list of ${what}`)
      if (value.length > most) return refused(value, context, `must be a list of at most ${most} ${what}`)
      const errors: t.ValidationError[] = []
      const found = value.flatMap((each: unknown, i) => {
        const decoded = item.validate(each, at(context, String(i), each))
        if (E.isRight(decoded)) return [decoded.right]
        errors.push(...decoded.left)
        return []
      })
      return errors.length > 0 ? E.left(errors) : t.success(found)
    },
    (value) => value,
  )
  return field(codec, { type: 'array', items: item.schema, maxItems: most })
}
