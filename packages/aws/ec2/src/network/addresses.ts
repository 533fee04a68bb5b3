import * as E from 'fp-ts/lib/Either.js'
import { awsError, type Outcome, refuse } from '@hsmlab/aws-front'
import { toAwsTags } from '@hsmlab/aws-kit'
import { drawEc2Id, type Gateway, type NetworkRequest } from '@hsmlab/domain/cluster'
import { changeNetwork, returnTrue } from './changed.ts'
import { selectPage, pageResponse } from './described.ts'
import type { Ec2Call, OperationHandler } from './ec2-call.ts'
import { tagsIn } from './ec2-call.ts'
import type { FilterValues } from './filters.ts'
import { gatewayKind, gatewaysIn, needOf } from './gateways.ts'
import type { Address, DescribeAddressesRequest, DescribeAddressesResult } from '../model.ts'

/** TEST-NET-3 (RFC 5737): no host has these addresses. */
const PUBLIC_PREFIX = '203.0.113.'

const publicIpOf = ({ facts }: Gateway): string => facts['publicIp'] ?? ''

const freeAddress = (call: Ec2Call): string => {
  const taken = gatewaysIn(call, 'eipalloc-').map(publicIpOf)
  const first = call.random.bytes(1)[0] ?? 0
  const hosts = Array.from({ length: 254 }, (_, i) => `${PUBLIC_PREFIX}${((first + i) % 254) + 1}`)
  return hosts.find((address) => !taken.includes(address)) ?? `${PUBLIC_PREFIX}1`
}

export const allocateAddress: OperationHandler<'AllocateAddress'> = async (call, input) => {
  if (input.Domain === 'standard') {
    return refuse('InvalidParameterValue', 'Addresses are for VPCs: EC2-Classic no longer exists.')
  }
  const [allocationId, publicIp] = [drawEc2Id(call.random, 'eipalloc'), freeAddress(call)]
  const request: NetworkRequest = {
    type: 'CreateGateway',
    gatewayId: allocationId,
    needs: [],
    facts: { publicIp },
    tags: tagsIn(input),
  }
  return changeNetwork(call, request, () => ({
    AllocationId: allocationId,
    PublicIp: publicIp,
    Domain: 'vpc',
    PublicIpv4Pool: 'amazon',
    NetworkBorderGroup: call.accountRegion.region,
  }))
}

/** The NAT gateway that uses an address. */
const userOf = (call: Ec2Call, { gatewayId }: Gateway): Gateway | undefined =>
  gatewaysIn(call, 'nat-').find(({ needs }) => needs.includes(gatewayId))

const associationIdOf = ({ gatewayId }: Gateway): string => gatewayId.replace('eipalloc-', 'eipassoc-')

const FILTERS: FilterValues<Address> = {
  'allocation-id': ({ AllocationId = '' }) => AllocationId,
  'public-ip': ({ PublicIp = '' }) => PublicIp,
  domain: () => 'vpc',
  'association-id': ({ AssociationId }) => AssociationId ?? [],
  'network-border-group': ({ NetworkBorderGroup = '' }) => NetworkBorderGroup,
  'private-ip-address': ({ PrivateIpAddress }) => PrivateIpAddress ?? [],
  'instance-id': ({ InstanceId }) => InstanceId ?? [],
  'network-interface-id': ({ NetworkInterfaceId }) => NetworkInterfaceId ?? [],
}

/** The addresses in `own` that a request selects. */
export const chooseAddresses = (
  input: DescribeAddressesRequest,
  own: ReadonlyArray<Address>,
): Outcome<DescribeAddressesResult> => {
  const { PublicIps: named = [], AllocationIds: ids } = input
  const unknown = named.find((address) => !own.some(({ PublicIp }) => PublicIp === address))
  if (unknown !== undefined) return refuse('InvalidAddress.NotFound', `Address '${unknown}' not found.`)
  const all = named.length === 0 ? own : own.filter(({ PublicIp = '' }) => named.includes(PublicIp))
  const idOf = ({ AllocationId = '' }: Address): string => AllocationId
  const kind = { ids, missing: 'InvalidAllocationID.NotFound', filters: FILTERS, idOf }
  return pageResponse(
    'Addresses',
    selectPage(input, all, kind, (one) => one),
  )
}

export const describeAddresses: OperationHandler<'DescribeAddresses'> = async (call, input) => {
  const { region } = call.accountRegion
  const associationOf = (one: Gateway) => (userOf(call, one) === undefined ? undefined : associationIdOf(one))
  const view = (one: Gateway): Address => ({
    AllocationId: one.gatewayId,
    PublicIp: publicIpOf(one),
    Domain: 'vpc',
    AssociationId: associationOf(one),
    PrivateIpAddress: userOf(call, one)?.facts['privateIp'],
    PublicIpv4Pool: 'amazon',
    NetworkBorderGroup: region,
    Tags: toAwsTags(one.tags),
  })
  return chooseAddresses(input, gatewaysIn(call, 'eipalloc-').map(view))
}

/** No address has a domain name of its own. */
export const describeAddressesAttribute: OperationHandler<'DescribeAddressesAttribute'> = async (call, input) => {
  const kind = gatewayKind(input.AllocationIds, 'InvalidAllocationID.NotFound', {})
  const view = (one: Gateway) => ({ AllocationId: one.gatewayId, PublicIp: publicIpOf(one) })
  return pageResponse('Addresses', selectPage(input, gatewaysIn(call, 'eipalloc-'), kind, view))
}

export const releaseAddress: OperationHandler<'ReleaseAddress'> = async (call, { AllocationId: gatewayId }) => {
  if (gatewayId === undefined) {
    return refuse('MissingParameter', 'The request must contain the parameter AllocationId')
  }
  const user = gatewaysIn(call, 'nat-').find((one) => needOf(one, 'eipalloc-') === gatewayId)
  return user === undefined
    ? changeNetwork(call, { type: 'DeleteGateway', gatewayId }, returnTrue)
    : refuse('InvalidIPAddress.InUse', `Address ${gatewayId} is in use by ${user.gatewayId}.`)
}

/** A NAT gateway keeps its address until it is deleted. */
export const disassociateAddress: OperationHandler<'DisassociateAddress'> = async (
  call,
  { AssociationId: id = '' },
) => {
  const address = gatewaysIn(call, 'eipalloc-').find((one) => associationIdOf(one) === id)
  const nat = address === undefined ? undefined : userOf(call, address)
  return E.left(
    nat === undefined
      ? awsError('InvalidAssociationID.NotFound', `The association ID '${id}' does not exist`)
      : awsError('OperationNotPermitted', `${nat.gatewayId} uses the address. Delete that gateway first.`),
  )
}
