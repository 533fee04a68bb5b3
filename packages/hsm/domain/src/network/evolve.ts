import { allClusters, type ControlPlane } from '../cluster/cluster.ts'
import type { ClusterEvent } from '../cluster/messages.ts'
import { cidrOf } from '../cluster/network.ts'
import { derivedId } from '../derived-id.ts'
import { changed, evolveSurroundings, without } from './evolve-surroundings.ts'
import { clusterGroup, defaultGroup, newGroup } from './groups.ts'
import type { DefaultVpc, NetworkEvent, NetworkFact } from './messages.ts'
import {
  isOf,
  type Networks,
  noNetworks,
  type OwnedVpc,
  type RouteAssociation,
  type SecurityGroup,
  regionKey,
} from './networks.ts'

type EventOf<Type extends NetworkEvent['type']> = Extract<NetworkEvent, { type: Type }>

/** Contains the default subnets `10.0.<zone>.0/24`. */
const DEFAULT_VPC_CIDR = '10.0.0.0/16'

const withGroup = (networks: Networks, group: SecurityGroup): Networks => ({
  ...networks,
  groups: { ...networks.groups, [group.groupId]: group },
})

const withVpc = (networks: Networks, vpc: OwnedVpc): Networks => {
  const { account, region, vpcId } = vpc
  const routeTableId = derivedId('rtb', vpcId)
  const routeTable = { account, region, routeTableId, vpcId, routes: [] }
  return withGroup(
    {
      ...networks,
      vpcs: { ...networks.vpcs, [vpcId]: vpc },
      routeTables: { ...networks.routeTables, [routeTableId]: routeTable },
    },
    defaultGroup(vpc),
  )
}

const withDefaultVpc = (networks: Networks, kept: DefaultVpc, plane: ControlPlane): Networks => {
  const { account, region, vpcId } = kept
  const accountRegion = { account, region }
  const whole = withVpc(networks, { ...accountRegion, vpcId, cidr: DEFAULT_VPC_CIDR, isDefault: true, tags: [] })
  const subnets = kept.subnets.map((subnet) => {
    const { subnetId, availabilityZone } = subnet
    const own = { ...accountRegion, subnetId, vpcId, cidr: cidrOf(subnet), availabilityZone, isDefault: true, tags: [] }
    return [subnetId, own] as const
  })
  const clusters = allClusters(plane).filter((cluster) => isOf(accountRegion)(cluster) && cluster.phase !== 'DELETED')
  return clusters.map(clusterGroup).reduce(withGroup, {
    ...whole,
    accountRegions: [...networks.accountRegions, regionKey(accountRegion)],
    subnets: { ...networks.subnets, ...Object.fromEntries(subnets) },
  })
}

/** Also removes the VPC's default group, first route table and default ACL. */
const withoutVpc = (networks: Networks, { vpcId }: EventOf<'VpcDeleted'>): Networks => {
  const isOther = ([, owned]: readonly [string, Readonly<{ vpcId: string }>]): boolean => owned.vpcId !== vpcId
  const { acls, routeAssociations } = networks
  const leadsOn = ([, { routeTableId }]: readonly [string, RouteAssociation]): boolean =>
    networks.routeTables[routeTableId]?.vpcId !== vpcId
  return {
    ...networks,
    ...(acls === undefined ? {} : { acls: Object.fromEntries(Object.entries(acls).filter(isOther)) }),
    ...(routeAssociations === undefined
      ? {}
      : { routeAssociations: Object.fromEntries(Object.entries(routeAssociations).filter(leadsOn)) }),
    vpcs: without(networks.vpcs, vpcId),
    groups: Object.fromEntries(Object.entries(networks.groups).filter(isOther)),
    routeTables: Object.fromEntries(Object.entries(networks.routeTables).filter(isOther)),
  }
}

const joined = (before: ReadonlyArray<string>, more: ReadonlyArray<string>): ReadonlyArray<string> => [
  ...new Set([...before, ...more]),
]

type ShareEvent = EventOf<
  'ResourceShareCreated' | 'ResourceShareAssociated' | 'ResourceShareDisassociated' | 'ResourceShareDeleted'
>

const evolveShares = ({ shares }: Networks, event: ShareEvent, at: number): Networks['shares'] => {
  switch (event.type) {
    case 'ResourceShareCreated': {
      const { type: _type, ...share } = event
      return { ...shares, [event.shareArn]: { ...share, createdAt: at, changedAt: at, isDeleted: false } }
    }
    case 'ResourceShareAssociated':
      return changed(shares, event.shareArn, (share) => ({
        ...share,
        changedAt: at,
        resourceArns: joined(share.resourceArns, event.resourceArns),
        principals: joined(share.principals, event.principals),
      }))
    case 'ResourceShareDisassociated':
      return changed(shares, event.shareArn, (share) => ({
        ...share,
        changedAt: at,
        resourceArns: share.resourceArns.filter((arn) => !event.resourceArns.includes(arn)),
        principals: share.principals.filter((principal) => !event.principals.includes(principal)),
      }))
    case 'ResourceShareDeleted':
      return changed(shares, event.shareArn, (share) => ({ ...share, changedAt: at, isDeleted: true }))
  }
}

