import { type ConfiguredCluster, serversOf } from '@hsmlab/client'
import { isDefaultHsmAddress } from '@hsmlab/domain'
import type { Authority } from './configured-clusters.ts'

/** The source of a settings file: hsmlab's data folder, or a program on the socket or on the network. */
type Source = 'data-folder' | 'socket' | 'network'

const IPV4 = /^\d+(?:\.\d+){3}$/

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
  if (recorded !== undefined || source === 'network') return recorded ?? []
  const servers = serversOf(configured).filter(({ enable }) => enable)
  for (const { hostname, listener } of servers) {
    if (listener === true || !IPV4.test(hostname) || authority.isOwnAddress(hostname)) return []
    if (source === 'socket' && !(await isHsmAddress(authority, hostname))) return []
  }
  return servers.map(({ hostname }) => hostname)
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
