import * as E from 'fp-ts/lib/Either.js'
import type { CommandContext } from './command.ts'
import type { CliArguments } from '../syntax/syntax.ts'
import { textOf } from '../syntax/given.ts'

type Password = Promise<E.Either<string, string>>

const NOBODY_ANSWERED = E.left('No password was given')

/** The value of `--password`, or a password read from a hidden prompt. */
export const knownPassword = async ({ readSecret }: CommandContext, args: CliArguments): Password => {
  const password = textOf(args, 'password') ?? (await readSecret('Enter password: '))
  return password === undefined ? NOBODY_ANSWERED : E.right(password)
}

/** The value of `--password`, or a password entered twice at a hidden prompt. */
export const newPassword = async ({ readSecret }: CommandContext, args: CliArguments): Password => {
  const password = textOf(args, 'password')
  if (password !== undefined) return E.right(password)
  const typed = await readSecret('Enter password: ')
  if (typed === undefined) return NOBODY_ANSWERED
  const confirmed = await readSecret('Confirm password: ')
  if (confirmed === undefined) return NOBODY_ANSWERED
  return typed === confirmed ? E.right(typed) : E.left('The passwords do not match')
}
