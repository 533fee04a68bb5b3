import { toAwsTags } from '@hsmlab/aws-kit'
import {
  type GroupRule,
  type OwnedSubnet,
  type OwnedVpc,
  type Peering,
  type PeeringSide,
  type SecurityGroup,
  subnetArn,
} from '@hsmlab/domain/cluster'
import { arnOf } from '@hsmlab/policy'
import type * as aws from '../model.ts'
import { zoneIdOf } from './zones.ts'

/** Resources as the EC2 API describes them. Optional members without a meaning here are left out. */

const isGroup = (peer: string): boolean => !peer.includes('/')
const isIpv6 = (peer: string): boolean => peer.includes(':')
const isIpv4 = (peer: string): boolean => !isGroup(peer) && !isIpv6(peer)

export const vpcView = ({ account, vpcId, cidr, isDefault, tags, settings }: OwnedVpc): aws.Vpc => ({
  VpcId: vpcId,
  OwnerId: account,
  State: 'available',
  CidrBlock: cidr,
  CidrBlockAssociationSet: [
    {
      AssociationId: vpcId.replace('vpc-', 'vpc-cidr-assoc-'),
      CidrBlock: cidr,
      CidrBlockState: { State: 'associated' },
    },
  ],
  DhcpOptionsId: 'default',
  InstanceTenancy: (settings?.['instanceTenancy'] ?? 'default') as 'default',
  IsDefault: isDefault,
  Tags: toAwsTags(tags),
})

/** AWS reserves five addresses of each subnet. */
const RESERVED_COUNT = 5

/** `used` is the number of addresses in use. */
export const subnetView = (subnet: OwnedSubnet, used: number): aws.Subnet => {
  const { account, subnetId, vpcId, cidr, availabilityZone, isDefault, tags, settings = {} } = subnet
  return {
    SubnetId: subnetId,
    SubnetArn: subnetArn(subnet),
    OwnerId: account,
    State: 'available',
    VpcId: vpcId,
    CidrBlock: cidr,
    AvailableIpAddressCount: 2 ** (32 - Number(cidr.split('/')[1])) - RESERVED_COUNT - used,
    AvailabilityZone: availabilityZone,
    AvailabilityZoneId: zoneIdOf(availabilityZone),
    DefaultForAz: isDefault,
    MapPublicIpOnLaunch: settings['mapPublicIpOnLaunch'] === true,
    AssignIpv6AddressOnCreation: false,
    Ipv6CidrBlockAssociationSet: [],
    Ipv6Native: false,
    EnableDns64: false,
    PrivateDnsNameOptionsOnLaunch: {
      HostnameType: (settings['hostnameType'] ?? 'ip-name') as 'ip-name' | 'resource-name',
      EnableResourceNameDnsARecord: settings['enableResourceNameDnsARecord'] === true,
      EnableResourceNameDnsAAAARecord: false,
    },
    Tags: toAwsTags(tags),
  }
}

const trafficOf = ({ protocol, fromPort, toPort }: GroupRule): string => `${protocol} ${fromPort} ${toPort}`

/** One permission for each protocol and range of ports, with all its peers. */
const permissionViews = (rules: ReadonlyArray<GroupRule>, account: string): ReadonlyArray<aws.IpPermission> =>
  [...new Map(rules.map((rule) => [trafficOf(rule), rule]))].map(([traffic, { protocol, fromPort, toPort }]) => {
    const peers = (isOfKind: (peer: string) => boolean) =>
      rules.filter((rule) => trafficOf(rule) === traffic && isOfKind(rule.peer))
    return {
      IpProtocol: protocol,
      FromPort: fromPort,
      ToPort: toPort,
      UserIdGroupPairs: peers(isGroup).map((rule) => ({
        UserId: account,
        GroupId: rule.peer,
        Description: rule.description,
      })),
      IpRanges: peers(isIpv4).map((rule) => ({ CidrIp: rule.peer, Description: rule.description })),
      Ipv6Ranges: peers(isIpv6).map((rule) => ({ CidrIpv6: rule.peer, Description: rule.description })),
      PrefixListIds: [],
    }
  })

export const groupView = (group: SecurityGroup): aws.SecurityGroup => {
  const { account, groupId, vpcId, name, description, rules, tags } = group
  const permissions = (isEgress: boolean) =>
    permissionViews(
      rules.filter((rule) => rule.isEgress === isEgress),
      account,
    )
  return {
    OwnerId: account,
    GroupId: groupId,
    GroupName: name,
    Description: description,
    VpcId: vpcId,
    SecurityGroupArn: arnOf('ec2', group, `security-group/${groupId}`),
    IpPermissions: permissions(false),
    IpPermissionsEgress: permissions(true),
    Tags: toAwsTags(tags),
  }
}

export const ruleView = (
  { account, region, groupId }: SecurityGroup,
  { ruleId, isEgress, protocol, fromPort, toPort, peer, description, tags = [] }: GroupRule,
): aws.SecurityGroupRule => ({
  SecurityGroupRuleId: ruleId,
  SecurityGroupRuleArn: arnOf('ec2', { account, region }, `security-group-rule/${ruleId}`),
  GroupId: groupId,
  GroupOwnerId: account,
  IsEgress: isEgress,
  IpProtocol: protocol,
  FromPort: fromPort ?? -1,
  ToPort: toPort ?? -1,
  CidrIpv4: isIpv4(peer) ? peer : undefined,
  CidrIpv6: isIpv6(peer) ? peer : undefined,
  ReferencedGroupInfo: isGroup(peer) ? { GroupId: peer, UserId: account } : undefined,
  Description: description,
  Tags: toAwsTags(tags),
})

const STATUS_TEXTS: Readonly<Record<Peering['status'], string>> = {
  'pending-acceptance': 'Pending Acceptance',
  active: 'Active',
  failed: 'Failed due to incorrect VPC-ID, Account ID, or overlapping CIDR range',
  deleted: 'Deleted',
}

const sideView = ({ account, region, vpcId, cidr }: PeeringSide): aws.VpcPeeringConnectionVpcInfo => ({
  OwnerId: account,
  VpcId: vpcId,
  Region: region,
  CidrBlock: cidr,
  CidrBlockSet: [{ CidrBlock: cidr }],
})

export const peeringView = ({ peeringId, requester, accepter, status, tags }: Peering): aws.VpcPeeringConnection => ({
  VpcPeeringConnectionId: peeringId,
  RequesterVpcInfo: sideView(requester),
  AccepterVpcInfo: sideView(accepter),
  Status: { Code: status, Message: STATUS_TEXTS[status] },
  Tags: toAwsTags(tags),
})
