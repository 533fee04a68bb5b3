import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { type Environment, isOfThisMachine, readNamedFileIfAny } from '@hsmlab/adapter-node/local'
import { eniAddress, isHsmAddress } from '@hsmlab/domain'

/** Where hsmlab resolves the addresses of HSMs. `isNamed`: HSMLAB_LISTENER names it. */
export type Listener = Readonly<{ host: string; port?: number; isNamed: boolean }>

type Server = Readonly<{ hostname: string; listener?: boolean | undefined }>

/** A client's knowledge of HSM addresses. `subnets` has the CIDR blocks that an instance has reported. */
export type AddressRules = Readonly<{ listener: Listener | undefined; subnets: ReadonlyArray<string> }>

const ANSWER_MILLIS_MAX = 3000
const ANSWER_SIZE_MAX = 64 * 1024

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
  const address = eniAddress(hostname)
  return address !== undefined && !address.startsWith('0.') && !isOfThisMachine(address) && !isOfThisMachine(hostname)
}

/**
 * Whether a server of the settings stands for a simulated HSM. Such an address is never dialled, because a real HSM may have it in the
 * user's network (internals/decisions/0039-each-program-is-admitted-on-its-own.md).
 */
export const isSimulated = (server: Server, { listener, subnets }: AddressRules): boolean =>
  mayBeHsm(server, listener) && (listener?.isNamed === true || isHsmAddress(server.hostname, subnets))

/** The endpoint may be down, or another emulator. The text then has no CIDR blocks. */
const subnetsAt = async (endpoint: string): Promise<string> => {
  if (!endpoint.startsWith('http://') || !URL.canParse(endpoint)) return ''
  const { get } = await import('node:http')
  return new Promise((resolve) => {
    let text = ''
    const options = { agent: false, signal: AbortSignal.timeout(ANSWER_MILLIS_MAX) }
    get(new URL('/_hsmlab/hsm-subnets', endpoint), options, (response) => {
      response.on('data', (chunk: Buffer) => (text = (text + chunk.toString()).slice(0, ANSWER_SIZE_MAX)))
      response.on('close', () => resolve(text))
    }).on('error', () => resolve(text))
  })
}

/** Asks the data folder and then the AWS endpoint for their subnets, as long as a server may be either an HSM or a listener. */
export const addressRules = async (
  servers: ReadonlyArray<Server>,
  listener: Listener | undefined,
  dataDirectory: string,
  endpoint = '',
): Promise<AddressRules> => {
  const subnets: string[] = []
  const rules = { listener, subnets }
  const isOpen = (server: Server): boolean => mayBeHsm(server, listener) && !isSimulated(server, rules)
  if (!servers.some(isOpen)) return rules
  const saved = await readNamedFileIfAny(join(dataDirectory, 'clusters', 'hsm-subnets'))
  if (E.isRight(saved)) subnets.push(...(saved.right ?? '').split('\n'))
  if (servers.some(isOpen)) subnets.push(...(await subnetsAt(endpoint)).split('\n'))
  return rules
}
