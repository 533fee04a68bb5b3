import * as E from 'fp-ts/lib/Either.js'
import { refuse } from '@hsmlab/aws-front'
import { toAwsTags } from '@hsmlab/aws-kit'
import { drawEc2Id, type Gateway, isOf, type NetworkRequest, type Networks } from '@hsmlab/domain/cluster'
import { changeNetwork, returnTrue, viewIfFound } from './changed.ts'
import { selectPage, type Kind, pageResponse } from './described.ts'
import { type Ec2Call, networksOf, type OperationHandler, tagsIn } from './ec2-call.ts'
import type { FilterValues } from './filters.ts'
import { idFor } from './token-id.ts'
import type * as aws from '../model.ts'

export const gatewaysIn = (call: Ec2Call, prefix: string): ReadonlyArray<Gateway> =>
  Object.values(networksOf(call).gateways ?? {}).filter(
    (gateway) => gateway.gatewayId.startsWith(prefix) && isOf(call.accountRegion)(gateway),
  )

export const needOf = ({ needs }: Gateway, prefix: string): string | undefined =>
  needs.find((id) => id.startsWith(prefix))

export const gatewayKind = (
  ids: ReadonlyArray<string> | undefined,
  missing: string,
  filters: FilterValues<Gateway>,
): Kind<Gateway> => ({ ids, missing, filters, idOf: ({ gatewayId }) => gatewayId })

/** EC2 reports `available` for an attached internet gateway, which its model does not list. */
const ATTACHED = 'available' as 'attached'

const internetGatewayView = ({ account, gatewayId, needs, tags }: Gateway): aws.InternetGateway => ({
  InternetGatewayId: gatewayId,
  OwnerId: account,
  Attachments: needs.map((vpcId) => ({ VpcId: vpcId, State: ATTACHED })),
  Tags: toAwsTags(tags),
})

export const createInternetGateway: OperationHandler<'CreateInternetGateway'> = (call, input) => {
  const gatewayId = drawEc2Id(call.random, 'igw')
  const request: NetworkRequest = { type: 'CreateGateway', gatewayId, needs: [], facts: {}, tags: tagsIn(input) }
  return changeNetwork(call, request, ({ gateways = {} }) => ({
    InternetGateway: viewIfFound(gateways[gatewayId], internetGatewayView),
  }))
}

export const describeInternetGateways: OperationHandler<'DescribeInternetGateways'> = async (call, input) => {
  const filters: FilterValues<Gateway> = {
    'internet-gateway-id': ({ gatewayId }) => gatewayId,
    'attachment.vpc-id': ({ needs }) => needs,
    'attachment.state': ({ needs }) => needs.map(() => ATTACHED),
    'owner-id': ({ account }) => account,
  }
  const kind = gatewayKind(input.InternetGatewayIds, 'InvalidInternetGatewayID.NotFound', filters)
  return pageResponse('InternetGateways', selectPage(input, gatewaysIn(call, 'igw-'), kind, internetGatewayView))
}

export const attachInternetGateway: OperationHandler<'AttachInternetGateway'> = (call, input) =>
  changeNetwork(call, { type: 'AttachGateway', gatewayId: input.InternetGatewayId, vpcId: input.VpcId }, returnTrue)

export const detachInternetGateway: OperationHandler<'DetachInternetGateway'> = (call, input) =>
  changeNetwork(call, { type: 'DetachGateway', gatewayId: input.InternetGatewayId, vpcId: input.VpcId }, returnTrue)

export const deleteInternetGateway: OperationHandler<'DeleteInternetGateway'> = (
  call,
  { InternetGatewayId: gatewayId },
) => changeNetwork(call, { type: 'DeleteGateway', gatewayId }, returnTrue)

const vpcOf = (gateway: Gateway, { subnets }: Networks): string =>
  subnets[needOf(gateway, 'subnet-') ?? '']?.vpcId ?? ''

