import * as E from 'fp-ts/lib/Either.js'
import {
  allClusters,
  type ClientPlace,
  type ClusterRejection,
  type ControlPlane,
  type DefaultVpc,
  defaultVpc,
  isSharedWith,
  listedZonesOf,
  zonesOf,
  type Networks,
  networksWith,
  type NetworkRequest,
  noNetworks,
  type OwnedSubnet,
  reachableFrom,
  type Subnet,
  usableSubnets,
  type Vpc,
  type AccountRegion,
} from '@hsmlab/domain/cluster'
import type { ReachableHsm } from '@hsmlab/reachability'
import type { Controller } from './controller.ts'
import type { SharedThroughRam } from './controller-env.ts'
import type { ControllerLog } from './controller-log.ts'
import type { HsmNodes } from './hsm-nodes.ts'

type Face = Pick<Controller, 'regions' | 'vpc' | 'networks' | 'changeNetwork'>

export type ControllerNetworks = Readonly<{
  face: Face
  sharedThroughRam: SharedThroughRam
  /** HSMs that routes, security groups and network ACLs let a client at `place` reach. */
  reachableFrom: (place: ClientPlace) => ReadonlyArray<ReachableHsm>
  /** The VPC of these subnets, in the form that CreateCluster records. */
  vpcOf: (accountRegion: AccountRegion, subnetIds: ReadonlyArray<string>) => E.Either<ClusterRejection, Vpc>
}>

const subnetOf = ({ subnetId, availabilityZone, cidr }: OwnedSubnet): Subnet => {
  const networkPrefix = cidr.slice(0, cidr.lastIndexOf('.') + 1)
  const subnet = { subnetId, availabilityZone, networkPrefix }
  return cidr === `${networkPrefix}0/24` ? subnet : { ...subnet, cidr }
}

/** A request for a peering connection also needs the default VPC of the other Region. */
const accountRegionsIn = (accountRegion: AccountRegion, request: NetworkRequest): ReadonlyArray<AccountRegion> =>
  request.type === 'CreateVpcPeeringConnection' ? [accountRegion, request.peer] : [accountRegion]

export const controllerNetworks = (hsmNodes: Pick<HsmNodes, 'zones'>, log: ControllerLog): ControllerNetworks => {
  /** A default subnet that a stored cluster uses stays, even if its zone is no longer listed. */
  const vpcIn = (accountRegion: AccountRegion): Vpc => {
    const { vpcId, subnets } = defaultVpc(accountRegion, zonesOf(accountRegion.region))
    const listed = listedZonesOf(accountRegion.region)
    const used = allClusters(log.durable().plane).flatMap((cluster) => cluster.subnets.map(({ subnetId }) => subnetId))
    return {
      vpcId,
      subnets: subnets.filter((each) => listed.includes(each.availabilityZone) || used.includes(each.subnetId)),
    }
  }
  const defaultOf = ({ account, region }: AccountRegion): DefaultVpc => ({
    account,
    region,
    ...vpcIn({ account, region }),
  })
  const networksOf = (plane: ControlPlane, accountRegion: AccountRegion): Networks =>
    networksWith(plane, [defaultOf(accountRegion)])

  return {
    sharedThroughRam: (arn, account) => isSharedWith(log.speculative().networks ?? noNetworks, arn, account),
    reachableFrom: (place) => {
      const { plane } = log.durable()
      const hsms = reachableFrom(plane, allClusters(plane).map(defaultOf), place)
      return hsms.map((hsm) => ({ hsmId: hsm.hsmId, eniIp: hsm.place.eniIp }))
    },
    vpcOf: (accountRegion, subnetIds) => {
      const usable = usableSubnets(networksOf(log.speculative(), accountRegion), accountRegion)
      const chosen = usable.filter(({ subnetId }) => subnetIds.includes(subnetId))
      const vpcId = chosen[0]?.vpcId ?? defaultOf(accountRegion).vpcId
      const stranger = chosen.find((subnet) => subnet.vpcId !== vpcId)
      if (stranger !== undefined) return E.left({ _tag: 'SubnetOfOtherVpc', subnetId: stranger.subnetId, vpcId })
      return E.right({ vpcId, subnets: usable.filter((subnet) => subnet.vpcId === vpcId).map(subnetOf) })
    },
    face: {
      regions: () => [...new Set(hsmNodes.zones().map((zone) => zone.slice(0, -1)))].sort(),
      vpc: vpcIn,
      networks: (accountRegion) => networksOf(log.durable().plane, accountRegion),
      changeNetwork: async (accountRegion, request) => {
        const { account, region } = accountRegion
        const defaultVpcs = accountRegionsIn(accountRegion, request).map(defaultOf)
        const submitted = await log.submitNetwork({
          ...request,
          account,
          region,
          at: log.now(),
          defaultVpcs,
        })
        return E.isLeft(submitted) ? submitted : E.right(networksOf(submitted.right, accountRegion))
      },
    },
  }
}
