import * as E from 'fp-ts/lib/Either.js'
import { type ClusterId, ClusterIdCodec } from '@hsmlab/domain'
import type { ClientMethods, LocalClient } from '@hsmlab/operator-api'
import { ruleNote } from '@hsmlab/ports'
import type { CliCommand, CliLogin, CommandContext, CommandResult } from './command.ts'
import type { CliArguments } from '../syntax/syntax.ts'
import { decodedOf, textOf, textsOf } from '../syntax/given.ts'

/** The state that the commands of one process share. */
export interface CliSession {
  readonly client: LocalClient<ClientMethods>
  /** Runs one command. Resolves also when the command fails. */
  readonly run: (command: CliCommand, args: CliArguments) => Promise<CommandResult>
  readonly context: (clusterId: ClusterId | undefined) => CommandContext
  readonly logins: ReadonlyMap<ClusterId | undefined, CliLogin>
  /** Call this after a lost connection, which ends the logins. */
  readonly forgetLogins: () => void
  /** Returns the cluster's hint for a failed command, if any. Each hint is returned only once. */
  readonly takeHint: (result: CommandResult) => string | undefined
}

/** The text that a user reports of CloudHSM CLI 5.17. */
const TOKEN_REFUSED = 'Token key attribute cannot be supplied via optional attributes'

const setsToken = (args: CliArguments): boolean =>
  ['attributes', 'public-attributes', 'private-attributes']
    .flatMap((option) => textsOf(args, option))
    .some((text) => text.startsWith('token='))

export const cliSession = (
  connection: LocalClient<ClientMethods>,
  defaultClusterId: ClusterId | undefined,
  io: Pick<CommandContext, 'readSecret' | 'readText' | 'isSingle'>,
): CliSession => {
  let hint: string | undefined
  const client: LocalClient<ClientMethods> = {
    ...connection,
    call: async (method, params, receive) => {
      const answer = await connection.call(method, params, receive)
      hint = E.isLeft(answer) ? answer.left.cure : undefined
      return answer
    },
  }
  const checkStrictMode = async (args: CliArguments): Promise<E.Either<string, void>> => {
    if (!setsToken(args)) return E.right(undefined)
    const instance = await client.call('clusters', { setsToken: true })
    if (E.isLeft(instance)) return E.left(instance.left.message)
    if (instance.right.strict !== true) return E.right(undefined)
    hint = `Leave the attribute out. A new key is a token key, unless the command has --session. ${ruleNote('token-attribute')}`
    return E.left(TOKEN_REFUSED)
  }
  const logins = new Map<ClusterId | undefined, CliLogin>()
  const context = (clusterId: ClusterId | undefined): CommandContext => ({
    client,
    clusterId,
    on: context,
    login: () => logins.get(clusterId),
    noteLogin: (login) => {
      if (login === undefined) logins.delete(clusterId)
      else logins.set(clusterId, login)
    },
    ...io,
  })
  return {
    client,
    context,
    logins,
    forgetLogins: () => logins.clear(),
    takeHint: (result) => {
      const taken = hint
      hint = undefined
      return E.isLeft(result) ? taken : undefined
    },
    run: async (command, args) => {
      if (connection.hasEnded?.() === true) logins.clear()
      const checked = await checkStrictMode(args)
      if (E.isLeft(checked)) return checked
      if (textOf(args, 'cluster-id') === undefined) return command.run(context(defaultClusterId), args)
      const clusterId = decodedOf(args, 'cluster-id', ClusterIdCodec, 'cluster- and 11 to 16 letters and digits')
      return E.isLeft(clusterId) ? clusterId : command.run(context(clusterId.right), args)
    },
  }
}
