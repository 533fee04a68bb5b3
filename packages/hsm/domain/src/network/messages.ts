import type { Message, Tagged } from '@hsmlab/base'
import type { EventOf, Fact } from '@hsmlab/event-sourcing'
import type { Tag, Vpc, AccountRegion } from '../cluster/messages.ts'
import type { AvailabilityZone } from '../identifiers.ts'
import type { NETWORK_EVENTS } from './codec.ts'
import type { NetworkSettings, SurroundingRequest } from './surrounding-messages.ts'

/** A security group rule. Rules are stateful, so replies are always allowed (Amazon VPC: "Security group rules"). */
export type GroupRule = Readonly<{
  ruleId: string
  isEgress: boolean
  /** `tcp`, `udp`, `icmp`, a number, or `-1` for all. */
  protocol: string
  /** Missing where the protocol has no ports, and for all protocols. */
  fromPort?: number | undefined
  toPort?: number | undefined
  /** A CIDR block, or a security group id that stands for the group's members. IPv6 blocks are stored, but never match. */
  peer: string
  description?: string | undefined
  /** Tags are set by separate events. */
  tags?: ReadonlyArray<Tag> | undefined
}>

/** One side of a peering connection. */
export type PeeringSide = AccountRegion & Readonly<{ vpcId: string; cidr: string }>

/** The default VPC of a Region as it is before anybody changes it. */
export type DefaultVpc = AccountRegion & Vpc

/** Shares name resources and principals by their ARNs; a principal may be an account of 12 digits. */
type ShareMembers = Readonly<{ resourceArns: ReadonlyArray<string>; principals: ReadonlyArray<string> }>

export type NetworkRequest =
  | Message<'CreateVpc', { vpcId: string; cidr: string; tags: ReadonlyArray<Tag>; settings?: NetworkSettings }>
  | Message<'DeleteVpc', { vpcId: string }>
  | Message<
      'CreateSubnet',
      {
        subnetId: string
        vpcId: string
        cidr: string
        /** `undefined` means any zone. */
        availabilityZone: string | undefined
        zones: ReadonlyArray<AvailabilityZone>
        tags: ReadonlyArray<Tag>
      }
    >
  | Message<'DeleteSubnet', { subnetId: string }>
  | Message<
      'CreateSecurityGroup',
      { groupId: string; vpcId: string; name: string; description: string; tags: ReadonlyArray<Tag> }
    >
  | Message<'DeleteSecurityGroup', { groupId: string }>
  /** `tags` apply to each of the rules. */
  | Message<'AuthorizeSecurityGroup', { groupId: string; rules: ReadonlyArray<GroupRule>; tags?: ReadonlyArray<Tag> }>
  /** Rules are identified by their ids or by their content. */
  | Message<
      'RevokeSecurityGroup',
      { groupId: string; isEgress: boolean; ruleIds: ReadonlyArray<string>; rules: ReadonlyArray<GroupRule> }
    >
  | Message<
      'CreateVpcPeeringConnection',
      { peeringId: string; vpcId: string; peer: AccountRegion & { vpcId: string }; tags: ReadonlyArray<Tag> }
    >
  | Message<'AcceptVpcPeeringConnection', { peeringId: string }>
  | Message<'DeleteVpcPeeringConnection', { peeringId: string }>
  /** A route to a peering connection or a gateway. With `replaces`, it replaces the route for the same range. */
  | Message<
      'CreateRoute',
      { routeTableId: string; cidr: string; peeringId?: string; gatewayId?: string; replaces?: boolean }
    >
  | Message<'DeleteRoute', { routeTableId: string; cidr: string }>
  | Message<'CreateResourceShare', ShareMembers & { shareArn: string; name: string; tags: ReadonlyArray<Tag> }>
  | Message<'AssociateResourceShare', ShareMembers & { shareArn: string }>
  | Message<'DisassociateResourceShare', ShareMembers & { shareArn: string }>
  | Message<'DeleteResourceShare', { shareArn: string }>
  | SurroundingRequest

/** A customer's request to EC2 or RAM. The handler generates ids. `at` is in wall microseconds. */
export type NetworkCommand = NetworkRequest &
  AccountRegion &
  Readonly<{
    at: number
    /** The default VPCs of all Regions that the request mentions. */
    defaultVpcs: ReadonlyArray<DefaultVpc>
  }>

export type NetworkEvent = EventOf<typeof NETWORK_EVENTS>

export type NetworkFact = Fact<NetworkEvent>

export type NetworkResource =
  | 'vpc'
  | 'subnet'
  | 'group'
  | 'rule'
  | 'peering'
  | 'routeTable'
  | 'routeAssociation'
  | 'internetGateway'
  | 'natGateway'
  | 'address'
  | 'interface'
  | 'acl'
  | 'aclAssociation'
  | 'share'
  | 'shareable'
  /** A resource whose id has no known prefix. */
  | 'resource'

export type NetworkRejection =
  | Tagged<'ResourceNotFound', { resource: NetworkResource; id: string }>
  | Tagged<'ResourceInUse', { resource: NetworkResource; id: string }>
  | Tagged<'ResourceLimitExceeded', { resource: NetworkResource | 'route' | 'aclEntry' | 'tag'; limit: number }>
  | Tagged<'CidrUnfit', { resource: 'vpc' | 'subnet' | 'route'; cidr: string }>
  | Tagged<'SubnetConflict', { cidr: string }>
  | Tagged<'ZoneUnknown', { availabilityZone: string; known: ReadonlyArray<string> }>
  | Tagged<'GroupNameTaken', { name: string; vpcId: string }>
  | Tagged<'DefaultGroupStays', { groupId: string }>
  | Tagged<'RuleExists', { rule: GroupRule }>
  | Tagged<'RuleNotFound', { groupId: string }>
  | Tagged<'PeeringStateForbids', { peeringId: string; status: string }>
  | Tagged<'RouteExists', { cidr: string }>
  | Tagged<'RouteNotFound', { routeTableId: string; cidr: string }>
  /** The resource allows only one association of this kind, and already has it. */
  | Tagged<'AlreadyAssociated', { id: string; with: string }>
  | Tagged<'NotAttached', { gatewayId: string; vpcId: string }>
  | Tagged<'MainAssociationStays', { associationId: string }>
  | Tagged<'AclEntryExists', { aclId: string; ruleNumber: number }>
  | Tagged<'AclEntryNotFound', { aclId: string; ruleNumber: number }>
  | Tagged<'DefaultAclStays', { aclId: string }>
