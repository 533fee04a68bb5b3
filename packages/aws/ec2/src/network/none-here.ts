import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { ec2Page, type DescribeRequest } from './described.ts'

/** The response's list member, the request's id parameter, and the error code for an unknown id. */
type Kind = readonly [list: string, ids: string, missing: string]

/** Resource types that inventory tools list, but that hsmlab cannot create. Their lists are always empty. */
export const NONE_HERE = {
  DescribeCarrierGateways: ['CarrierGateways', 'CarrierGatewayIds', 'InvalidCarrierGatewayID.NotFound'],
  DescribeCustomerGateways: ['CustomerGateways', 'CustomerGatewayIds', 'InvalidCustomerGatewayID.NotFound'],
  DescribeDhcpOptions: ['DhcpOptions', 'DhcpOptionsIds', 'InvalidDhcpOptionID.NotFound'],
  DescribeEgressOnlyInternetGateways: [
    'EgressOnlyInternetGateways',
    'EgressOnlyInternetGatewayIds',
    'InvalidGatewayID.NotFound',
  ],
  DescribeFlowLogs: ['FlowLogs', 'FlowLogIds', 'InvalidFlowLogId.NotFound'],
  DescribeHosts: ['Hosts', 'HostIds', 'InvalidHostID.NotFound'],
  DescribeLaunchTemplates: ['LaunchTemplates', 'LaunchTemplateIds', 'InvalidLaunchTemplateId.NotFound'],
  DescribeManagedPrefixLists: ['PrefixLists', 'PrefixListIds', 'InvalidPrefixListID.NotFound'],
  DescribePlacementGroups: ['PlacementGroups', 'GroupNames', 'InvalidPlacementGroup.Unknown'],
  DescribePrefixLists: ['PrefixLists', 'PrefixListIds', 'InvalidPrefixListId.NotFound'],
  DescribeReservedInstances: ['ReservedInstances', 'ReservedInstancesIds', 'InvalidReservationID.NotFound'],
  DescribeSpotInstanceRequests: [
    'SpotInstanceRequests',
    'SpotInstanceRequestIds',
    'InvalidSpotInstanceRequestID.NotFound',
  ],
  DescribeTransitGatewayAttachments: [
    'TransitGatewayAttachments',
    'TransitGatewayAttachmentIds',
    'InvalidTransitGatewayAttachmentID.NotFound',
  ],
  DescribeTransitGatewayVpcAttachments: [
    'TransitGatewayVpcAttachments',
    'TransitGatewayAttachmentIds',
    'InvalidTransitGatewayAttachmentID.NotFound',
  ],
  DescribeTransitGateways: ['TransitGateways', 'TransitGatewayIds', 'InvalidTransitGatewayID.NotFound'],
  DescribeVpcEndpoints: ['VpcEndpoints', 'VpcEndpointIds', 'InvalidVpcEndpointId.NotFound'],
  DescribeVpnConnections: ['VpnConnections', 'VpnConnectionIds', 'InvalidVpnConnectionID.NotFound'],
  DescribeVpnGateways: ['VpnGateways', 'VpnGatewayIds', 'InvalidVpnGatewayID.NotFound'],
} as const satisfies Readonly<Record<string, Kind>>

export const describeNone =
  ([list, ids, missing]: Kind) =>
  (input: DescribeRequest): Outcome<Readonly<Record<string, unknown>>> => {
    const [named] = (input as Readonly<Record<string, ReadonlyArray<string> | undefined>>)[ids] ?? []
    if (named !== undefined) return refuse(missing, `The ID '${named}' does not exist`)
    const page = ec2Page(input, () => [], list)
    return E.isLeft(page) ? page : E.right({ [list]: [] })
  }
