import { isIP } from 'node:net'
import * as E from 'fp-ts/lib/Either.js'
import type { AwsEndpoint } from '@hsmlab/adapter-node/aws'
import { isOfThisMachine, withControl } from '@hsmlab/adapter-node/local'
import { ipV6Of } from '@hsmlab/domain/cluster'
import { readListenAddress } from '@hsmlab/instance/facts'
import type { InstanceFile } from '@hsmlab/protocol/local'
import { hostOf, isSimulated, type Listener } from '../simulated-address.ts'
import type { ConfigurationChange } from './change.ts'
import { hsmsAt, type PlacedHsm, resolveCluster } from './resolve-cluster.ts'

/** The information that a configure tool has about the hsmlab instance. */
export type InstanceContext = Readonly<{
  endpoint: AwsEndpoint | undefined
  listener: Listener | undefined
  /** The data folder's instance, if it is running and no other instance was specified. */
  local: Readonly<{ dataDirectory: string; instance: InstanceFile }> | undefined
  /** The settings are outside a data folder, so the client connects to the configured addresses. */
  isOutside: boolean
  /** Whether this client, inside a data folder, selects its cluster by address. The other clients use only the cluster id there. */
  followsAddresses: boolean
}>

/** A change with reachable addresses, and a note about them for the user. */
export type ReachableChange = Readonly<{ change: ConfigurationChange; note?: string }>

const SIMULATED = 'Nothing listens at the addresses of simulated HSMs'

/** Prefers the control socket, which lists the HSMs of all accounts and needs no credentials. */
const knownHsms = async ({ endpoint, local }: InstanceContext): Promise<ReadonlyArray<PlacedHsm>> => {
  const status = local && (await withControl(local.dataDirectory, (control) => control.call('status', {})))
  if (status === undefined || E.isLeft(status)) return endpoint === undefined ? [] : hsmsAt(endpoint)
  return status.right.clusters.flatMap(({ clusterId, hsms }) =>
    hsms.map(({ eniIp }) => ({ address: eniIp, clusterId })),
  )
}

/**
 * Replaces HSM addresses with hsmlab's listener, and keeps them for the admission of programs. Without a listener, the client falls back to
 * the socket in the data folder.
 */
const throughInstance = (
  given: ConfigurationChange,
  url: string,
  { local, listener: remote }: InstanceContext,
): ReachableChange => {
  const change = { ...given, isListener: true, hsmAddresses: given.addresses ?? [] }
  if (local === undefined) {
    const { host = hostOf(url), port } = remote ?? {}
    const role = host === hostOf(url) ? 'the host of the AWS endpoint' : "hsmlab's listener"
    const note = `${SIMULATED}, so the file names ${host}, ${role}. hsmlab must run there with --listen.`
    return { change: { ...change, addresses: [host], ...(port !== undefined && { port }) }, note }
  }
  const listener = readListenAddress(local.instance.network ?? '')
  if (listener === undefined) {
    const note = `${SIMULATED}, so the file names no server. Programs reach the cluster with HSMLAB_DATA=${local.dataDirectory}. For other users and hosts, start hsmlab with --listen ADDRESS, and run this command again.`
    return { change: { ...change, addresses: [] }, note }
  }
  const host = ['0.0.0.0', '::'].includes(listener.host) ? hostOf(url) : listener.host
  const note = `${SIMULATED}, so the file names ${host}, where hsmlab listens (--listen).`
  return { change: { ...change, addresses: [host], port: listener.port }, note }
}

const byClusterId = async (
  change: ConfigurationChange & Required<Pick<ConfigurationChange, 'clusterId'>>,
  surroundings: InstanceContext,
): Promise<E.Either<string, ReachableChange>> => {
  const { endpoint, isOutside } = surroundings
  if (endpoint === undefined) {
    return E.left(
      'There is no AWS endpoint to ask. Start hsmlab (hsmlab up), or name an endpoint with --endpoint http://…',
    )
  }
  const resolved = await resolveCluster(endpoint, change.clusterId)
  if (E.isLeft(resolved)) return resolved
  const whole = { ...change, ...resolved.right }
  return E.right(isOutside ? throughInstance(whole, endpoint.url, surroundings) : { change: whole })
}

