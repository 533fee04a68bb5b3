import * as E from 'fp-ts/lib/Either.js'
import { isLaneTaken, restorableFrom } from './backups.ts'
import {
  allClusters,
  type Cluster,
  clustersOf,
  type ControlPlane,
  hasContent,
  type Hsm,
  hsmsOf,
  isInService,
  successorOf,
} from './cluster.ts'
import { type Decision, facts, findCluster, forbids, type Limits, nothingNew } from './decision.ts'
import type * as M from './messages.ts'
import { addressIn, cidrOf, hostIn, ipV6Of, nextHost } from './network.ts'
import { targetType } from './type-change.ts'

type CreateHsm = Extract<M.ClusterRequest, { type: 'CreateHsm' }>
type RetireHsm = Extract<M.ClusterRequest, { type: 'RetireHsm' }>

const HSM_COUNT_MAX = 28

/**
 * The first HSM of an uninitialized cluster generates the cluster's keys. Every other HSM is restored from a fresh backup of an HSM with
 * content, or else from the newest backup. AWS does not document an INITIALIZED cluster without HSMs. Here it is restored from the backup
 * that DeleteHsm created.
 */
const originFor = (cluster: Cluster): E.Either<M.ClusterRejection, M.HsmOrigin> => {
  const { clusterId, phase } = cluster
  const hsms = hsmsOf(cluster)
  if (targetType(cluster) !== undefined) return forbids(cluster, 'CreateHsm')
  if (phase === 'UNINITIALIZED' && hsms.length === 0) return E.right('first')
  if (phase === 'ACTIVE' || (phase === 'INITIALIZED' && hsms.length === 0)) {
    const canRestore = restorableFrom(cluster) !== undefined || hsms.some(hasContent)
    return canRestore ? E.right('backup') : E.left({ _tag: 'BackupMissing', clusterId })
  }
  if (hsms.length > 0 && phase !== 'DELETE_IN_PROGRESS') return E.left({ _tag: 'ClusterNotActivated', clusterId })
  return forbids(cluster, 'CreateHsm')
}

/** A subnet may be shared: the clusters and network interfaces of every account in it count. */
export const takenHosts = (plane: ControlPlane, subnet: M.Subnet): ReadonlySet<number> => {
  const hosts = allClusters(plane).flatMap((cluster) =>
    hsmsOf(cluster).map(({ place }) => (place.subnetId === subnet.subnetId ? hostIn(subnet, place.eniIp) : undefined)),
  )
  const interfaces = Object.values(plane.networks?.gateways ?? {}).map(({ needs, facts: { privateIpAddress = '' } }) =>
    needs.includes(subnet.subnetId) ? hostIn(subnet, privateIpAddress) : undefined,
  )
  return new Set([...hosts, ...interfaces].filter((host) => host !== undefined))
}

/** The CIDR blocks in which present and deleted clusters place their HSMs. Clients know the default subnets without this list. */
export const hsmSubnets = (plane: ControlPlane): ReadonlyArray<string> =>
  [...new Set(allClusters(plane).flatMap(({ subnets }) => subnets.map(cidrOf)))].filter(
    (cidr) => !/^10\.0\.(?:[1-9]|1[0-5])\.0\/24$/.test(cidr),
  )

/**
 * The hosts of `subnet` whose IPv4 or IPv6 address an HSM in any VPC has. On AWS, a client sees only its own VPC. Here it sees all of them,
 * so an address should name one HSM.
 */
const ambiguousHosts = (plane: ControlPlane, { networkType }: Cluster, subnet: M.Subnet): ReadonlyArray<number> => {
  const firstOctets = addressIn(subnet, 0).split('.', 2).join('.')
  return allClusters(plane)
    .flatMap(hsmsOf)
    .flatMap(({ place: { eniIp, eniIpV6 } }) => {
      // An EniIpV6 contains only the last two octets.
      const hasIpV6 = networkType === 'DUALSTACK' || eniIpV6 !== undefined
      return hostIn(subnet, hasIpV6 ? eniIp.replace(/^\d+\.\d+/, firstOctets) : eniIp) ?? []
    })
}

/** The requested address, which must be free. Without a request, the next free address that no other VPC uses, if there is one. */
const hostFor = (
  ipAddress: string | undefined,
  plane: ControlPlane,
  cluster: Cluster,
  subnet: M.Subnet,
): E.Either<M.ClusterRejection, number> => {
  const { subnetId } = subnet
  const taken = takenHosts(plane, subnet)
  if (ipAddress === undefined) {
    const last = plane.lastHosts[subnetId]
    const avoided = new Set([...taken, ...ambiguousHosts(plane, cluster, subnet)])
    const host = nextHost(subnet, last, avoided) ?? nextHost(subnet, last, taken)
    return host === undefined ? E.left({ _tag: 'SubnetFull', subnetId }) : E.right(host)
  }
  const host = hostIn(subnet, ipAddress)
  if (host === undefined) return E.left({ _tag: 'AddressOutsideSubnet', ipAddress, subnetId, cidr: cidrOf(subnet) })
  return taken.has(host) ? E.left({ _tag: 'AddressInUse', ipAddress, subnetId }) : E.right(host)
}

