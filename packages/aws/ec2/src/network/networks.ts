import { refuse } from '@hsmlab/aws-front'
import { drawEc2Id, type NetworkRequest, zonesOf } from '@hsmlab/domain/cluster'
import { changeNetwork, returnTrue, viewIfFound } from './changed.ts'
import { type OperationHandler, tagsIn } from './ec2-call.ts'
import type { CreateSubnetRequest, CreateVpcRequest } from '../model.ts'
import { tidyCidr } from './tidy-cidr.ts'
import { peeringView, subnetView, vpcView } from './views.ts'
import { zoneIdOf } from './zones.ts'

const NOT_HERE = ['Ipv6CidrBlock', 'Ipv6IpamPoolId', 'Ipv6Pool', 'Ipv4IpamPoolId', 'OutpostArn'] as const

/** The error message for VPC and subnet options that AWS supports and hsmlab does not. */
const rangeFault = (input: Partial<CreateVpcRequest & CreateSubnetRequest>): string | undefined => {
  const other = NOT_HERE.find((name) => input[name] !== undefined)
  if (other !== undefined)
    return `Networks have IPv4 ranges of one's own here: ${other} cannot be set. Leave it out, and give a CidrBlock.`
  return input.AmazonProvidedIpv6CidrBlock === true || input.Ipv6Native === true
    ? 'Networks have IPv4 alone here: leave out the IPv6 range. In Terraform, set assign_generated_ipv6_cidr_block or enable_ipv6 to false.'
    : undefined
}

export const createVpc: OperationHandler<'CreateVpc'> = async (call, input) => {
  const fault = rangeFault(input)
  if (fault !== undefined) return refuse('InvalidParameterValue', fault)
  const { CidrBlock: cidr, InstanceTenancy: instanceTenancy = 'default' } = input
  if (cidr === undefined) {
    return refuse('MissingParameter', 'The request must contain the parameter CidrBlock')
  }
  const vpcId = drawEc2Id(call.random, 'vpc')
  const settings = instanceTenancy === 'default' ? {} : { instanceTenancy }
  return changeNetwork(
    call,
    { type: 'CreateVpc', vpcId, cidr: tidyCidr(cidr), tags: tagsIn(input), settings },
    ({ vpcs }) => ({
      Vpc: viewIfFound(vpcs[vpcId], vpcView),
    }),
  )
}

export const createSubnet: OperationHandler<'CreateSubnet'> = async (call, input) => {
  const { accountRegion, random } = call
  const fault = rangeFault(input)
  if (fault !== undefined) return refuse('InvalidParameterValue', fault)
  const { VpcId: vpcId, CidrBlock: cidr, AvailabilityZone: zone, AvailabilityZoneId: zoneId } = input
  if (cidr === undefined) {
    return refuse('MissingParameter', 'The request must contain the parameter CidrBlock')
  }
  const zones = zonesOf(accountRegion.region)
  const subnetId = drawEc2Id(random, 'subnet')
  const byId = zoneId === undefined ? undefined : (zones.find((one) => zoneIdOf(one) === zoneId) ?? zoneId)
  const request: NetworkRequest = {
    type: 'CreateSubnet',
    subnetId,
    vpcId,
    cidr: tidyCidr(cidr),
    availabilityZone: zone ?? byId,
    zones,
    tags: tagsIn(input),
  }
  return changeNetwork(call, request, ({ subnets }) => ({
    Subnet: viewIfFound(subnets[subnetId], (one) => subnetView(one, 0)),
  }))
}

/** The other VPC is in the same account and Region unless the request says otherwise. */
export const createVpcPeeringConnection: OperationHandler<'CreateVpcPeeringConnection'> = async (call, input) => {
  const { accountRegion, random } = call
  const {
    VpcId: vpcId,
    PeerVpcId: peerId,
    PeerOwnerId: account = accountRegion.account,
    PeerRegion: region = accountRegion.region,
  } = input
  if (peerId === undefined) {
    return refuse('MissingParameter', 'The request must contain the parameter PeerVpcId')
  }
  const peeringId = drawEc2Id(random, 'pcx')
  const peer = { account, region, vpcId: peerId }
  const request = { type: 'CreateVpcPeeringConnection', peeringId, vpcId, peer, tags: tagsIn(input) } as const
  return changeNetwork(call, request, ({ peerings }) => ({
    VpcPeeringConnection: viewIfFound(peerings[peeringId], peeringView),
  }))
}

export const acceptVpcPeeringConnection: OperationHandler<'AcceptVpcPeeringConnection'> = (call, input) => {
  const peeringId = input.VpcPeeringConnectionId
  return changeNetwork(call, { type: 'AcceptVpcPeeringConnection', peeringId }, ({ peerings }) => ({
    VpcPeeringConnection: viewIfFound(peerings[peeringId], peeringView),
  }))
}

export const deleteVpc: OperationHandler<'DeleteVpc'> = (call, { VpcId: vpcId }) =>
  changeNetwork(call, { type: 'DeleteVpc', vpcId }, returnTrue)

export const deleteSubnet: OperationHandler<'DeleteSubnet'> = (call, { SubnetId: subnetId }) =>
  changeNetwork(call, { type: 'DeleteSubnet', subnetId }, returnTrue)

export const deleteVpcPeeringConnection: OperationHandler<'DeleteVpcPeeringConnection'> = (call, input) =>
  changeNetwork(call, { type: 'DeleteVpcPeeringConnection', peeringId: input.VpcPeeringConnectionId }, returnTrue)
