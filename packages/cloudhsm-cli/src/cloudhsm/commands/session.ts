import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { Username } from '@hsmlab/domain'
import type { Role } from '@hsmlab/protocol'
import type { CliOption } from '../../syntax/syntax.ts'
import { textOf } from '../../syntax/given.ts'
import type { CliCommand, CommandContext, CommandResult } from '../command.ts'
import { CLUSTER_ID, PASSWORD, ROLE, USERNAME } from '../options.ts'
import { knownPassword } from '../password.ts'
import type { SignedToken } from '../token-file.ts'
import { ask } from './ask.ts'
import { signedTokens } from './second-factor.ts'
import { userArguments } from './user-arguments.ts'

/** Logs in on all HSMs of the cluster. */
export const login = async (
  context: CommandContext,
  username: Username,
  role: Role,
  password: string,
  signed?: ReadonlyArray<SignedToken>,
): Promise<CommandResult> => {
  const credentials = { username, role, password: toBase64(utf8Bytes(password)) }
  const answer = await ask(context, 'login', { ...credentials, ...(signed && { signed }) })
  if (E.isLeft(answer)) return answer
  context.noteLogin(answer.right)
  return E.right({ username: answer.right.username, role: answer.right.role })
}

const TOKEN: CliOption = {
  name: 'token',
  value: 'TOKEN',
  summary: 'File for the tokens to sign, one for each HSM',
  required: true,
}

export const sessionCommands: ReadonlyArray<CliCommand> = [
  {
    path: ['login'],
    summary: 'Log in to the HSMs of the cluster',
    needsLogin: false,
    options: [CLUSTER_ID, USERNAME, ROLE, PASSWORD],
    run: async (context, args) => {
      const user = userArguments(args)
      if (E.isLeft(user)) return user
      const password = await knownPassword(context, args)
      if (E.isLeft(password)) return password
      return login(context, user.right.username, user.right.role, password.right)
    },
  },
  {
    path: ['login', 'mfa-token-sign'],
    summary: 'Log in with a password and a signed token',
    needsLogin: false,
    options: [CLUSTER_ID, USERNAME, ROLE, PASSWORD, TOKEN],
    run: async (context, args) => {
      const user = userArguments(args)
      if (E.isLeft(user)) return user
      const password = await knownPassword(context, args)
      if (E.isLeft(password)) return password
      const signed = await signedTokens(context, textOf(args, 'token') ?? '')
      if (E.isLeft(signed)) return signed
      return login(context, user.right.username, user.right.role, password.right, signed.right)
    },
  },
  {
    path: ['logout'],
    summary: 'Log out from the HSMs of the cluster',
    needsLogin: true,
    options: [CLUSTER_ID],
    run: async (context) => {
      const answer = await ask(context, 'logout', {})
      if (E.isLeft(answer)) return answer
      context.noteLogin(undefined)
      return E.right('Logout successful')
    },
  },
]