const placeAt = ({ networkType }: Cluster, subnet: M.Subnet, host: number, eniId: string): M.HsmPlace => {
  const { availabilityZone, subnetId } = subnet
  const eniIp = addressIn(subnet, host)
  return { availabilityZone, subnetId, eniId, eniIp, ...(networkType === 'DUALSTACK' && { eniIpV6: ipV6Of(eniIp) }) }
}

/** A network interface with the next free address in the subnet of `hsm`. `undefined` if the subnet is full. */
export const placeBeside = (plane: ControlPlane, cluster: Cluster, hsm: Hsm, eniId: string): M.HsmPlace | undefined => {
  const subnet = cluster.subnets.find(({ subnetId }) => subnetId === hsm.place.subnetId)
  if (subnet === undefined) return undefined
  const host = hostFor(undefined, plane, cluster, subnet)
  return E.isLeft(host) ? undefined : placeAt(cluster, subnet, host.right, eniId)
}

const quotaFor = (plane: ControlPlane, cluster: Cluster, limits: Limits): M.ClusterRejection | undefined => {
  const inCluster = hsmsOf(cluster).length
  const inRegion = clustersOf(plane, cluster).reduce((count, other) => count + hsmsOf(other).length, 0)
  if (inCluster >= HSM_COUNT_MAX) {
    return { _tag: 'ClusterHsmLimitExceeded', clusterId: cluster.clusterId, limit: HSM_COUNT_MAX }
  }
  if (inRegion >= limits.hsmsPerRegion) return { _tag: 'HsmLimitExceeded', limit: limits.hsmsPerRegion }
  return undefined
}

export const isIdTaken = (plane: ControlPlane, hsmId: CreateHsm['hsmId']): boolean =>
  Object.values(plane.clusters).some(({ hsms, gone }) => hsmId in hsms || hsmId in gone)

/** CreateHsm is not idempotent: each call creates an HSM (API Reference: CreateHsm). */
export const decideCreateHsm = (command: CreateHsm, plane: ControlPlane, limits: Limits): Decision => {
  const { at, clusterId, hsmId, eniId, lane, availabilityZone } = command
  const found = findCluster(plane, command)
  if (E.isLeft(found)) return found
  const cluster = found.right
  if (isIdTaken(plane, hsmId)) return E.left({ _tag: 'IdTaken', id: hsmId })
  if (isLaneTaken(plane, cluster, lane)) return E.left({ _tag: 'LaneTaken', lane })
  const subnet = cluster.subnets.find((other) => other.availabilityZone === availabilityZone)
  if (subnet === undefined) return E.left({ _tag: 'ZoneNotInCluster', clusterId, availabilityZone })
  const origin = originFor(cluster)
  if (E.isLeft(origin)) return origin
  const overQuota = quotaFor(plane, cluster, limits)
  if (overQuota !== undefined) return E.left(overQuota)
  const host = hostFor(command.ipAddress, plane, cluster, subnet)
  if (E.isLeft(host)) return host
  const place = placeAt(cluster, subnet, host.right, eniId)
  const started: M.ClusterEvent = { type: 'HsmCreationStarted', clusterId, hsmId, ...place, lane, origin: origin.right }
  const { subnetId } = subnet
  const lastHost = plane.lastHosts[subnetId] ?? 0
  return command.ipAddress !== undefined && host.right < lastHost
    ? facts(at, started, { type: 'LastHostKept', clusterId, subnetId, lastHost })
    : facts(at, started)
}

/** The customer's quotas do not apply, because AWS creates this HSM. A repeated request changes nothing. */
export const decideRetireHsm = (command: RetireHsm, plane: ControlPlane): Decision => {
  const { at, clusterId, hsmId, replacementId, eniId, lane } = command
  const cluster = plane.clusters[clusterId]
  const hsm = cluster?.hsms[hsmId]
  if (cluster === undefined || hsm === undefined) {
    return E.left({ _tag: 'HsmNotFound', clusterId, which: { by: 'HsmId', value: hsmId } })
  }
  if (successorOf(cluster, hsmId) !== undefined) return nothingNew
  if (cluster.phase !== 'ACTIVE' || targetType(cluster) !== undefined) return forbids(cluster, 'RetireHsm')
  if (!isInService(hsm)) return E.left({ _tag: 'HsmStateForbids', hsmId, state: hsm.state })
  if (isIdTaken(plane, replacementId)) return E.left({ _tag: 'IdTaken', id: replacementId })
  if (isLaneTaken(plane, cluster, lane)) return E.left({ _tag: 'LaneTaken', lane })
  const place = placeBeside(plane, cluster, hsm, eniId)
  if (place === undefined) return E.left({ _tag: 'SubnetFull', subnetId: hsm.place.subnetId })
  return facts(
    at,
    { type: 'HsmCreationStarted', clusterId, hsmId: replacementId, ...place, lane, origin: 'backup' },
    { type: 'HsmRetirementScheduled', clusterId, hsmId, replacementId },
  )
}
