import * as t from 'io-ts'
import { Subnet, Tags } from '../cluster/codec.ts'
import { eventStruct } from '../event-struct.ts'
import { AvailabilityZoneCodec } from '../identifiers.ts'

const OfRegion = { account: t.string, region: t.string }
const texts = t.readonlyArray(t.string)
const Shared = { resourceArns: texts, principals: texts }
const Side = t.strict({ ...OfRegion, vpcId: t.string, cidr: t.string })

const Rule = eventStruct(
  { ruleId: t.string, isEgress: t.boolean, protocol: t.string, peer: t.string },
  { fromPort: t.number, toPort: t.number, description: t.string },
)

const SubnetCreatedV1 = t.strict({
  ...OfRegion,
  subnetId: t.string,
  vpcId: t.string,
  cidr: t.string,
  availabilityZone: AvailabilityZoneCodec,
  tags: Tags,
})

const SecurityGroupCreatedV1 = t.strict({
  ...OfRegion,
  groupId: t.string,
  vpcId: t.string,
  name: t.string,
  description: t.string,
  tags: Tags,
})

const VpcPeeringRequestedV1 = t.strict({
  peeringId: t.string,
  requester: Side,
  accepter: Side,
  isPossible: t.boolean,
  tags: Tags,
})

const Route = t.strict({ routeTableId: t.string, cidr: t.string, peeringId: t.string })

const Gateway = t.strict({
  ...OfRegion,
  gatewayId: t.string,
  needs: texts,
  facts: t.record(t.string, t.string),
  tags: Tags,
})
const GatewayOfVpc = t.strict({ gatewayId: t.string, vpcId: t.string })
const Settings = t.record(t.string, t.union([t.boolean, t.string]))

const AssociationV1 = eventStruct({ associationId: t.string, routeTableId: t.string }, { subnetId: t.string })

const Entry = eventStruct(
  { ruleNumber: t.number, isEgress: t.boolean, isAllowed: t.boolean, protocol: t.string, cidr: t.string },
  { from: t.number, to: t.number },
)

/** Events for network features that CloudHSM itself does not need. */
export const SURROUNDING_EVENTS = {
  NetworkSettingsChanged: t.strict({ resourceId: t.string, settings: Settings }),
  NetworkTagged: t.strict({ resourceIds: texts, tags: Tags }),
  NetworkUntagged: t.strict({ resourceId: t.string, keys: texts }),
  SecurityGroupRulesModified: t.strict({ groupId: t.string, rules: t.readonlyArray(Rule) }),
  RouteTableCreated: t.strict({ ...OfRegion, routeTableId: t.string, vpcId: t.string, tags: Tags }),
  RouteTableDeleted: t.strict({ routeTableId: t.string }),
  /** Without `subnetId`, the table becomes the main table of its VPC. */
  RouteTableAssociated: AssociationV1,
  RouteTableDisassociated: t.strict({ associationId: t.string }),
  /** A route to a gateway. `RouteCreated` is for routes over a peering connection. */
  GatewayRouteCreated: t.strict({ routeTableId: t.string, cidr: t.string, gatewayId: t.string }),
  GatewayCreated: Gateway,
  GatewayAttached: GatewayOfVpc,
  GatewayDetached: GatewayOfVpc,
  GatewayDeleted: t.strict({ gatewayId: t.string }),
  NetworkAclCreated: t.strict({ ...OfRegion, aclId: t.string, vpcId: t.string, tags: Tags }),
  NetworkAclDeleted: t.strict({ aclId: t.string }),
  NetworkAclEntrySet: t.strict({ aclId: t.string, entry: Entry }),
  NetworkAclEntryDeleted: t.strict({ aclId: t.string, ruleNumber: t.number, isEgress: t.boolean }),
  NetworkAclAssociated: t.strict({ aclId: t.string, subnetId: t.string }),
}

/** The stored network events. They share the controller's log with the cluster events. */
export const NETWORK_EVENTS = {
  /** Precedes the first change in a Region, and records its default VPC. */
  DefaultVpcKept: t.strict({ ...OfRegion, vpcId: t.string, subnets: t.readonlyArray(Subnet) }),
  VpcCreated: t.strict({ ...OfRegion, vpcId: t.string, cidr: t.string, tags: Tags }),
  VpcDeleted: t.strict({ vpcId: t.string }),
  SubnetCreated: SubnetCreatedV1,
  SubnetDeleted: t.strict({ subnetId: t.string }),
  SecurityGroupCreated: SecurityGroupCreatedV1,
  SecurityGroupDeleted: t.strict({ groupId: t.string }),
  SecurityGroupRulesAuthorized: t.strict({ groupId: t.string, rules: t.readonlyArray(Rule) }),
  SecurityGroupRulesRevoked: t.strict({ groupId: t.string, ruleIds: texts }),
  /** If `isPossible` is false, the VPCs' address ranges overlap and the connection has failed. */
  VpcPeeringRequested: VpcPeeringRequestedV1,
  VpcPeeringAccepted: t.strict({ peeringId: t.string }),
  VpcPeeringDeleted: t.strict({ peeringId: t.string }),
  RouteCreated: Route,
  RouteDeleted: t.strict({ routeTableId: t.string, cidr: t.string }),
  ResourceShareCreated: t.strict({ ...OfRegion, ...Shared, shareArn: t.string, name: t.string, tags: Tags }),
  ResourceShareAssociated: t.strict({ ...Shared, shareArn: t.string }),
  ResourceShareDisassociated: t.strict({ ...Shared, shareArn: t.string }),
  ResourceShareDeleted: t.strict({ shareArn: t.string }),
  ...SURROUNDING_EVENTS,
}
