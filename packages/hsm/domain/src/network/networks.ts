import { arnOf, parseArn, withoutPartition } from '@hsmlab/policy'
import type { Tag, AccountRegion } from '../cluster/messages.ts'
import type { AvailabilityZone } from '../identifiers.ts'
import type { GroupRule, PeeringSide } from './messages.ts'
import type { AclEntry, GatewayText, NetworkSettings } from './surrounding-messages.ts'

export type OwnedVpc = AccountRegion &
  Readonly<{
    vpcId: string
    cidr: string
    isDefault: boolean
    tags: ReadonlyArray<Tag>
    settings?: NetworkSettings | undefined
  }>
export type OwnedSubnet = AccountRegion &
  Readonly<{
    subnetId: string
    vpcId: string
    cidr: string
    availabilityZone: AvailabilityZone
    isDefault: boolean
    tags: ReadonlyArray<Tag>
    settings?: NetworkSettings | undefined
  }>
export type SecurityGroup = AccountRegion &
  Readonly<{
    groupId: string
    vpcId: string
    name: string
    description: string
    rules: ReadonlyArray<GroupRule>
    tags: ReadonlyArray<Tag>
  }>
export type PeeringStatus = 'pending-acceptance' | 'active' | 'failed' | 'deleted'
export type Peering = Readonly<{
  peeringId: string
  requester: PeeringSide
  accepter: PeeringSide
  status: PeeringStatus
  tags: ReadonlyArray<Tag>
}>
/** A route over a peering connection or to a gateway. No traffic beyond a gateway is simulated. */
export type Route = Readonly<{ cidr: string; peeringId?: string; gatewayId?: string }>
/** The local route within the VPC is implicit. */
export type RouteTable = AccountRegion &
  Readonly<{
    routeTableId: string
    vpcId: string
    routes: ReadonlyArray<Route>
    tags?: ReadonlyArray<Tag> | undefined
  }>
/** `subnetId` missing: the table is the main one of its VPC. */
export type RouteAssociation = Readonly<{ routeTableId: string; subnetId?: string | undefined }>
export type Gateway = AccountRegion & GatewayText & Readonly<{ tags: ReadonlyArray<Tag>; createdAt: number }>
export type NetworkAcl = AccountRegion &
  Readonly<{ aclId: string; vpcId: string; entries: ReadonlyArray<AclEntry>; tags: ReadonlyArray<Tag> }>
export type ResourceShare = AccountRegion &
  Readonly<{
    shareArn: string
    name: string
    resourceArns: ReadonlyArray<string>
    principals: ReadonlyArray<string>
    createdAt: number
    changedAt: number
    isDeleted: boolean
    tags: ReadonlyArray<Tag>
  }>

type ById<A> = Readonly<Record<string, A>>

/** The networks of all accounts and Regions in which anything was changed. */
export type Networks = Readonly<{
  /** The Regions whose default VPC is in the log or was deleted, as `<account> <region>`. */
  accountRegions: ReadonlyArray<string>
  vpcs: ById<OwnedVpc>
  subnets: ById<OwnedSubnet>
  groups: ById<SecurityGroup>
  peerings: ById<Peering>
  routeTables: ById<RouteTable>
  shares: ById<ResourceShare>
  /** The remaining members are omitted until first used. A subnet without an association uses its VPC's main table. */
  routeAssociations?: ById<RouteAssociation>
  gateways?: ById<Gateway>
  /** A default ACL is stored only after it has been changed. */
  acls?: ById<NetworkAcl>
  /** The ACLs of subnets that are not under the default one of their VPC. */
  aclsOfSubnets?: ById<string>
}>

export const noNetworks: Networks = {
  accountRegions: [],
  vpcs: {},
  subnets: {},
  groups: {},
  peerings: {},
  routeTables: {},
  shares: {},
}

export const regionKey = ({ account, region }: AccountRegion): string => `${account} ${region}`

export const isOf =
  ({ account, region }: AccountRegion) =>
  (owned: AccountRegion): boolean =>
    owned.account === account && owned.region === region

/** How RAM and IAM name a subnet. */
export const subnetArn = ({ subnetId, ...accountRegion }: AccountRegion & Readonly<{ subnetId: string }>): string =>
  arnOf('ec2', accountRegion, `subnet/${subnetId}`)

/** A principal is an account number, or an ARN that contains the number, such as a user's ARN. */
const namesAccount = (principal: string, account: string): boolean =>
  principal === account || parseArn(principal)?.account === account

/** Whether the resource of this ARN is shared with the account. Older shares name all subnets by `arn:aws:…`. */
export const isSharedWith = ({ shares }: Networks, resourceArn: string, account: string): boolean =>
  Object.values(shares).some(
    ({ isDeleted, resourceArns, principals }) =>
      !isDeleted &&
      resourceArns.some((arn) => withoutPartition(arn) === withoutPartition(resourceArn)) &&
      principals.some((principal) => namesAccount(principal, account)),
  )

/** Subnets that a Region can use: its own, and subnets that other accounts share with it (Amazon VPC: "Share your VPC"). */
export const usableSubnets = (networks: Networks, accountRegion: AccountRegion): ReadonlyArray<OwnedSubnet> =>
  Object.values(networks.subnets).filter(
    (subnet) =>
      subnet.region === accountRegion.region &&
      (subnet.account === accountRegion.account || isSharedWith(networks, subnetArn(subnet), accountRegion.account)),
  )
