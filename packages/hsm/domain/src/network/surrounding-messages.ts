import type { Message } from '@hsmlab/base'
import type { EventOf } from '@hsmlab/event-sourcing'
import type { Tag } from '../cluster/messages.ts'
import type { SURROUNDING_EVENTS } from './codec.ts'
import type { GroupRule } from './messages.ts'

/** Settings of a VPC or subnet under EC2's names, such as `enableDnsHostnames`. Missing settings have their default values. */
export type NetworkSettings = Readonly<Record<string, boolean | string>>

/** An entry of a network ACL. `cidr` may be an IPv6 range, which never matches. */
export type AclEntry = Readonly<{
  ruleNumber: number
  isEgress: boolean
  isAllowed: boolean
  /** A number, or `-1` for all. */
  protocol: string
  cidr: string
  /** Ports, or type and code of ICMP. */
  from?: number | undefined
  to?: number | undefined
}>

/**
 * An internet gateway, NAT gateway, Elastic IP address or network interface, as the prefix of its id indicates. These resources are only
 * stored and described. `needs` lists the resources that cannot be deleted while this one exists.
 */
export type GatewayText = Readonly<{
  gatewayId: string
  needs: ReadonlyArray<string>
  /** Other properties that EC2 reports, such as `publicIp`. */
  facts: Readonly<Record<string, string>>
}>

/** Without `value`, the tag is removed whatever its value is. */
export type TagToRemove = Readonly<{ key: string; value?: string | undefined }>

/** EC2 requests that CloudHSM itself does not need, but that Terraform configurations commonly make. */
export type SurroundingRequest =
  | Message<'ChangeNetworkSettings', { resourceId: string; settings: NetworkSettings }>
  | Message<'TagNetwork', { resourceIds: ReadonlyArray<string>; tags: ReadonlyArray<Tag> }>
  /** An empty list of tags removes all tags. */
  | Message<'UntagNetwork', { resourceIds: ReadonlyArray<string>; tags: ReadonlyArray<TagToRemove> }>
  /** Each rule replaces the rule with the same id. */
  | Message<'ModifySecurityGroupRules', { groupId: string; rules: ReadonlyArray<GroupRule> }>
  /** Sets the descriptions of the rules with the same content, or with the same id if `peer` is empty. */
  | Message<'DescribeSecurityGroupRules', { groupId: string; isEgress: boolean; rules: ReadonlyArray<GroupRule> }>
  | Message<'CreateRouteTable', { routeTableId: string; vpcId: string; tags: ReadonlyArray<Tag> }>
  | Message<'DeleteRouteTable', { routeTableId: string }>
  | Message<'AssociateRouteTable', { associationId: string; routeTableId: string; subnetId: string }>
  /** Moves a subnet's association, or a VPC's main association, to this table. */
  | Message<'ReplaceRouteTableAssociation', { associationId: string; newId: string; routeTableId: string }>
  | Message<'DisassociateRouteTable', { associationId: string }>
  | Message<'CreateGateway', GatewayText & { tags: ReadonlyArray<Tag> }>
  | Message<'AttachGateway', { gatewayId: string; vpcId: string }>
  | Message<'DetachGateway', { gatewayId: string; vpcId: string }>
  | Message<'DeleteGateway', { gatewayId: string }>
  | Message<'CreateNetworkAcl', { aclId: string; vpcId: string; tags: ReadonlyArray<Tag> }>
  | Message<'DeleteNetworkAcl', { aclId: string }>
  | Message<'SetNetworkAclEntry', { aclId: string; entry: AclEntry; isNew: boolean }>
  | Message<'DeleteNetworkAclEntry', { aclId: string; ruleNumber: number; isEgress: boolean }>
  | Message<'ReplaceNetworkAclAssociation', { associationId: string; aclId: string }>

export type SurroundingEvent = EventOf<typeof SURROUNDING_EVENTS>
