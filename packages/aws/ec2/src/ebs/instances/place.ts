import * as E from 'fp-ts/lib/Either.js'
import { type Call, type Outcome, refuse } from '@hsmlab/aws-front'
import { groupOf, present } from '@hsmlab/aws-kit'
import { addressIn, hostIn } from '@hsmlab/domain/cluster'
import type * as aws from '../../model.ts'
import { decided, type Ebs, type In, type Network } from '../ebs.ts'
import { invalid } from '../refusals.ts'
import type { EbsState, Instance } from '../state/state.ts'
import { networkClient } from '../zones.ts'
import { changeInstance } from './change-instance.ts'

/** `taken` lists the addresses of the controller's network interfaces. */
type Subnet = Readonly<{
  zone: string
  subnetId: string
  vpcId: string
  cidr: string
  mapsPublicIp: boolean
  taken: ReadonlySet<string>
}>

/** `card`: the network interface that the request names. */
export type NetworkPlacement = Readonly<{
  subnet: Subnet
  groups: Instance['groups']
  card?: aws.NetworkInterface | undefined
}>

/** AWS reserves the first four addresses and the last address of a subnet. */
const HOST_MIN = 4

/** Terraform sends empty strings for unset arguments. */
export const given = (text: string | undefined): string | undefined => (text === '' ? undefined : text)

const filter = (Name: string, ...Values: ReadonlyArray<string>): aws.Filter => ({ Name, Values })

/** The first subnet that matches `wanted`. */
export const subnetOf = async (
  network: Network,
  wanted: In<'DescribeSubnets'>,
  call: Call,
): Promise<Outcome<Subnet>> => {
  const subnets = await networkClient(network)('DescribeSubnets', wanted, call)
  if (E.isLeft(subnets)) return subnets
  const [subnet] = present(subnets.right.Subnets)
  if (subnet === undefined) return refuse('MissingInput', 'No default subnet was found in the zone. Specify a subnet.')
  const { SubnetId: subnetId = '', VpcId: vpcId = '', AvailabilityZone: zone = '', CidrBlock: cidr = '' } = subnet
  const cards = await networkClient(network)(
    'DescribeNetworkInterfaces',
    { Filters: [filter('subnet-id', subnetId)] },
    call,
  )
  if (E.isLeft(cards)) return cards
  const taken = new Set(present(cards.right.NetworkInterfaces).map((card) => present(card.PrivateIpAddress)))
  return E.right({ zone, subnetId, vpcId, cidr, mapsPublicIp: subnet.MapPublicIpOnLaunch === true, taken })
}

/** Finds security groups by id, or else by name. The default is the VPC's default group. */
const groupsOf = async (
  network: Network,
  { vpcId, subnetId }: Pick<Subnet, 'vpcId' | 'subnetId'>,
  [ids, names]: readonly [ids: ReadonlyArray<string>, names: ReadonlyArray<string>],
  call: Call,
): Promise<Outcome<Instance['groups']>> => {
  const found = await networkClient(network)(
    'DescribeSecurityGroups',
    ids.length > 0
      ? { GroupIds: ids }
      : { Filters: [filter('vpc-id', vpcId), filter('group-name', ...(names.length > 0 ? names : ['default']))] },
    call,
  )
  if (E.isLeft(found)) return found
  const groups = present(found.right.SecurityGroups)
  const missing = names.find((name) => !groups.some(({ GroupName }) => GroupName === name))
  if (missing !== undefined) {
    return refuse('InvalidGroup.NotFound', `The security group '${missing}' does not exist in VPC '${vpcId}'`)
  }
  const foreign = groups.find(({ VpcId }) => VpcId !== vpcId)
  if (foreign !== undefined) {
    return refuse(
      'InvalidParameter',
      `Security group ${foreign.GroupId} and subnet ${subnetId} belong to different networks.`,
    )
  }
  return E.right(groups.map(({ GroupId: id = '', GroupName: name = '' }) => ({ id, name })))
}

/** Replaces the security groups of an instance. */
export const changeGroups = async (
  ebs: Ebs,
  network: Network,
  instance: Instance,
  ids: ReadonlyArray<string>,
  call: Call,
): Promise<Outcome<Readonly<Record<string, unknown>>>> => {
  const { instanceId } = instance
  const groups = await groupsOf(network, instance, [ids, []], call)
  if (E.isLeft(groups)) return groups
  return changeInstance(ebs, call, instanceId, () =>
    decided([{ type: 'InstanceModified', instanceId, groups: groups.right }], {}),
  )
}

/** The subnet and security groups of a new instance. The defaults are the zone's default subnet and the VPC's default group. */
export const placeOf = async (
  network: Network,
  input: In<'RunInstances'>,
  call: Call,
): Promise<Outcome<NetworkPlacement>> => {
  const [asked] = input.NetworkInterfaces ?? []
  const eniId = given(asked?.NetworkInterfaceId)
  const cards =
    eniId === undefined
      ? undefined
      : await networkClient(network)('DescribeNetworkInterfaces', { NetworkInterfaceIds: [eniId] }, call)
  if (cards !== undefined && E.isLeft(cards)) return cards
  const card = cards?.right.NetworkInterfaces?.[0]
  const subnetId = card?.SubnetId ?? given(input.SubnetId) ?? given(asked?.SubnetId)
  const [zone, zoneId] = [given(input.Placement?.AvailabilityZone), given(input.Placement?.AvailabilityZoneId)]
  const Filters = [
    filter('default-for-az', 'true'),
    ...(zone === undefined ? [] : [filter('availability-zone', zone)]),
    ...(zoneId === undefined ? [] : [filter('availability-zone-id', zoneId)]),
  ]
  const subnet = await subnetOf(network, subnetId === undefined ? { Filters } : { SubnetIds: [subnetId] }, call)
  if (E.isLeft(subnet)) return subnet
  const ids = card?.Groups?.map(({ GroupId = '' }) => GroupId) ?? [
    ...(input.SecurityGroupIds ?? []),
    ...(asked?.Groups ?? []),
  ]
  const groups = await groupsOf(network, subnet.right, [ids, input.SecurityGroups ?? []], call)
  return E.isLeft(groups) ? groups : E.right({ subnet: subnet.right, groups: groups.right, card })
}

/** Picks `count` free addresses: the requested address, or else the highest addresses, because HSMs use the lowest. */
export const addressesIn = (
  { indexes }: EbsState,
  { subnetId, zone, cidr, taken }: Subnet,
  count: number,
  requested: string | undefined,
): Outcome<ReadonlyArray<string>> => {
  const range = { subnetId, cidr, availabilityZone: zone as never, networkPrefix: '' }
  const held = groupOf(indexes.holders, subnetId)
  const isFree = (address: string): boolean => !taken.has(address) && !held.has(address)
  if (requested !== undefined) {
    if (hostIn(range, requested) === undefined)
      return invalid(`Address ${requested} does not fall within the subnet's address range`)
    return isFree(requested) && count === 1
      ? E.right([requested])
      : refuse('InvalidIPAddress.InUse', `Address ${requested} is in use.`)
  }
  const free: string[] = []
  for (let host = 2 ** (32 - Number(cidr.split('/')[1])) - 2; host >= HOST_MIN && free.length < count; host -= 1) {
    if (isFree(addressIn(range, host))) free.push(addressIn(range, host))
  }
  return free.length < count
    ? refuse('InsufficientFreeAddressesInSubnet', `Subnet ${subnetId} has too few free addresses.`)
    : E.right(free)
}
