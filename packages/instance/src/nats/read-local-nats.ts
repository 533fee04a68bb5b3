import * as E from 'fp-ts/lib/Either.js'
import { NATS_SERVER_HINT, natsServerBinary } from '@hsmlab/adapter-nats/server'
import type { Environment } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'
import { givenNatsFlags, LOCAL_NATS, type NatsOptions } from './nats-options.ts'

/** The program that `--nats local` runs. */
export type LocalNats = Readonly<{ binary: string; environment: Environment }>

const conflictOf = (options: NatsOptions, joinHost: string): string | undefined => {
  if (options.nats.some((each) => each !== LOCAL_NATS))
    return '--nats local starts a server of its own. Give either local or the addresses of your servers, but not both.'
  const flags = givenNatsFlags({ ...options, nats: [] })
  if (flags.length > 0)
    return `--nats local configures its own server and credentials. Leave out ${flags.join(', ')}, or name your server with --nats URL.`
  return /^(127(\.\d+){3}|::1|localhost)$/.test(joinHost)
    ? undefined
    : 'The server of --nats local listens on loopback, so other hosts cannot reach it. Leave out --join-at, or name a server that all hosts reach with --nats URL.'
}

/**
 * Checks the options beside `--nats local`, and finds the program. The credentials in `variables` are for other servers, and are ignored.
 * `joinHost`: the address of `--join-at`.
 */
export const readLocalNats = (
  options: NatsOptions,
  variables: Environment,
  joinHost = 'localhost',
): E.Either<Problem, LocalNats> => {
  const conflict = conflictOf(options, joinHost)
  if (conflict !== undefined) return E.left({ code: 'InvalidArgument', message: conflict })
  // The options of a test kit have only some of the variables, and no PATH.
  const environment = { ...process.env, ...variables }
  const binary = natsServerBinary(environment)
  return E.isLeft(binary)
    ? E.left({ code: 'NoNatsServer', message: `${binary.left} ${NATS_SERVER_HINT}` })
    : E.right({ binary: binary.right, environment })
}
