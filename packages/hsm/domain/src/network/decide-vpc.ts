import * as E from 'fp-ts/lib/Either.js'
import { isWithin, overlaps, parseCidr, prefixLength } from '../cidr.ts'
import { allClusters, hsmsOf } from '../cluster/cluster.ts'
import type { AccountRegion } from '../cluster/messages.ts'
import { allAcls, isDefaultAcl } from './acls.ts'
import {
  type CommandOf,
  events,
  type NetworkContext,
  inUse,
  type NetworkDecision,
  overLimit,
  ownOf,
  ownVpc,
  refused,
} from './decision.ts'
import { DEFAULT_GROUP } from './groups.ts'
import type { NetworkEvent } from './messages.ts'
import { isOf } from './networks.ts'
import { isNeeded } from './resources.ts'
import { firstTableId } from './route-tables.ts'

/** "VPC CIDR blocks", "Subnet CIDR blocks": between /16 and /28. */
const hasFitSize = (cidr: string): boolean => {
  const range = parseCidr(cidr)
  return range !== undefined && prefixLength(range) >= 16 && prefixLength(range) <= 28
}

const countIn = (all: Readonly<Record<string, AccountRegion>>, accountRegion: AccountRegion): number =>
  Object.values(all).filter(isOf(accountRegion)).length

export const decideCreateVpc = (command: CommandOf<'CreateVpc'>, { networks }: NetworkContext): NetworkDecision => {
  const { account, region, vpcId, cidr, tags, settings = {} } = command
  if (!hasFitSize(cidr)) return refused({ _tag: 'CidrUnfit', resource: 'vpc', cidr })
  const full = overLimit('vpc', countIn(networks.vpcs, command) + 1)
  if (full !== undefined) return full
  const created = { type: 'VpcCreated', account, region, vpcId, cidr, tags } as const
  return Object.keys(settings).length === 0
    ? events(created)
    : events(created, { type: 'NetworkSettingsChanged', resourceId: vpcId, settings })
}

/** Deletes the VPC's peering connections too. Resources that customers created in it must be deleted first. */
export const decideDeleteVpc = (command: CommandOf<'DeleteVpc'>, ground: NetworkContext): NetworkDecision => {
  const { vpcId } = command
  const vpc = ownVpc(ground, command, vpcId)
  if (E.isLeft(vpc)) return vpc
  const { subnets, groups, peerings, routeTables } = ground.networks
  const isHere = (one: Readonly<{ vpcId: string }>): boolean => one.vpcId === vpcId
  const isHeld =
    Object.values(subnets).some(isHere) ||
    Object.values(groups).some((group) => isHere(group) && group.name !== DEFAULT_GROUP) ||
    Object.values(routeTables).some((table) => isHere(table) && table.routeTableId !== firstTableId(vpcId)) ||
    allAcls(ground.networks).some((acl) => isHere(acl) && !isDefaultAcl(acl)) ||
    isNeeded(ground.networks, vpcId)
  if (isHeld) return inUse('vpc', vpcId)
  const ended = Object.values(peerings).filter(
    ({ requester, accepter, status }) =>
      (requester.vpcId === vpcId || accepter.vpcId === vpcId) &&
      (status === 'active' || status === 'pending-acceptance'),
  )
  return events(...ended.map(({ peeringId }): NetworkEvent => ({ type: 'VpcPeeringDeleted', peeringId })), {
    type: 'VpcDeleted',
    vpcId,
  })
}

export const decideCreateSubnet = (command: CommandOf<'CreateSubnet'>, ground: NetworkContext): NetworkDecision => {
  const { account, region, subnetId, vpcId, cidr, zones, tags } = command
  const { networks } = ground
  const vpc = ownVpc(ground, command, vpcId)
  if (E.isLeft(vpc)) return vpc
  const range = parseCidr(cidr)
  const whole = parseCidr(vpc.right.cidr)
  if (range === undefined || whole === undefined || !hasFitSize(cidr) || !isWithin(range, whole)) {
    return refused({ _tag: 'CidrUnfit', resource: 'subnet', cidr })
  }
  const siblings = Object.values(networks.subnets).filter((subnet) => subnet.vpcId === vpcId)
  const conflicts = siblings.some((subnet) => overlaps(range, parseCidr(subnet.cidr) ?? range))
  if (conflicts) return refused({ _tag: 'SubnetConflict', cidr })
  const wanted = command.availabilityZone ?? zones[0]
  const availabilityZone = zones.find((zone) => zone === wanted)
  if (availabilityZone === undefined) {
    return refused({ _tag: 'ZoneUnknown', availabilityZone: wanted ?? '', known: zones })
  }
  const full = overLimit('subnet', siblings.length + 1)
  return full ?? events({ type: 'SubnetCreated', account, region, subnetId, vpcId, cidr, availabilityZone, tags })
}

/** A subnet that contains an HSM's network interface cannot be deleted. */
export const decideDeleteSubnet = (
  command: CommandOf<'DeleteSubnet'>,
  { networks, plane }: NetworkContext,
): NetworkDecision => {
  const { subnetId } = command
  const subnet = ownOf(networks.subnets, command, 'subnet', subnetId)
  if (E.isLeft(subnet)) return subnet
  const isHeld = allClusters(plane)
    .flatMap(hsmsOf)
    .some(({ place }) => place.subnetId === subnetId)
  return isHeld || isNeeded(networks, subnetId)
    ? inUse('subnet', subnetId)
    : events({ type: 'SubnetDeleted', subnetId })
}