/** Also removes the subnet's associations with its route table and ACL. */
const withoutSubnet = (networks: Networks, { subnetId }: EventOf<'SubnetDeleted'>): Networks => {
  const { subnets, routeAssociations, aclsOfSubnets } = networks
  const isOther = ([, one]: readonly [string, RouteAssociation]): boolean => one.subnetId !== subnetId
  return {
    ...networks,
    subnets: without(subnets, subnetId),
    ...(routeAssociations === undefined
      ? {}
      : { routeAssociations: Object.fromEntries(Object.entries(routeAssociations).filter(isOther)) }),
    ...(aclsOfSubnets === undefined ? {} : { aclsOfSubnets: without(aclsOfSubnets, subnetId) }),
  }
}

/** A total function: every fact in the log is applied without validation. */
export const evolveNetworks = (networks: Networks, { at, event }: NetworkFact, plane: ControlPlane): Networks => {
  switch (event.type) {
    case 'DefaultVpcKept':
      return withDefaultVpc(networks, event, plane)
    case 'VpcCreated': {
      const { type: _type, ...vpc } = event
      return withVpc(networks, { ...vpc, isDefault: false })
    }
    case 'VpcDeleted':
      return withoutVpc(networks, event)
    case 'SubnetCreated': {
      const { type: _type, ...subnet } = event
      return { ...networks, subnets: { ...networks.subnets, [event.subnetId]: { ...subnet, isDefault: false } } }
    }
    case 'SubnetDeleted':
      return withoutSubnet(networks, event)
    case 'SecurityGroupCreated':
      return withGroup(networks, newGroup(event))
    case 'SecurityGroupDeleted':
      return { ...networks, groups: without(networks.groups, event.groupId) }
    case 'SecurityGroupRulesAuthorized': {
      const { groupId, rules } = event
      const add = (group: SecurityGroup): SecurityGroup => ({ ...group, rules: [...group.rules, ...rules] })
      return { ...networks, groups: changed(networks.groups, groupId, add) }
    }
    case 'SecurityGroupRulesRevoked': {
      const { groupId, ruleIds } = event
      const remove = (group: SecurityGroup): SecurityGroup => ({
        ...group,
        rules: group.rules.filter(({ ruleId }) => !ruleIds.includes(ruleId)),
      })
      return { ...networks, groups: changed(networks.groups, groupId, remove) }
    }
    case 'VpcPeeringRequested': {
      const { peeringId, requester, accepter, isPossible, tags } = event
      const status = isPossible ? 'pending-acceptance' : 'failed'
      const peering = { peeringId, requester, accepter, tags, status } as const
      return { ...networks, peerings: { ...networks.peerings, [peeringId]: peering } }
    }
    case 'VpcPeeringAccepted':
    case 'VpcPeeringDeleted': {
      const status = event.type === 'VpcPeeringAccepted' ? 'active' : 'deleted'
      return { ...networks, peerings: changed(networks.peerings, event.peeringId, (one) => ({ ...one, status })) }
    }
    case 'RouteCreated': {
      const { routeTableId, cidr, peeringId } = event
      const add = (table: Networks['routeTables'][string]) => ({
        ...table,
        routes: [...table.routes, { cidr, peeringId }],
      })
      return { ...networks, routeTables: changed(networks.routeTables, routeTableId, add) }
    }
    case 'RouteDeleted': {
      const { routeTableId, cidr } = event
      const remove = (table: Networks['routeTables'][string]) => ({
        ...table,
        routes: table.routes.filter((route) => route.cidr !== cidr),
      })
      return { ...networks, routeTables: changed(networks.routeTables, routeTableId, remove) }
    }
    case 'ResourceShareCreated':
    case 'ResourceShareAssociated':
    case 'ResourceShareDisassociated':
    case 'ResourceShareDeleted':
      return { ...networks, shares: evolveShares(networks, event, at) }
    default:
      return evolveSurroundings(networks, event, at)
  }
}

/** A cluster's security group is created and deleted with the cluster. */
export const afterClusterEvent = (networks: Networks, event: ClusterEvent, plane: ControlPlane): Networks => {
  if (event.type !== 'ClusterCreationStarted' && event.type !== 'ClusterDeleted') return networks
  const cluster = plane.clusters[event.clusterId]
  if (cluster === undefined) return networks
  if (event.type === 'ClusterDeleted') return { ...networks, groups: without(networks.groups, cluster.securityGroup) }
  return networks.accountRegions.includes(regionKey(cluster)) ? withGroup(networks, clusterGroup(cluster)) : networks
}

const missing = ({ accountRegions }: Networks, defaultVpcs: ReadonlyArray<DefaultVpc>): ReadonlyArray<DefaultVpc> =>
  defaultVpcs.filter((vpc, i) => {
    const name = regionKey(vpc)
    return !accountRegions.includes(name) && defaultVpcs.findIndex((other) => regionKey(other) === name) === i
  })

/** Events that must precede the first change in these Regions. */
export const defaultsToKeep = (
  { networks = noNetworks }: ControlPlane,
  defaultVpcs: ReadonlyArray<DefaultVpc>,
): ReadonlyArray<NetworkEvent> => missing(networks, defaultVpcs).map((vpc) => ({ type: 'DefaultVpcKept', ...vpc }))

/** The current networks, plus those of `defaultVpcs` that are not in the log yet. */
export const networksWith = (plane: ControlPlane, defaultVpcs: ReadonlyArray<DefaultVpc>): Networks =>
  defaultsToKeep(plane, defaultVpcs).reduce(
    (networks, event) => evolveNetworks(networks, { at: 0, event }, plane),
    plane.networks ?? noNetworks,
  )
