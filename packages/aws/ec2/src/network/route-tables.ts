import * as E from 'fp-ts/lib/Either.js'
import { refuse } from '@hsmlab/aws-front'
import { toAwsTags } from '@hsmlab/aws-kit'
import {
  associationsIn,
  drawEc2Id,
  isOf,
  type NetworkRequest,
  type Networks,
  type Route,
  type RouteTable,
} from '@hsmlab/domain/cluster'
import { changeNetwork, returnTrue, viewIfFound } from './changed.ts'
import { selectPage, pageResponse } from './described.ts'
import { networksOf, type OperationHandler, tagsIn } from './ec2-call.ts'
import type { FilterValues } from './filters.ts'
import type * as aws from '../model.ts'
import { tidyCidr } from './tidy-cidr.ts'
import { idFor } from './token-id.ts'

const LOCAL = 'local'
const ASSOCIATED = { State: 'associated' } as const

const isActive = (
  { peerings, gateways = {} }: Networks,
  vpcId: string,
  { peeringId, gatewayId = '' }: Route,
): boolean => {
  if (peeringId !== undefined) return peerings[peeringId]?.status === 'active'
  const gateway = gateways[gatewayId]
  return gateway !== undefined && (!gatewayId.startsWith('igw-') || gateway.needs.includes(vpcId))
}

/** EC2 has a member for each kind of target. */
const targetView = ({ peeringId, gatewayId = '' }: Route): aws.Route => {
  if (peeringId !== undefined) return { VpcPeeringConnectionId: peeringId }
  return gatewayId.startsWith('nat-') ? { NatGatewayId: gatewayId } : { GatewayId: gatewayId }
}

const associationsOf = (networks: Networks, { vpcId, routeTableId }: RouteTable) =>
  associationsIn(networks, vpcId).filter((one) => one.routeTableId === routeTableId)

const routeTableView =
  (networks: Networks) =>
  (table: RouteTable): aws.RouteTable => {
    const { account, routeTableId, vpcId, routes, tags = [] } = table
    const localRoute = {
      DestinationCidrBlock: networks.vpcs[vpcId]?.cidr ?? '',
      GatewayId: LOCAL,
      State: 'active',
      Origin: 'CreateRouteTable',
    } as const
    return {
      RouteTableId: routeTableId,
      VpcId: vpcId,
      OwnerId: account,
      Routes: [
        localRoute,
        ...routes.map((route): aws.Route => ({
          DestinationCidrBlock: route.cidr,
          ...targetView(route),
          State: isActive(networks, vpcId, route) ? 'active' : 'blackhole',
          Origin: 'CreateRoute',
        })),
      ],
      Associations: associationsOf(networks, table).map(({ associationId, subnetId }) => ({
        RouteTableAssociationId: associationId,
        RouteTableId: routeTableId,
        SubnetId: subnetId,
        Main: subnetId === undefined,
        AssociationState: ASSOCIATED,
      })),
      PropagatingVgws: [],
      Tags: toAwsTags(tags),
    }
  }

export const describeRouteTables: OperationHandler<'DescribeRouteTables'> = async (call, input) => {
  const networks = networksOf(call)
  const all = Object.values(networks.routeTables)
    .filter(isOf(call.accountRegion))
    .map((table) => ({ tags: [], ...table }))
  const associations = (table: RouteTable) => associationsOf(networks, table)
  const present = (texts: ReadonlyArray<string | undefined>) => texts.filter((text) => text !== undefined)
  const filters: FilterValues<RouteTable> = {
    'route-table-id': ({ routeTableId }) => routeTableId,
    'vpc-id': ({ vpcId }) => vpcId,
    'owner-id': ({ account }) => account,
    'association.main': (table) => associations(table).map(({ subnetId }) => String(subnetId === undefined)),
    'association.subnet-id': (table) => present(associations(table).map(({ subnetId }) => subnetId)),
    'association.route-table-association-id': (table) => associations(table).map(({ associationId }) => associationId),
    'association.route-table-id': (table) => associations(table).map(({ routeTableId }) => routeTableId),
    'association.gateway-id': () => [],
    'route.destination-cidr-block': ({ vpcId, routes }) => [
      networks.vpcs[vpcId]?.cidr ?? '',
      ...routes.map(({ cidr }) => cidr),
    ],
    'route.vpc-peering-connection-id': ({ routes }) => present(routes.map(({ peeringId }) => peeringId)),
    'route.gateway-id': ({ routes }) => [
      LOCAL,
      ...present(routes.map(({ gatewayId }) => gatewayId)).filter((id) => id.startsWith('igw-')),
    ],
    'route.nat-gateway-id': ({ routes }) =>
      present(routes.map(({ gatewayId }) => gatewayId)).filter((id) => id.startsWith('nat-')),
    'route.origin': ({ routes }) => ['CreateRouteTable', ...routes.map(() => 'CreateRoute')],
    'route.state': ({ vpcId, routes }) => [
      'active',
      ...routes.map((route) => (isActive(networks, vpcId, route) ? 'active' : 'blackhole')),
    ],
  }
  const idOf = ({ routeTableId }: RouteTable): string => routeTableId
  const kind = { ids: input.RouteTableIds, missing: 'InvalidRouteTableID.NotFound', filters, idOf }
  return pageResponse('RouteTables', selectPage(input, all, kind, routeTableView(networks)))
}

