import * as E from 'fp-ts/lib/Either.js'
import type { Environment } from '@hsmlab/adapter-node/local'
import { ClusterIdCodec, UsernameCodec } from '@hsmlab/domain'
import { Role } from '@hsmlab/protocol'
import { textOf } from '../syntax/given.ts'
import type { CliArguments } from '../syntax/syntax.ts'
import type { CliCommand, CommandResult } from './command.ts'
import { login } from './commands/session.ts'
import type { CliSession } from './session.ts'

/** Prefix of the environment variables for the destination cluster of a replication. */
type Prefix = '' | 'DESTINATION_'

const credentialsMissing = (prefix: Prefix): string =>
  `This command needs a login${prefix === '' ? '' : ' on the destination cluster'}: ` +
  `set ${prefix}CLOUDHSM_ROLE to admin or crypto-user, and ${prefix}CLOUDHSM_PIN to <user>:<password>`

/** Logs in with the environment variables ("Single command mode"; "Replicate a key with CloudHSM CLI"). */
const logInFromEnvironment = async (
  session: CliSession,
  cluster: string | undefined,
  environment: Environment,
  prefix: Prefix,
): Promise<CommandResult> => {
  const role = Role.decode(environment[`${prefix}CLOUDHSM_ROLE`])
  const pin = environment[`${prefix}CLOUDHSM_PIN`] ?? ''
  const separator = pin.indexOf(':')
  const username = UsernameCodec.decode(pin.slice(0, Math.max(separator, 0)))
  if (E.isLeft(role) || E.isLeft(username)) return E.left(credentialsMissing(prefix))
  const clusterId = ClusterIdCodec.decode(cluster)
  const context = session.context(E.isRight(clusterId) ? clusterId.right : undefined)
  return login(context, username.right, role.right, pin.slice(separator + 1))
}

/** Runs one command. Closing the connection logs out. */
export const runSingleCommand = async (
  session: CliSession,
  command: CliCommand,
  args: CliArguments,
  environment: Environment,
): Promise<CommandResult> => {
  if (command.needsLogin) {
    const cluster = textOf(args, 'cluster-id') ?? textOf(args, 'source-cluster-id')
    const loggedIn = await logInFromEnvironment(session, cluster, environment, '')
    if (E.isLeft(loggedIn)) return loggedIn
  }
  const destination = textOf(args, 'destination-cluster-id')
  if (destination !== undefined) {
    const loggedIn = await logInFromEnvironment(session, destination, environment, 'DESTINATION_')
    if (E.isLeft(loggedIn)) return loggedIn
  }
  return session.run(command, args)
}
