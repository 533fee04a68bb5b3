import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { toAwsTags } from '@hsmlab/aws-kit'
import {
  addressIn,
  type Cluster,
  type Gateway,
  hostIn,
  type Hsm,
  hsmsOf,
  isOf,
  type NetworkRequest,
  type Networks,
  nextHost,
  type OwnedSubnet,
  takenHosts,
} from '@hsmlab/domain/cluster'
import { changeNetwork, returnTrue, viewIfFound } from './changed.ts'
import { selectPage, pageResponse } from './described.ts'
import { type Ec2Call, networksOf, type OperationHandler, tagsIn } from './ec2-call.ts'
import type { FilterValues } from './filters.ts'
import { idFor } from './token-id.ts'
import type * as aws from '../model.ts'

type InterfaceFields = Readonly<{
  eniId: string
  address: string
  subnet: Readonly<{ subnetId: string; vpcId: string; availabilityZone: string; region: string }>
  account: string
  groups: ReadonlyArray<string>
  description: string
  /** An AWS service created the interface and manages it. */
  isManaged: boolean
  tags: Gateway['tags']
}>

/** A locally administered MAC address that ends with the last digits of the interface's id. */
export const macAddressOf = (eniId: string): string => `02:${eniId.slice(-10).replaceAll(/(..)(?!$)/g, '$1:')}`

const viewOf = (call: Ec2Call, one: InterfaceFields): aws.NetworkInterface => {
  const { eniId, address, subnet, account, groups, description, isManaged, tags } = one
  const all = networksOf(call).groups
  const name = `ip-${address.replaceAll('.', '-')}.${subnet.region}.compute.internal`
  return {
    NetworkInterfaceId: eniId,
    SubnetId: subnet.subnetId,
    VpcId: subnet.vpcId,
    AvailabilityZone: subnet.availabilityZone,
    Description: description,
    OwnerId: account,
    RequesterManaged: isManaged,
    Status: isManaged ? 'in-use' : 'available',
    MacAddress: macAddressOf(eniId),
    PrivateIpAddress: address,
    PrivateDnsName: name,
    SourceDestCheck: true,
    Groups: groups.map((id) => ({ GroupId: id, GroupName: all[id]?.name ?? '' })),
    InterfaceType: 'interface',
    Ipv6Addresses: [],
    PrivateIpAddresses: [{ PrivateIpAddress: address, PrivateDnsName: name, Primary: true }],
    TagSet: toAwsTags(tags),
  }
}

/** The HSM runs in a VPC of AWS. The customer sees only this interface, which AWS manages. */
const ofHsm = ({ vpcId, region, account, securityGroup }: Cluster, { hsmId, place }: Hsm): InterfaceFields => ({
  eniId: place.eniId,
  address: place.eniIp,
  subnet: { subnetId: place.subnetId, vpcId, availabilityZone: place.availabilityZone, region },
  account,
  groups: [securityGroup],
  description: `CloudHSM network interface of ${hsmId}`,
  isManaged: true,
  tags: [],
})

const made = (call: Ec2Call, { gatewayId, needs, facts, account, tags }: Gateway): InterfaceFields | undefined => {
  const subnet = needs.map((id) => networksOf(call).subnets[id]).find((found) => found !== undefined)
  const { privateIpAddress: address = '', description = '', isManaged } = facts
  const groups = needs.filter((id) => id.startsWith('sg-'))
  return (
    subnet && { eniId: gatewayId, address, subnet, account, groups, description, isManaged: isManaged === 'true', tags }
  )
}

const allOf = (call: Ec2Call): ReadonlyArray<aws.NetworkInterface> => {
  const own = Object.values(networksOf(call).gateways ?? {}).filter(
    (one) => one.gatewayId.startsWith('eni-') && isOf(call.accountRegion)(one),
  )
  const clusters = call.controller.clusters(call.accountRegion)
  const selected = [
    ...clusters.flatMap((cluster) => hsmsOf(cluster).map((hsm) => ofHsm(cluster, hsm))),
    ...own.flatMap((one) => made(call, one) ?? []),
  ]
  return selected.map((one) => viewOf(call, one))
}

