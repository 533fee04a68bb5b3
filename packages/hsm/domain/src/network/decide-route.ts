import * as E from 'fp-ts/lib/Either.js'
import { parseCidr } from '../cidr.ts'
import {
  type CommandOf,
  events,
  type NetworkContext,
  inUse,
  type NetworkDecision,
  notFound,
  overLimit,
  ownOf,
  ownVpc,
  refused,
} from './decision.ts'
import type { NetworkEvent, NetworkRejection } from './messages.ts'
import { isOf, type RouteTable } from './networks.ts'
import { kindOf } from './resources.ts'
import { associationsIn, findAssociation, firstTableId } from './route-tables.ts'

export const decideCreateTable = (command: CommandOf<'CreateRouteTable'>, ground: NetworkContext): NetworkDecision => {
  const { account, region, routeTableId, vpcId, tags } = command
  const vpc = ownVpc(ground, command, vpcId)
  if (E.isLeft(vpc)) return vpc
  const count = Object.values(ground.networks.routeTables).filter((table) => table.vpcId === vpcId).length
  const full = overLimit('routeTable', count + 1)
  return full ?? events({ type: 'RouteTableCreated', account, region, routeTableId, vpcId, tags })
}

export const decideDeleteTable = (
  command: CommandOf<'DeleteRouteTable'>,
  { networks }: NetworkContext,
): NetworkDecision => {
  const { routeTableId } = command
  const table = ownOf(networks.routeTables, command, 'routeTable', routeTableId)
  if (E.isLeft(table)) return table
  const { vpcId } = table.right
  const isHeld =
    routeTableId === firstTableId(vpcId) ||
    associationsIn(networks, vpcId).some((one) => one.routeTableId === routeTableId)
  return isHeld ? inUse('routeTable', routeTableId) : events({ type: 'RouteTableDeleted', routeTableId })
}

export const decideAssociate = (
  command: CommandOf<'AssociateRouteTable'>,
  { networks }: NetworkContext,
): NetworkDecision => {
  const { associationId, routeTableId, subnetId } = command
  const table = ownOf(networks.routeTables, command, 'routeTable', routeTableId)
  if (E.isLeft(table)) return table
  const subnet = ownOf(networks.subnets, command, 'subnet', subnetId)
  if (E.isLeft(subnet)) return subnet
  const { vpcId } = table.right
  if (subnet.right.vpcId !== vpcId) return notFound('subnet', subnetId)
  const known = associationsIn(networks, vpcId).find((one) => one.subnetId === subnetId)
  if (known !== undefined) return refused({ _tag: 'AlreadyAssociated', id: known.associationId, with: subnetId })
  return events({ type: 'RouteTableAssociated', associationId, routeTableId, subnetId })
}

export const decideReplaceAssociation = (
  command: CommandOf<'ReplaceRouteTableAssociation'>,
  { networks }: NetworkContext,
): NetworkDecision => {
  const { associationId, newId, routeTableId } = command
  const table = ownOf(networks.routeTables, command, 'routeTable', routeTableId)
  if (E.isLeft(table)) return table
  const known = associationsIn(networks, table.right.vpcId).find((one) => one.associationId === associationId)
  if (known === undefined) return notFound('routeAssociation', associationId)
  const { subnetId } = known
  const event = { type: 'RouteTableAssociated', associationId: newId, routeTableId } as const
  return events(subnetId === undefined ? event : { ...event, subnetId })
}

/** A VPC always has a main table, so the main association can be replaced but not removed. */
export const decideDisassociate = (
  command: CommandOf<'DisassociateRouteTable'>,
  { networks }: NetworkContext,
): NetworkDecision => {
  const { associationId } = command
  const known = findAssociation(networks, associationId)
  const table = known === undefined ? undefined : networks.routeTables[known.routeTableId]
  if (known === undefined || table === undefined || !isOf(command)(table)) {
    return notFound('routeAssociation', associationId)
  }
  if (known.subnetId === undefined) return refused({ _tag: 'MainAssociationStays', associationId })
  return events({ type: 'RouteTableDisassociated', associationId })
}

type CreateRoute = CommandOf<'CreateRoute'>

/** The route's target: a peering connection, the internet gateway or a NAT gateway of the VPC. */
const targetOf = (
  { routeTableId, cidr, peeringId, gatewayId = '' }: CreateRoute,
  { vpcId, account, region }: RouteTable,
  { networks }: NetworkContext,
): E.Either<NetworkRejection, NetworkEvent> => {
  if (peeringId !== undefined) {
    const peering = networks.peerings[peeringId]
    const joins = peering?.requester.vpcId === vpcId || peering?.accepter.vpcId === vpcId
    const isOpen = peering?.status === 'active' || peering?.status === 'pending-acceptance'
    return joins && isOpen
      ? E.right({ type: 'RouteCreated', routeTableId, cidr, peeringId })
      : notFound('peering', peeringId)
  }
  const gateway = networks.gateways?.[gatewayId]
  const places = gateway?.needs.map((id) => networks.subnets[id]?.vpcId ?? id) ?? []
  const leadsOn = ['internetGateway', 'natGateway'].includes(kindOf(gatewayId))
  return gateway !== undefined && isOf({ account, region })(gateway) && leadsOn && places.includes(vpcId)
    ? E.right({ type: 'GatewayRouteCreated', routeTableId, cidr, gatewayId })
    : notFound(kindOf(gatewayId), gatewayId)
}

export const decideCreateRoute = (command: CreateRoute, ground: NetworkContext): NetworkDecision => {
  const { routeTableId, cidr, replaces = false } = command
  const { networks } = ground
  const table = ownOf(networks.routeTables, command, 'routeTable', routeTableId)
  if (E.isLeft(table)) return table
  const { routes, vpcId } = table.right
  const target = targetOf(command, table.right, ground)
  if (E.isLeft(target)) return target
  if (parseCidr(cidr) === undefined) return refused({ _tag: 'CidrUnfit', resource: 'route', cidr })
  // The local route to the VPC itself always exists.
  const isLocal = networks.vpcs[vpcId]?.cidr === cidr
  const isKnown = routes.some((route) => route.cidr === cidr)
  if (replaces) {
    return isKnown
      ? events({ type: 'RouteDeleted', routeTableId, cidr }, target.right)
      : refused({ _tag: 'RouteNotFound', routeTableId, cidr })
  }
  if (isLocal || isKnown) return refused({ _tag: 'RouteExists', cidr })
  return overLimit('route', routes.length + 1) ?? events(target.right)
}

export const decideDeleteRoute = (command: CommandOf<'DeleteRoute'>, { networks }: NetworkContext): NetworkDecision => {
  const { routeTableId, cidr } = command
  const table = ownOf(networks.routeTables, command, 'routeTable', routeTableId)
  if (E.isLeft(table)) return table
  const isKnown = table.right.routes.some((route) => route.cidr === cidr)
  return isKnown
    ? events({ type: 'RouteDeleted', routeTableId, cidr })
    : refused({ _tag: 'RouteNotFound', routeTableId, cidr })
}
