import { isDeepStrictEqual, types } from 'node:util'
import { closest } from '@hsmlab/base'

/** Checks an argument or option, and returns a value that later changes by the caller cannot affect. Throws a `TypeError`. */
export type Reader<A> = (value: unknown, name: string) => A
type Readers = Readonly<Record<string, Reader<unknown>>>
type Values<R extends Readers> = Readonly<{ [Name in keyof R]: ReturnType<R[Name]> }>

/** The names of WebCrypto, `node:crypto` and PKCS#11 for our options. */
const ALIASES: Readonly<Record<string, string>> = {
  additionalData: 'aad',
  associatedData: 'aad',
  keyUsages: 'usages',
  name: 'label',
}
const NAME_LENGTH_MAX = 32
const TOO_MANY = 'There are too many arguments.'

const refuse = (message: string): never => {
  throw new TypeError(message)
}

/** Works across realms, such as those of jest. */
export const isPlainObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  Object.prototype.toString.call(value) === '[object Object]'

/** A copy of the bytes of any view or ArrayBuffer. */
export const copyOf = (value: unknown): Buffer | undefined => {
  if (ArrayBuffer.isView(value)) return Buffer.from(new Uint8Array(value.buffer, value.byteOffset, value.byteLength))
  return types.isAnyArrayBuffer(value) ? copyOf(new Uint8Array(value)) : undefined
}

/** Text is refused, because its encoding is unknown. */
export const bytes: Reader<Buffer> = (value, name) =>
  copyOf(value) ?? refuse(`Pass ${name} as a Buffer, a typed array or an ArrayBuffer. Decode text first.`)

export const textOrBytes: Reader<Buffer> = (value, name) =>
  typeof value === 'string'
    ? Buffer.from(value)
    : (copyOf(value) ?? refuse(`Pass ${name} as a string, a Buffer, a typed array or an ArrayBuffer.`))

export const hexOrBytes: Reader<Buffer> = (value, name) => {
  const digits = typeof value === 'string' ? /^(?:0x)?((?:[\da-f]{2})*)$/i.exec(value)?.[1] : undefined
  if (digits !== undefined) return Buffer.from(digits, 'hex')
  return copyOf(value) ?? refuse(`Pass ${name} as bytes, or in hexadecimal with two digits for each byte, as in '01'.`)
}

export const flag: Reader<boolean> = (value, name) =>
  typeof value === 'boolean' ? value : refuse(`Pass ${name} as true or false.`)

/** The error repeats only a misspelt name, because another value may be a misplaced secret. */
export const oneOf =
  <Name extends string>(table: Readonly<Record<Name, unknown>>): Reader<Name> =>
  (value, name) => {
    if (typeof value === 'string' && Object.hasOwn(table, value)) return value as Name
    const names = Object.keys(table).toSorted()
    const isTypo = typeof value === 'string' && value.length <= NAME_LENGTH_MAX && closest(value, names) !== undefined
    return refuse(`${isTypo ? value : `The ${name}`} is not one of ${names.join(', ')}.`)
  }

export const number: Reader<number> = (value, name) =>
  typeof value === 'number' ? value : refuse(`Pass ${name} as a number.`)

export const listOf =
  <A>(reader: Reader<A>): Reader<ReadonlyArray<A>> =>
  (value, name) =>
    Array.isArray(value)
      ? Array.from(value, (each) => reader(each, `entry of ${name}`))
      : refuse(`Pass ${name} as an array.`)

/** `keys.map(hsm.deleteKey)` also passes an index and the array. */
const withoutIndex = (args: ReadonlyArray<unknown>): ReadonlyArray<unknown> => {
  const [first, index, all] = args
  return typeof index === 'number' && Array.isArray(all) && all[index] === first ? [first] : args
}

/** A record may supply the arguments and the options, as in `generateKey(spec.type, spec)`. Its members may therefore repeat arguments. */
const checkOptionNames = (
  parameters: Readers,
  options: Readers,
  args: ReadonlyArray<unknown>,
  given: Readonly<Record<string, unknown>>,
): void => {
  const [parameterNames, optionNames] = [Object.keys(parameters), Object.keys(options)]
  for (const name in given) {
    if (optionNames.includes(name)) continue
    const value = given[name]
    if (parameterNames.includes(name)) {
      if (value === undefined || isDeepStrictEqual(value, args[parameterNames.indexOf(name)])) continue
      refuse(`The option ${name} differs from the argument ${name}.`)
    }
    const meant = Object.hasOwn(ALIASES, name) ? ALIASES[name] : closest(name, optionNames)
    if (meant !== undefined && meant in options) refuse(`There is no option ${name}. Did you mean ${meant}?`)
    if (!args.slice(0, parameterNames.length).includes(value))
      refuse(optionNames.length === 0 ? TOO_MANY : `There is no option ${name}.`)
  }
}

const readOptions = (parameters: Readers, options: Readers, args: ReadonlyArray<unknown>): Record<string, unknown> => {
  const [given, ...others] = args.slice(Object.keys(parameters).length)
  if (others.some((each) => each !== undefined)) refuse(TOO_MANY)
  if (given === undefined) return {}
  if (!isPlainObject(given))
    return refuse(Object.keys(options).length === 0 ? TOO_MANY : 'The last argument is not an object of options.')
  checkOptionNames(parameters, options, args, given)
  const values: Record<string, unknown> = {}
  for (const [name, read] of Object.entries(options))
    if (given[name] !== undefined) values[name] = read(given[name], name)
  return values
}

/** Builds a method that reads all its arguments at once, in the order of `parameters`. An object of `options` may follow them. */
export const method = <Parameters extends Readers, Options extends Readers, A>(
  title: string,
  parameters: Parameters,
  options: Options,
  run: (values: Values<Parameters> & Partial<Values<Options>>) => Promise<A>,
): ((...args: ReadonlyArray<unknown>) => Promise<A>) => {
  const [readers, optionNames] = [Object.entries(parameters), Object.keys(options)]
  const usage = [...Object.keys(parameters), ...(optionNames.length > 0 ? [`{ ${optionNames.join(', ')} }`] : [])]
  return async (...given) => {
    const [args, values] = [withoutIndex(given), {} as Record<string, unknown>]
    try {
      readers.forEach(([name, read], index) => (values[name] = read(args[index], name)))
      Object.assign(values, readOptions(parameters, options, args))
    } catch (error) {
      throw error instanceof TypeError ? new TypeError(`${error.message} Usage: ${title}(${usage.join(', ')})`) : error
    }
    return await run(values as Values<Parameters> & Partial<Values<Options>>)
  }
}
