/**
 * The one rule that finds a program's cluster. AWS's client connects to an address in its VPC, and verifies the cluster with its CA. In
 * hsmlab, all clusters of all Regions are behind one socket, and a wrong guess would give a program the keys of another cluster.
 */
import { ipV6Of } from './cluster/network.ts'

/** An HSM's IPv4 address. `isGone`: the HSM has been deleted or replaced. */
export type KnownAddress = Readonly<{ address: string; clusterId: string; isGone: boolean }>

/** The clusters of an instance. `addresses` may include those of deleted clusters. */
export type ClusterDirectory = Readonly<{ ids: ReadonlyArray<string>; addresses: ReadonlyArray<KnownAddress> }>

/** How settings name their cluster. */
export type ClusterNames = Readonly<{
  clusterId?: string | undefined
  /** As `eniAddress` spells them. */
  addresses: ReadonlyArray<string>
  /** The clusters of the settings' CA, or `undefined` if they name no CA. */
  ofCa?: ReadonlyArray<string> | undefined
}>

/** With `NoMatch`, `clusterIds` has all clusters. With `Several`, it has those that fit. */
export type ClusterChoice =
  | Readonly<{ _tag: 'Chosen'; clusterId: string }>
  | Readonly<{ _tag: 'Unnamed' }>
  | Readonly<{ _tag: 'Unknown'; clusterId: string }>
  | Readonly<{ _tag: 'NoMatch' | 'Several'; clusterIds: ReadonlyArray<string> }>

/** Whether `address` is the HSM's EniIp or EniIpV6. */
export const hasAddress = (hsm: KnownAddress, address: string): boolean =>
  hsm.address === address || ipV6Of(hsm.address) === address

/** The clusters in which an HSM has one of the addresses, or else had one. A cluster with all of them beats one that shares only some. */
export const clustersAt = (directory: ClusterDirectory, addresses: ReadonlyArray<string>): ReadonlyArray<string> => {
  const matches = directory.addresses.filter((hsm) => addresses.some((address) => hasAddress(hsm, address)))
  const living = matches.filter(({ isGone }) => !isGone)
  const hsms = living.length > 0 ? living : matches
  const ids = [...new Set(hsms.map(({ clusterId }) => clusterId))]
  const withAll = ids.filter((id) =>
    hsms.every(({ address }) => hsms.some((hsm) => hsm.clusterId === id && hsm.address === address)),
  )
  return withAll.length > 0 ? withAll : ids
}

/**
 * Chooses by id, then by address, and then by CA. Each step applies only if the earlier ones have left several clusters. Admission then
 * checks the addresses and the CA against the chosen cluster.
 */
export const chooseCluster = (
  directory: ClusterDirectory,
  { clusterId, addresses, ofCa }: ClusterNames,
): ClusterChoice => {
  const { ids } = directory
  if (clusterId === undefined && addresses.length === 0 && ofCa === undefined) return { _tag: 'Unnamed' }
  const located = clusterId === undefined ? clustersAt(directory, addresses) : [clusterId]
  const candidates = located.length > 0 ? located : ids
  const trusted = candidates.filter((id) => ofCa?.includes(id))
  const clusterIds = trusted.length > 0 ? trusted : candidates
  const [only, another] = clusterIds
  if (only !== undefined && another === undefined)
    return { _tag: ids.includes(only) ? 'Chosen' : 'Unknown', clusterId: only }
  return { _tag: located.length + trusted.length > 0 ? 'Several' : 'NoMatch', clusterIds }
}