const natView =
  (networks: Networks) =>
  (gateway: Gateway): aws.NatGateway => {
    const { gatewayId, facts, createdAt, tags } = gateway
    const allocationId = needOf(gateway, 'eipalloc-')
    const address = { PrivateIp: facts['privateIp'], IsPrimary: true, Status: 'succeeded' } as const
    const publicIp = networks.gateways?.[allocationId ?? '']?.facts['publicIp']
    return {
      NatGatewayId: gatewayId,
      SubnetId: needOf(gateway, 'subnet-'),
      VpcId: vpcOf(gateway, networks),
      State: 'available',
      ConnectivityType: facts['connectivityType'] as 'private' | 'public' | undefined,
      CreateTime: createdAt,
      NatGatewayAddresses: [
        allocationId === undefined ? address : { ...address, AllocationId: allocationId, PublicIp: publicIp },
      ],
      Tags: toAwsTags(tags),
    }
  }

/** A NAT gateway gets an address near the end of its subnet, because HSMs get the first addresses. */
const NAT_HOST = 3

const lastAddresses = (cidr: string): string => {
  const [base = '', length = '24'] = cidr.split('/')
  const start = base.split('.').reduce((value, octet) => value * 256 + Number(octet), 0)
  const address = start + 2 ** (32 - Number(length)) - NAT_HOST
  return [24, 16, 8, 0].map((shift) => Math.floor(address / 2 ** shift) % 256).join('.')
}

export const createNatGateway: OperationHandler<'CreateNatGateway'> = async (call, input) => {
  const gatewayId = idFor(call, 'nat', input.ClientToken)
  const view = (networks: Networks) => ({
    ClientToken: input.ClientToken,
    NatGateway: viewIfFound(networks.gateways?.[gatewayId], natView(networks)),
  })
  if (networksOf(call).gateways?.[gatewayId] !== undefined) return E.right(view(networksOf(call)))
  const { SubnetId: subnetId, AllocationId: allocationId, ConnectivityType: connectivityType = 'public' } = input
  if (subnetId === undefined) {
    return refuse('MissingParameter', 'The request must contain the parameter subnetId')
  }
  if ((connectivityType === 'public') !== (allocationId !== undefined)) {
    const message = 'A public NAT gateway needs an AllocationId, and a private one can have none.'
    return refuse('InvalidParameterCombination', message)
  }
  const cidr = networksOf(call).subnets[subnetId]?.cidr ?? ''
  const request: NetworkRequest = {
    type: 'CreateGateway',
    gatewayId,
    needs: allocationId === undefined ? [subnetId] : [subnetId, allocationId],
    facts: { connectivityType, privateIp: input.PrivateIpAddress ?? lastAddresses(cidr) },
    tags: tagsIn(input),
  }
  return changeNetwork(call, request, view)
}

export const describeNatGateways: OperationHandler<'DescribeNatGateways'> = async (call, input) => {
  const networks = networksOf(call)
  const filters: FilterValues<Gateway> = {
    'nat-gateway-id': ({ gatewayId }) => gatewayId,
    'subnet-id': (gateway) => needOf(gateway, 'subnet-') ?? [],
    'vpc-id': (gateway) => vpcOf(gateway, networks),
    state: () => 'available',
  }
  const kind = gatewayKind(input.NatGatewayIds, 'NatGatewayNotFound', filters)
  const wanted = { ...input, Filters: input.Filter }
  return pageResponse('NatGateways', selectPage(wanted, gatewaysIn(call, 'nat-'), kind, natView(networks)))
}

/** The gateway disappears immediately, whereas AWS lists it as `deleted` for an hour. */
export const deleteNatGateway: OperationHandler<'DeleteNatGateway'> = (call, { NatGatewayId }) =>
  changeNetwork(call, { type: 'DeleteGateway', gatewayId: NatGatewayId }, () => ({ NatGatewayId }))
