import { type ConfiguredCluster, serversOf } from '@hsmlab/client'
import { isDefaultHsmAddress } from '@hsmlab/domain'
import { ipV6Of } from '@hsmlab/domain/cluster'
import type { Authority } from './configured-clusters.ts'

/**
 * The source of a settings file: hsmlab's data folder, or a program on the socket or on the network. A program on the network has either
 * dialled a server of the file, or `resolved` an HSM's address at the listener that its environment names.
 */
export type Source = 'data-folder' | 'socket' | 'network' | 'resolved'

const ENI_ADDRESS = /^(?:\d+(?:\.\d+){3}|fd00:0:0:\d+::[\da-f]+)$/i

/** A client that resolves 10.0.1.10 at the listener ends its TLS server name with the label `hsm-10-0-1-10`. */
export const hsmInServerName = (serverName: string): string | undefined => {
  const [, label] = /(?:^|\.)hsm-(?:--ffff-)?([\da-f-]+)$/i.exec(serverName) ?? []
  return label?.replaceAll('-', label.includes('--') ? ':' : '.')
}

/** The proxy knows each HSM by its IPv4 address. HSMs in different VPCs may have the same EniIpV6. An unknown address is unchanged. */
const asIpV4 = async (
  { knownClusters }: Authority,
  addresses: ReadonlyArray<string>,
): Promise<ReadonlyArray<string>> => {
  if (!addresses.some((address) => address.includes(':'))) return addresses
  const known = (await knownClusters.addresses()).map(({ address }) => address)
  return addresses.flatMap((address) => {
    const matches = known.filter((one) => ipV6Of(one) === address.toLowerCase())
    return matches.length > 0 ? matches : [address.replace(/^::ffff:/i, '')]
  })
}

const networkOf = (address: string): string => address.slice(0, address.lastIndexOf('.'))

/** True for the address of a present or earlier HSM, and for its neighbours. */
export const isHsmAddress = async ({ knownClusters }: Authority, address: string): Promise<boolean> =>
  isDefaultHsmAddress(address) ||
  (await knownClusters.addresses()).some((known) => networkOf(known.address) === networkOf(address))

/**
 * The HSM addresses that a user has configured. The list is empty if the settings name hsmlab's own listener, which stands for the whole
 * cluster and is never stale.
 */
export const hsmAddressesOf = async (
  authority: Authority,
  configured: ConfiguredCluster,
  source: Source,
): Promise<ReadonlyArray<string>> => {
  const { hsm_addresses: recorded } = configured.cluster
  if (recorded !== undefined || source === 'network') return asIpV4(authority, recorded ?? [])
  const servers = serversOf(configured).filter(({ enable }) => enable)
  if (servers.some(({ hostname, listener }) => listener === true || authority.isOwnAddress(hostname))) return []
  const addresses = await asIpV4(
    authority,
    servers.map(({ hostname }) => hostname),
  )
  for (const address of addresses) {
    if (!ENI_ADDRESS.test(address) || (source === 'socket' && !(await isHsmAddress(authority, address)))) return []
  }
  return addresses
}

/**
 * The cluster in which an HSM has one of the addresses, or else had one. Clusters in different VPCs may have the same addresses, and
 * `isPreferred` then chooses.
 */
export const clusterAt = async (
  { knownClusters }: Authority,
  addresses: ReadonlyArray<string>,
  isPreferred: (clusterId: string) => boolean | Promise<boolean>,
): Promise<string | undefined> => {
  if (addresses.length === 0) return undefined
  const matches = (await knownClusters.addresses()).filter(({ address }) => addresses.includes(address))
  const present = matches.filter(({ isGone }) => !isGone)
  const ids = (present.length > 0 ? present : matches).map(({ clusterId }) => clusterId)
  for (const clusterId of ids) if (await isPreferred(clusterId)) return clusterId
  return ids[0]
}