export const createRouteTable: OperationHandler<'CreateRouteTable'> = async (call, input) => {
  const routeTableId = idFor(call, 'rtb', input.ClientToken)
  const request = { type: 'CreateRouteTable', routeTableId, vpcId: input.VpcId, tags: tagsIn(input) } as const
  const view = (networks: Networks) => ({
    ClientToken: input.ClientToken,
    RouteTable: viewIfFound(networks.routeTables[routeTableId], routeTableView(networks)),
  })
  const before = view(networksOf(call))
  return before.RouteTable === undefined ? changeNetwork(call, request, view) : E.right(before)
}

export const deleteRouteTable: OperationHandler<'DeleteRouteTable'> = (call, { RouteTableId: routeTableId }) =>
  changeNetwork(call, { type: 'DeleteRouteTable', routeTableId }, returnTrue)

export const associateRouteTable: OperationHandler<'AssociateRouteTable'> = async (call, input) => {
  const { RouteTableId: routeTableId, SubnetId: subnetId } = input
  if (subnetId === undefined) {
    const message = 'Route tables serve subnets here, and no gateways: name a SubnetId.'
    return refuse('InvalidParameterValue', message)
  }
  const associationId = drawEc2Id(call.random, 'rtbassoc')
  const request = { type: 'AssociateRouteTable', associationId, routeTableId, subnetId } as const
  return changeNetwork(call, request, () => ({ AssociationId: associationId, AssociationState: ASSOCIATED }))
}

export const replaceRouteTableAssociation: OperationHandler<'ReplaceRouteTableAssociation'> = (call, input) => {
  const newId = drawEc2Id(call.random, 'rtbassoc')
  const { AssociationId: associationId, RouteTableId: routeTableId } = input
  const request: NetworkRequest = { type: 'ReplaceRouteTableAssociation', associationId, newId, routeTableId }
  return changeNetwork(call, request, () => ({ NewAssociationId: newId, AssociationState: ASSOCIATED }))
}

export const disassociateRouteTable: OperationHandler<'DisassociateRouteTable'> = (
  call,
  { AssociationId: associationId },
) => changeNetwork(call, { type: 'DisassociateRouteTable', associationId }, returnTrue)

const OTHER_TARGETS = [
  'CarrierGatewayId',
  'CoreNetworkArn',
  'EgressOnlyInternetGatewayId',
  'InstanceId',
  'LocalGatewayId',
  'NetworkInterfaceId',
  'TransitGatewayId',
  'VpcEndpointId',
] as const

/** The error message for a route that hsmlab does not support. */
const routeFault = (input: aws.CreateRouteRequest): string | undefined => {
  const other = OTHER_TARGETS.find((name) => input[name] !== undefined)
  if (other !== undefined) {
    return `Routes lead to internet gateways, NAT gateways and peering connections here, not to a ${other}.`
  }
  return input.DestinationCidrBlock === undefined
    ? 'A route needs a DestinationCidrBlock. IPv6 ranges and prefix lists are not here: leave out such routes.'
    : undefined
}

const setRoute =
  (replaces: boolean): OperationHandler<'CreateRoute' | 'ReplaceRoute'> =>
  async (call, input) => {
    const fault = routeFault(input)
    if (fault !== undefined) return refuse('InvalidParameterValue', fault)
    const { RouteTableId: routeTableId, DestinationCidrBlock: cidr = '', VpcPeeringConnectionId: peeringId } = input
    const gatewayId = input.GatewayId ?? input.NatGatewayId
    if (peeringId === undefined && gatewayId === undefined) {
      return refuse('MissingParameter', 'The request must contain exactly one target, such as a gatewayId')
    }
    const target = peeringId === undefined ? { gatewayId: gatewayId ?? '' } : { peeringId }
    return changeNetwork(
      call,
      { type: 'CreateRoute', routeTableId, cidr: tidyCidr(cidr), replaces, ...target },
      returnTrue,
    )
  }

export const createRoute = setRoute(false)
export const replaceRoute = setRoute(true)

export const deleteRoute: OperationHandler<'DeleteRoute'> = (
  call,
  { RouteTableId: routeTableId, DestinationCidrBlock: cidr = '' },
) => changeNetwork(call, { type: 'DeleteRoute', routeTableId, cidr: tidyCidr(cidr) }, returnTrue)
