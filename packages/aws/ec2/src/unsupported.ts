import type { UnsupportedMembers } from '@hsmlab/aws-front'
import type { Operations } from './model.ts'

const ADDRESS_POOLS = 'pools of IP addresses'
const IPV6 = 'IPv6 addresses'
const MULTI_ZONE = 'volumes in several Availability Zones'
const OUTPOSTS = 'Outposts and Local Zones'
const PLACEMENT = 'placements of volumes'
const PREFIX_LISTS = 'prefix lists'
const PREFIXES = 'address prefixes of network interfaces'
const REGIONAL_NAT = 'regional NAT gateways'
const SECONDARY = 'secondary IP addresses'
const SPECIAL_INTERFACES = 'EFA, trunk and branch interfaces'

const NETMASKS = { Ipv4NetmaskLength: ADDRESS_POOLS, Ipv6NetmaskLength: ADDRESS_POOLS }
const ODB = { OdbNetworkArn: 'Oracle Database@AWS' }
const VOLUME = { MultiAvailabilityZoneConfiguration: MULTI_ZONE, 'TrimOnAttach=enabled': 'trimming of volumes' }

const GROUP_BY_NAME = 'this older form of a rule; IpPermissions can name a security group'
const RULE = { SourceSecurityGroupName: GROUP_BY_NAME, SourceSecurityGroupOwnerId: GROUP_BY_NAME }

/** A network interface has exactly one IPv4 address. */
const moreAddresses = (path: string): Readonly<Record<string, string>> => ({
  [`${path}Ipv4Prefixes`]: PREFIXES,
  [`${path}Ipv4PrefixCount>0`]: PREFIXES,
  [`${path}Ipv6Prefixes`]: IPV6,
  [`${path}Ipv6PrefixCount>0`]: IPV6,
  [`${path}SecondaryPrivateIpAddressCount>0`]: SECONDARY,
})

/** The request members of EC2 that hsmlab refuses by name. */
export const UNSUPPORTED: UnsupportedMembers<keyof Operations> = {
  code: 'InvalidParameterValue',
  members: {
    AllocateAddress: { Address: ADDRESS_POOLS, CustomerOwnedIpv4Pool: OUTPOSTS, IpamPoolId: ADDRESS_POOLS },
    AssociateRouteTable: { PublicIpv4Pool: ADDRESS_POOLS },
    AuthorizeSecurityGroupEgress: RULE,
    AuthorizeSecurityGroupIngress: RULE,
    CreateNatGateway: {
      'AvailabilityMode=regional': REGIONAL_NAT,
      AvailabilityZoneAddresses: REGIONAL_NAT,
      SecondaryAllocationIds: SECONDARY,
      SecondaryPrivateIpAddresses: SECONDARY,
      'SecondaryPrivateIpAddressCount>0': SECONDARY,
    },
    CreateNetworkInterface: {
      ...moreAddresses(''),
      Ipv6Addresses: IPV6,
      'Ipv6AddressCount>0': IPV6,
      'EnablePrimaryIpv6=true': IPV6,
      InterfaceType: SPECIAL_INTERFACES,
    },
    CreateRoute: ODB,
    CreateSecurityGroup: { MaxRules: 'limits of rules for single security groups' },
    CreateSnapshot: { OutpostArn: OUTPOSTS, 'Location=local': OUTPOSTS },
    CreateSubnet: NETMASKS,
    CreateVolume: { ...VOLUME, VolumePlacement: PLACEMENT },
    CreateVpc: { ...NETMASKS, Ipv6CidrBlockNetworkBorderGroup: IPV6, VpcEncryptionControl: 'VPC encryption controls' },
    DeleteRoute: { DestinationIpv6CidrBlock: IPV6, DestinationPrefixListId: PREFIX_LISTS },
    DescribeInstanceCreditSpecifications: { Filters: 'filters for this list; InstanceIds selects instances' },
    DescribeInstanceTypes: { Filters: 'a catalog of instance types; InstanceTypes describes any type by its name' },
    ModifySecurityGroupRules: { 'SecurityGroupRules.SecurityGroupRule.PrefixListId': PREFIX_LISTS },
    ModifySubnetAttribute: {
      CustomerOwnedIpv4Pool: OUTPOSTS,
      MapCustomerOwnedIpOnLaunch: OUTPOSTS,
      EnableLniAtDeviceIndex: OUTPOSTS,
      DisableLniAtDeviceIndex: OUTPOSTS,
    },
    ModifyVolume: VOLUME,
    ReplaceRoute: { ...ODB, 'LocalTarget=true': 'changes of the local route' },
    RevokeSecurityGroupEgress: RULE,
    RevokeSecurityGroupIngress: RULE,
    RunInstances: {
      ...moreAddresses('NetworkInterfaces.'),
      'NetworkInterfaces.PrivateIpAddresses.Primary=false': SECONDARY,
      'NetworkInterfaces.DeviceIndex>0': 'instances with several network interfaces',
      'NetworkInterfaces.AssociateCarrierIpAddress=true': 'Wavelength Zones',
      'NetworkInterfaces.PrimaryIpv6=true': IPV6,
      'EnablePrimaryIpv6=true': IPV6,
      SecondaryInterfaces: 'instances with several network interfaces',
      'BlockDeviceMappings.Ebs.MultiAvailabilityZoneConfiguration': MULTI_ZONE,
      'BlockDeviceMappings.Ebs.OutpostArn': OUTPOSTS,
      'BlockDeviceMappings.Ebs.VolumePlacement': PLACEMENT,
    },
  },
}
