import * as E from 'fp-ts/lib/Either.js'
import { type BusRights, checkNats, describeStartFailure } from '@hsmlab/adapter-nats'
import type { Environment } from '@hsmlab/adapter-node/local'
import type { NatsAccess, Problem } from '@hsmlab/operator-api'
import { type Address, ADDRESS_EXPECTED, type Scheme, splitAddress, withHiddenLogin } from './nats-address.ts'
import { givenNatsFlags, LOCAL_NATS, type NatsOptions } from './nats-options.ts'
import { type LocalNats, readLocalNats } from './read-local-nats.ts'
import { readNatsCredentials } from './read-nats-credentials.ts'

const invalid = (message: string): E.Either<Problem, never> => E.left({ code: 'NatsAddressInvalid', message })

/** An invalid address is not quoted in the error, because it may contain a password. */
const readAddresses = (
  flag: string,
  urls: ReadonlyArray<string>,
  scheme: Scheme,
  environment: Environment,
): E.Either<Problem, ReadonlyArray<Address>> => {
  const addresses = urls.map((url) => splitAddress(withHiddenLogin(url, environment), scheme))
  const place = addresses.indexOf(undefined)
  if (place >= 0) return invalid(`Address ${place + 1} of ${flag} is invalid. ${ADDRESS_EXPECTED[scheme]}`)
  return E.right(addresses.filter((address) => address !== undefined))
}

const withLogin = ({ url, login }: Address): string => {
  if (login === undefined) return url
  const [username = '', ...password] = login.split(':')
  return Object.assign(new URL(url), { username, password: password.join(':') }).href
}

/**
 * Reads `natsOptions` with their files and variables, and checks that the servers grant `rights`. Returns `undefined` if no server is
 * given, and the program for `--nats local`. Left: the error, without any secret.
 */
export const readNatsAccess = async (
  options: NatsOptions,
  environment: Environment,
  rights: ReadonlyArray<BusRights>,
  joinHost?: string,
): Promise<E.Either<Problem, NatsAccess | LocalNats | undefined>> => {
  if (options.nats.includes(LOCAL_NATS)) return readLocalNats(options, environment, joinHost)
  if (options.nats.length === 0) {
    const [flag] = givenNatsFlags({ ...options, natsMonitor: [] })
    return flag === undefined ? E.right(undefined) : invalid(`${flag} needs a server: add --nats URL.`)
  }
  const servers = readAddresses('--nats', options.nats, 'nats', environment)
  if (E.isLeft(servers)) return servers
  const monitors = readAddresses('--nats-monitor', options.natsMonitor, 'http', environment)
  if (E.isLeft(monitors)) return monitors
  const [login, other] = new Set(servers.right.flatMap((server) => server.login || []))
  if (other !== undefined)
    return invalid('The addresses of --nats have different credentials. All servers need the same.')
  const credentials = await readNatsCredentials(options, environment, login)
  if (E.isLeft(credentials)) return credentials
  const access: NatsAccess = {
    servers: servers.right.map(({ url }) => url),
    ...(monitors.right.length === 0 ? {} : { monitors: monitors.right.map(withLogin) }),
    ...(options.natsAssumeSynced === true ? { assumeSynced: true } : {}),
    ...credentials.right,
  }
  const checked = await checkNats(access, rights)
  return E.isLeft(checked)
    ? E.left({ code: checked.left._tag, message: describeStartFailure(checked.left) })
    : E.right(access)
}