/** The interfaces in `all` that a request selects. */
export const chooseInterfaces = (
  input: aws.DescribeNetworkInterfacesRequest,
  all: ReadonlyArray<aws.NetworkInterface>,
): Outcome<aws.DescribeNetworkInterfacesResult> => {
  const filters: FilterValues<aws.NetworkInterface> = {
    'network-interface-id': ({ NetworkInterfaceId: id = '' }) => id,
    'subnet-id': ({ SubnetId: id = '' }) => id,
    'vpc-id': ({ VpcId: id = '' }) => id,
    'group-id': ({ Groups: groups = [] }) => groups.map(({ GroupId: id = '' }) => id),
    'group-name': ({ Groups: groups = [] }) => groups.map(({ GroupName: name = '' }) => name),
    'availability-zone': ({ AvailabilityZone: zone = '' }) => zone,
    'private-ip-address': ({ PrivateIpAddress: address = '' }) => address,
    'addresses.private-ip-address': ({ PrivateIpAddress: address = '' }) => address,
    description: ({ Description: description = '' }) => description,
    'association.public-ip': ({ Association }) => Association?.PublicIp ?? [],
    'attachment.attachment-id': ({ Attachment }) => Attachment?.AttachmentId ?? [],
    'attachment.device-index': ({ Attachment }) => Attachment?.DeviceIndex?.toString() ?? [],
    'attachment.instance-id': ({ Attachment }) => Attachment?.InstanceId ?? [],
    'attachment.instance-owner-id': ({ Attachment }) => Attachment?.InstanceOwnerId ?? [],
    'attachment.status': ({ Attachment }) => Attachment?.Status ?? [],
    'interface-type': () => 'interface',
    'requester-managed': ({ RequesterManaged: isManaged }) => String(isManaged),
    'owner-id': ({ OwnerId: id = '' }) => id,
    status: ({ Status: status = '' }) => status,
  }
  const kind = {
    ids: input.NetworkInterfaceIds,
    missing: 'InvalidNetworkInterfaceID.NotFound',
    filters,
    idOf: ({ NetworkInterfaceId: id = '' }: aws.NetworkInterface) => id,
  }
  return pageResponse(
    'NetworkInterfaces',
    selectPage(input, all, kind, (one) => one),
  )
}

export const describeNetworkInterfaces: OperationHandler<'DescribeNetworkInterfaces'> = async (call, input) =>
  chooseInterfaces(input, allOf(call))

/** The first addresses of a subnet are for HSMs. */
const LOW_HOSTS = 32

/** Interfaces get the last free addresses of a subnet, and HSMs the first ones. */
const addressFor = ({ controller }: Ec2Call, subnet: OwnedSubnet, requested: string | undefined) => {
  const { plane } = controller.state()
  const place = { ...subnet, networkPrefix: '' }
  const taken = takenHosts(plane, place)
  if (requested !== undefined) {
    const host = hostIn(place, requested)
    if (host === undefined)
      return refuse('InvalidParameterValue', `Address ${requested} does not fall within the subnet's address range`)
    return taken.has(host) ? refuse('InvalidIPAddress.InUse', `Address ${requested} is in use.`) : E.right(requested)
  }
  const free = nextHost(place, Math.max(LOW_HOSTS, 2 ** (32 - Number(subnet.cidr.split('/')[1])) - LOW_HOSTS), taken)
  return free === undefined
    ? refuse('InsufficientFreeAddressesInSubnet', `The subnet ${subnet.subnetId} has no free addresses.`)
    : E.right(addressIn(place, free))
}

export const requestedAddress = (input: aws.CreateNetworkInterfaceRequest): string | undefined =>
  input.PrivateIpAddress ?? input.PrivateIpAddresses?.[0]?.PrivateIpAddress

const SERVICE_ROLE = 'AWSServiceRoleFor'

export const createNetworkInterface: OperationHandler<'CreateNetworkInterface'> = async (call, input) => {
  const eniId = idFor(call, 'eni', input.ClientToken)
  const view = ({ gateways = {} }: Networks) => ({
    ClientToken: input.ClientToken,
    NetworkInterface: viewIfFound(gateways[eniId], (one) => {
      const selected = made(call, one)
      return selected === undefined ? {} : viewOf(call, selected)
    }),
  })
  const before = view(networksOf(call))
  if (before.NetworkInterface !== undefined) return E.right(before)
  if ((input.PrivateIpAddresses ?? []).some(({ PrivateIpAddress }) => PrivateIpAddress !== requestedAddress(input))) {
    const message = 'hsmlab does not have secondary IP addresses. Give one address in PrivateIpAddresses.'
    return refuse('InvalidParameterValue', message)
  }
  const subnet = networksOf(call).subnets[input.SubnetId]
  if (subnet === undefined) {
    return refuse('InvalidSubnetID.NotFound', `The subnet ID '${input.SubnetId}' does not exist`)
  }
  const address = addressFor(call, subnet, requestedAddress(input))
  if (E.isLeft(address)) return address
  const { Groups: groups = [], Description: description = '' } = input
  const isManaged = call.identity.kind === 'role' && call.identity.name.startsWith(SERVICE_ROLE)
  const request: NetworkRequest = {
    type: 'CreateGateway',
    gatewayId: eniId,
    needs: [input.SubnetId, ...groups],
    facts: { privateIpAddress: address.right, description, isManaged: String(isManaged) },
    tags: tagsIn(input),
  }
  return changeNetwork(call, request, view)
}

export const deleteNetworkInterface: OperationHandler<'DeleteNetworkInterface'> = (
  call,
  { NetworkInterfaceId: gatewayId },
) => changeNetwork(call, { type: 'DeleteGateway', gatewayId }, returnTrue)
