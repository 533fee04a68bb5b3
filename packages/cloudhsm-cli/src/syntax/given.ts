import * as E from 'fp-ts/lib/Either.js'
import type * as t from 'io-ts'
import type { CliArguments } from './syntax.ts'

/** The text of an option. `undefined`: the option or its value is missing. */
export const textOf = (args: CliArguments, name: string): string | undefined => {
  const value = args[name]
  return typeof value === 'string' ? value : undefined
}

/** All values of a repeatable option. */
export const textsOf = (args: CliArguments, name: string): ReadonlyArray<string> => {
  const value = args[name]
  if (value === undefined || value === true) return []
  return typeof value === 'string' ? [value] : value
}

/** Reads the option's value with `codec`. Left: a message with the name of the option, but not its value. */
export const decodedOf = <A>(
  args: CliArguments,
  name: string,
  codec: t.Type<A, unknown>,
  rule: string,
): E.Either<string, A> => {
  const decoded = codec.decode(textOf(args, name))
  return E.isRight(decoded) ? decoded : E.left(`Invalid value for --${name}: expected ${rule}`)
}

/** Reads a whole number from `least` to `most`. `undefined`: the option is missing. */
export const countOf = (
  args: CliArguments,
  name: string,
  least: number,
  most: number,
): E.Either<string, number | undefined> => {
  const text = textOf(args, name)
  if (text === undefined) return E.right(undefined)
  const value = /^\d{1,16}$/.test(text) ? Number(text) : Number.NaN
  if (value >= least && value <= most) return E.right(value)
  return E.left(`Invalid value for --${name}: expected a whole number from ${least} to ${most}`)
}
