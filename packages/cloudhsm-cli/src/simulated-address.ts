import { isIPv4 } from 'node:net'
import { type Environment, isOfThisMachine } from '@hsmlab/adapter-node/local'
import { isDefaultHsmAddress } from '@hsmlab/domain'

/** Where hsmlab resolves the addresses of HSMs. `isNamed`: HSMLAB_LISTENER names it. */
export type Listener = Readonly<{ host: string; port?: number; isNamed: boolean }>

type Server = Readonly<{ hostname: string; listener?: boolean | undefined }>

const ENI_IPV6 = /^fd00:0:0:\d{1,3}::[\da-f]{1,2}$/i

export const hostOf = (url: string): string => new URL(url).hostname.replaceAll(/^\[|\]$/g, '')

/** Without HSMLAB_LISTENER, the listener is on the host of the AWS endpoint, except in docker-compose.yml. */
export const listenerOf = (
  environment: Environment,
  endpoint = environment['AWS_ENDPOINT_URL'],
): Listener | undefined => {
  const named = `tls://${(environment['HSMLAB_LISTENER'] ?? '').replace(/^\w+:\/\//, '')}`
  if (URL.canParse(named) && hostOf(named) !== '') {
    const { port } = new URL(named)
    return { host: hostOf(named), ...(port !== '' && { port: Number(port) }), isNamed: true }
  }
  const host = endpoint !== undefined && URL.canParse(endpoint) ? hostOf(endpoint) : ''
  return host === '' ? undefined : { host: host === 'region' ? 'client-proxy' : host, isNamed: false }
}

/** Whether an HSM in some subnet could have the server's address. */
export const mayBeHsm = ({ hostname, listener: isMarked }: Server, listener?: Listener): boolean => {
  if (isMarked === true || hostname === listener?.host) return false
  const address = hostname.replace(/^::ffff:/i, '')
  const isAddress = isDefaultHsmAddress(address) || (isIPv4(address) && address !== '0.0.0.0')
  return ENI_IPV6.test(address) || (isAddress && !isOfThisMachine(address))
}

/**
 * Whether a server of the settings stands for a simulated HSM. Such an address is never dialled, because a real HSM may have it in the
 * user's network (docs/decisions/0039-each-program-is-admitted-on-its-own.md).
 */
export const isSimulated = (server: Server, listener: Listener | undefined): boolean =>
  mayBeHsm(server, listener) && (listener?.isNamed === true || isDefaultHsmAddress(server.hostname))
