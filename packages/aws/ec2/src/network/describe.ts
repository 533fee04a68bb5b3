import { refuse } from '@hsmlab/aws-front'
import {
  type GroupRule,
  isOf,
  type OwnedSubnet,
  type SecurityGroup,
  subnetArn,
  takenHosts,
  usableSubnets,
} from '@hsmlab/domain/cluster'
import { selectPage, pageResponse } from './described.ts'
import { networksOf, type OperationHandler } from './ec2-call.ts'
import type { FilterValues } from './filters.ts'
import { groupView, peeringView, subnetView, vpcView } from './views.ts'
import { zoneIdOf } from './zones.ts'

export const describeVpcs: OperationHandler<'DescribeVpcs'> = async (call, input) => {
  const networks = networksOf(call)
  const shared = new Set(usableSubnets(networks, call.accountRegion).map(({ vpcId }) => vpcId))
  const all = Object.values(networks.vpcs).filter((vpc) => isOf(call.accountRegion)(vpc) || shared.has(vpc.vpcId))
  const filters: FilterValues<(typeof all)[number]> = {
    'vpc-id': ({ vpcId }) => vpcId,
    cidr: ({ cidr }) => cidr,
    'cidr-block-association.cidr-block': ({ cidr }) => cidr,
    'is-default': ({ isDefault }) => String(isDefault),
    isDefault: ({ isDefault }) => String(isDefault),
    'owner-id': ({ account }) => account,
    'dhcp-options-id': () => 'default',
    'cidr-block-association.state': () => 'associated',
    state: () => 'available',
  }
  const kind = { ids: input.VpcIds, missing: 'InvalidVpcID.NotFound', filters }
  return pageResponse('Vpcs', selectPage(input, all, { ...kind, idOf: ({ vpcId }) => vpcId }, vpcView))
}

export const describeSubnets: OperationHandler<'DescribeSubnets'> = async (call, input) => {
  const all = usableSubnets(networksOf(call), call.accountRegion)
  const filters: FilterValues<(typeof all)[number]> = {
    'subnet-id': ({ subnetId }) => subnetId,
    'vpc-id': ({ vpcId }) => vpcId,
    'cidr-block': ({ cidr }) => cidr,
    cidr: ({ cidr }) => cidr,
    cidrBlock: ({ cidr }) => cidr,
    'availability-zone': ({ availabilityZone }) => availabilityZone,
    availabilityZone: ({ availabilityZone }) => availabilityZone,
    'availability-zone-id': ({ availabilityZone }) => zoneIdOf(availabilityZone),
    'map-public-ip-on-launch': ({ settings }) => String(settings?.['mapPublicIpOnLaunch'] ?? false),
    'subnet-arn': subnetArn,
    defaultForAz: ({ isDefault }) => String(isDefault),
    'default-for-az': ({ isDefault }) => String(isDefault),
    'owner-id': ({ account }) => account,
    state: () => 'available',
  }
  const kind = { ids: input.SubnetIds, missing: 'InvalidSubnetID.NotFound', filters }
  const { plane } = call.controller.state()
  const nats = Object.values(networksOf(call).gateways ?? {}).filter(({ gatewayId }) => gatewayId.startsWith('nat-'))
  const usedIn = (subnet: OwnedSubnet): number =>
    takenHosts(plane, { ...subnet, networkPrefix: '' }).size +
    nats.filter(({ needs }) => needs.includes(subnet.subnetId)).length
  return pageResponse(
    'Subnets',
    selectPage(input, all, { ...kind, idOf: ({ subnetId }) => subnetId }, (one) => subnetView(one, usedIn(one))),
  )
}

/** Filters that select security groups by their rules. */
const ruleFilters = (prefix: string, isEgress: boolean): FilterValues<SecurityGroup> => {
  const of =
    (valueOf: (rule: GroupRule) => string | number | undefined) =>
    ({ rules }: SecurityGroup): ReadonlyArray<string> =>
      rules.flatMap((rule) => (rule.isEgress === isEgress ? [String(valueOf(rule) ?? '')] : []))
  return {
    [`${prefix}.cidr`]: of(({ peer }) => (peer.includes('/') && !peer.includes(':') ? peer : '')),
    [`${prefix}.ipv6-cidr`]: of(({ peer }) => (peer.includes(':') ? peer : '')),
    [`${prefix}.group-id`]: of(({ peer }) => (peer.includes('/') ? '' : peer)),
    [`${prefix}.from-port`]: of(({ fromPort }) => fromPort),
    [`${prefix}.to-port`]: of(({ toPort }) => toPort),
    [`${prefix}.protocol`]: of(({ protocol }) => protocol),
  }
}

export const describeSecurityGroups: OperationHandler<'DescribeSecurityGroups'> = async (call, input) => {
  const names = input.GroupNames ?? []
  const own = Object.values(networksOf(call).groups).filter(isOf(call.accountRegion))
  const unknown = names.find((name) => !own.some((group) => group.name === name))
  if (unknown !== undefined) {
    return refuse('InvalidGroup.NotFound', `The security group '${unknown}' does not exist`)
  }
  const all = names.length === 0 ? own : own.filter(({ name }) => names.includes(name))
  const filters: FilterValues<(typeof all)[number]> = {
    'group-id': ({ groupId }) => groupId,
    'group-name': ({ name }) => name,
    'vpc-id': ({ vpcId }) => vpcId,
    description: ({ description }) => description,
    'owner-id': ({ account }) => account,
    ...ruleFilters('ip-permission', false),
    ...ruleFilters('egress.ip-permission', true),
  }
  const kind = { ids: input.GroupIds, missing: 'InvalidGroup.NotFound', filters }
  return pageResponse('SecurityGroups', selectPage(input, all, { ...kind, idOf: ({ groupId }) => groupId }, groupView))
}

export const describeVpcPeeringConnections: OperationHandler<'DescribeVpcPeeringConnections'> = async (call, input) => {
  const own = isOf(call.accountRegion)
  const all = Object.values(networksOf(call).peerings).filter((one) => own(one.requester) || own(one.accepter))
  const filters: FilterValues<(typeof all)[number]> = {
    'vpc-peering-connection-id': ({ peeringId }) => peeringId,
    'status-code': ({ status }) => status,
    'requester-vpc-info.vpc-id': ({ requester }) => requester.vpcId,
    'requester-vpc-info.owner-id': ({ requester }) => requester.account,
    'accepter-vpc-info.vpc-id': ({ accepter }) => accepter.vpcId,
    'accepter-vpc-info.owner-id': ({ accepter }) => accepter.account,
  }
  const missing = 'InvalidVpcPeeringConnectionID.NotFound'
  const kind = { ids: input.VpcPeeringConnectionIds, missing, filters }
  return pageResponse(
    'VpcPeeringConnections',
    selectPage(input, all, { ...kind, idOf: ({ peeringId }) => peeringId }, peeringView),
  )
}