/** The warning for addresses that belong to no known HSM. */
const warningOf = (
  addresses: ReadonlyArray<string>,
  hsms: ReadonlyArray<PlacedHsm>,
  surroundings: InstanceContext,
): string | undefined => {
  const { endpoint, isOutside } = surroundings
  if (!isOutside) {
    const known = hsms.map(({ address }) => address).join(', ')
    return known === ''
      ? undefined
      : `No HSM has the address ${addresses.join(' or ')}. Settings in a data folder name HSMs: ${known}`
  }
  const simulated = addresses.find((hostname) => isSimulated({ hostname }, surroundings.listener))
  if (simulated !== undefined) {
    if (surroundings.listener?.isNamed === true) return undefined
    return `${SIMULATED}, so programs never dial ${simulated}. They need HSMLAB_DATA, HSMLAB_LISTENER or AWS_ENDPOINT_URL. Or name the address of hsmlab's --listen instead, or add --endpoint with hsmlab's AWS endpoint. If hsmlab does listen at ${simulated}, add --listener.`
  }
  const suspect = addresses.find(
    (one) => isIP(one) !== 0 && !isOfThisMachine(one) && (endpoint === undefined || one !== hostOf(endpoint.url)),
  )
  return (
    suspect &&
    `${SIMULATED}. If ${suspect} is an EniIp, name the address of hsmlab's --listen instead, or add --endpoint with hsmlab's AWS endpoint.`
  )
}

/**
 * Fills in reachable addresses for the cluster that a change selects by id or by HSM address. Queries hsmlab, and never connects to the
 * given addresses. Left: why the cluster was not found.
 */
export const reach = async (
  change: ConfigurationChange,
  surroundings: InstanceContext,
): Promise<E.Either<string, ReachableChange>> => {
  const { addresses, clusterId: named } = change
  const { endpoint, isOutside } = surroundings
  if (addresses === undefined)
    return named === undefined ? E.right({ change }) : byClusterId({ ...change, clusterId: named }, surroundings)
  if (change.isListener === true) return E.right({ change })
  const hsms = await knownHsms(surroundings)
  // The clients know each HSM by its IPv4 address.
  const ipV4 = addresses.map(
    (args) => hsms.find(({ address }) => ipV6Of(address) === args.toLowerCase())?.address ?? args,
  )
  if (ipV4.some((address, i) => address !== addresses[i])) return reach({ ...change, addresses: ipV4 }, surroundings)
  // Clusters in different VPCs may have the same addresses.
  const ids = [...new Set(hsms.flatMap(({ address, clusterId }) => (addresses.includes(address) ? [clusterId] : [])))]
  const [found] = ids
  if (found === undefined || endpoint === undefined) {
    // A setup script may name an HSM that is gone. Its programs then see what a stale address causes.
    const isGone = hsms.length > 0 && addresses.every((hostname) => isSimulated({ hostname }, surroundings.listener))
    if (isGone && isOutside && endpoint !== undefined) {
      const reached = throughInstance(change, endpoint.url, surroundings)
      return E.right({ ...reached, note: `No HSM has the address ${addresses.join(' or ')}. ${reached.note ?? ''}` })
    }
    const note = warningOf(addresses, hsms, surroundings)
    const isListener = endpoint !== undefined && addresses.every((one) => one === hostOf(endpoint.url))
    return E.right({ change: { ...change, isListener }, ...(note !== undefined && { note }) })
  }
  if (named !== undefined && !ids.includes(named))
    return E.left(`${addresses.join(', ')} is an HSM of ${found}, not of ${named}`)
  if (!isOutside && surroundings.followsAddresses) return E.right({ change })
  if (named === undefined && ids.length > 1)
    return E.left(`The addresses are in several clusters. Add --cluster-id with one of ${ids.join(', ')}`)
  const whole = { ...change, clusterId: named ?? found }
  return E.right(isOutside ? throughInstance(whole, endpoint.url, surroundings) : { change: whole })
}
