import type { ServiceCredentials } from '@hsmlab/operator-api'
import { hostText, isLoopback, isWildcard } from '../addresses/join-address.ts'
import type { Roster } from '../link/roster.ts'
import { DEFAULT_PORT } from '../ready-made/facts.ts'

/** `loopbackOf`: the host on whose loopback the endpoint listens, if other hosts cannot reach it. */
export type EndpointAddress = Omit<NonNullable<ServiceCredentials['shell']>, 'hasIam'>

const hostOf = (url: string): string => new URL(url).hostname.replaceAll(/[[\]]/g, '')

const withHost = (url: string, host: string): string => url.replace(/\/\/.*:/, `//${hostText(host)}:`)

/** A server on all addresses reports a loopback URL. This returns the URL with the address that it is bound to. */
export const boundUrl = (url: string, host: string | undefined): string =>
  host !== undefined && isWildcard(host) ? withHost(url, host) : url

/** The address of a server with a `boundUrl` on `host`, for other hosts. */
export const publishedAt = (url: string, host: string): EndpointAddress => {
  if (isWildcard(hostOf(url))) return { endpoint: withHost(url, host) }
  return { endpoint: url, ...(isLoopback(hostOf(url)) && !isLoopback(host) && { loopbackOf: host }) }
}

/** The endpoint of a region that has moved. If the region connects from the loopback, it runs on the operator's host. */
export const movedEndpoint = (
  { joined }: Pick<Roster, 'joined'>,
  operatorHost: string,
): EndpointAddress | undefined => {
  const moved = joined.find(({ title }) => title === 'region')
  if (moved === undefined) return undefined
  const host = isLoopback(moved.address) ? operatorHost : moved.address
  return publishedAt(moved.endpoint ?? `http://0.0.0.0:${DEFAULT_PORT}`, host)
}

/** The warning that `hsmlab env` prints for an endpoint that listens only on a loopback. */
export const loopbackWarning = (loopbackOf: string | undefined): string | undefined =>
  loopbackOf &&
  `The AWS endpoint listens only on the loopback of ${loopbackOf}. For programs on other hosts, start it there with --host ${loopbackOf}.`
