import { isIP } from 'node:net'
import * as E from 'fp-ts/lib/Either.js'
import type { AwsEndpoint } from '@hsmlab/adapter-node/aws'
import { isOfThisMachine, readListenAddress, readPemFile, withControl } from '@hsmlab/adapter-node/local'
import { chooseCluster, clustersAt, eniAddress, hasAddress } from '@hsmlab/domain'
import type { InstanceFile } from '@hsmlab/operator-api'
import { pemBlocks } from '@hsmlab/user-files'
import { type AddressRules, hostOf, isSimulated } from '../simulated-address.ts'
import type { ConfigurationChange } from './change.ts'
import { hsmsAt, type PlacedHsm, resolveCluster } from './resolve-cluster.ts'

/** The information that a configure tool has about the hsmlab instance. */
export type InstanceContext = AddressRules &
  Readonly<{
    endpoint: AwsEndpoint | undefined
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
  const simulated = addresses.find((hostname) => isSimulated({ hostname }, surroundings))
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

/** The clusters of the CA in a file. `undefined` if the file cannot be read, or the instance is not on this machine. */
const clustersOfCa = async ({ local }: InstanceContext, ids: ReadonlyArray<PlacedHsm['clusterId']>, path: string) => {
  const file = await readPemFile(path, 'certificate')
  if (local === undefined || E.isLeft(file)) return undefined
  const own = new Set(pemBlocks(file.right).map(({ base64 }) => base64))
  const found: string[] = []
  for (const clusterId of ids) {
    const answer = await withControl(local.dataDirectory, ({ call }) => call('customerCa', { clusterId }))
    if (E.isLeft(answer)) return undefined
    if (pemBlocks(answer.right.certificate ?? '').some(({ base64 }) => own.has(base64))) found.push(clusterId)
  }
  return found
}

/**
 * Fills in reachable addresses for the cluster that a change selects by id or by HSM address. Queries hsmlab, and never connects to the
 * given addresses. `hsmCaFile` is the client's present CA. Left: why the cluster was not found.
 */
export const reach = async (
  change: ConfigurationChange,
  surroundings: InstanceContext,
  hsmCaFile = '',
): Promise<E.Either<string, ReachableChange>> => {
  const { addresses, clusterId: named } = change
  const { endpoint, isOutside } = surroundings
  if (addresses === undefined)
    return named === undefined ? E.right({ change }) : byClusterId({ ...change, clusterId: named }, surroundings)
  if (change.isListener === true) return E.right({ change })
  const hsms = await knownHsms(surroundings)
  const directory = {
    ids: [...new Set(hsms.map(({ clusterId }) => clusterId))],
    addresses: hsms.map((hsm) => ({ ...hsm, isGone: false })),
  }
  const spelled = addresses.map((address) => eniAddress(address) ?? address)
  const located = clustersAt(directory, spelled)
  if (located.length === 0 || endpoint === undefined) {
    // A setup script may name an HSM that is gone. Its programs then see what a stale address causes.
    const isGone = hsms.length > 0 && addresses.every((hostname) => isSimulated({ hostname }, surroundings))
    if (isGone && isOutside && endpoint !== undefined) {
      const reached = throughInstance(change, endpoint.url, surroundings)
      return E.right({ ...reached, note: `No HSM has the address ${addresses.join(' or ')}. ${reached.note ?? ''}` })
    }
    const note = warningOf(addresses, hsms, surroundings)
    const isListener = endpoint !== undefined && addresses.every((one) => one === hostOf(endpoint.url))
    return E.right({ change: { ...change, isListener }, ...(note !== undefined && { note }) })
  }
  if (named !== undefined && !located.includes(named))
    return E.left(`${addresses.join(', ')} is an HSM of ${located.join(', ')}, not of ${named}`)
  const ofCa =
    located.length > 1 ? await clustersOfCa(surroundings, directory.ids, change.hsmCaFile ?? hsmCaFile) : undefined
  const choice = chooseCluster(directory, { clusterId: named, addresses: spelled, ofCa })
  const own = directory.addresses.filter(({ clusterId }) => choice._tag === 'Chosen' && clusterId === choice.clusterId)
  const clusterId = own[0]?.clusterId
  if (clusterId === undefined)
    return E.left(`The addresses are in several clusters. Add --cluster-id with one of ${located.join(', ')}`)
  // The clients know each HSM by its IPv4 address.
  const ipV4 = spelled.map((address) => own.find((hsm) => hasAddress(hsm, address))?.address ?? address)
  if (!isOutside && surroundings.followsAddresses) return E.right({ change: { ...change, addresses: ipV4 } })
  const whole = { ...change, addresses: ipV4, clusterId, isIdInferred: named === undefined }
  return E.right(isOutside ? throughInstance(whole, endpoint.url, surroundings) : { change: whole })
}
