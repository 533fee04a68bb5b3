import type { GroupRule, NetworkRejection, NetworkResource } from '@hsmlab/domain/cluster'
import type { ControllerRefusal } from '@hsmlab/controller'
import { type AwsError, awsError } from '@hsmlab/aws-front'

const NOT_FOUND: Readonly<Record<NetworkResource, readonly [code: string, name: string]>> = {
  vpc: ['InvalidVpcID.NotFound', 'vpc ID'],
  subnet: ['InvalidSubnetID.NotFound', 'subnet ID'],
  group: ['InvalidGroup.NotFound', 'security group'],
  peering: ['InvalidVpcPeeringConnectionID.NotFound', 'vpcPeeringConnection ID'],
  rule: ['InvalidSecurityGroupRuleId.NotFound', 'security group rule ID'],
  routeTable: ['InvalidRouteTableID.NotFound', 'routeTable ID'],
  routeAssociation: ['InvalidAssociationID.NotFound', 'association ID'],
  internetGateway: ['InvalidInternetGatewayID.NotFound', 'internetGateway ID'],
  natGateway: ['NatGatewayNotFound', 'NAT gateway'],
  address: ['InvalidAllocationID.NotFound', 'allocation ID'],
  interface: ['InvalidNetworkInterfaceID.NotFound', 'networkInterface ID'],
  acl: ['InvalidNetworkAclID.NotFound', 'networkAcl ID'],
  aclAssociation: ['InvalidAssociationID.NotFound', 'association ID'],
  resource: ['InvalidID', 'ID'],
  share: ['InvalidParameterValue', 'resource share'],
  shareable: ['InvalidParameterValue', 'resource'],
}

type LimitedResource = Extract<NetworkRejection, { _tag: 'ResourceLimitExceeded' }>['resource']

const LIMIT_CODES: Readonly<Partial<Record<LimitedResource, string>>> = {
  vpc: 'VpcLimitExceeded',
  subnet: 'SubnetLimitExceeded',
  group: 'SecurityGroupLimitExceeded',
  rule: 'RulesPerSecurityGroupLimitExceeded',
  peering: 'VpcPeeringConnectionLimitExceeded',
  routeTable: 'RouteTableLimitExceeded',
  route: 'RouteLimitExceeded',
  internetGateway: 'InternetGatewayLimitExceeded',
  natGateway: 'NatGatewayLimitExceeded',
  address: 'AddressLimitExceeded',
  acl: 'NetworkAclLimitExceeded',
  aclEntry: 'NetworkAclEntryLimitExceeded',
  tag: 'TagLimitExceeded',
}

const ruleText = ({ peer, protocol, fromPort, toPort }: GroupRule): string => {
  const ports = fromPort === undefined ? '' : `, from port: ${fromPort}, to port: ${toPort ?? fromPort}`
  return `peer: ${peer}, ${protocol === '-1' ? 'ALL' : protocol.toUpperCase()}${ports}, ALLOW`
}

/** The controller's refusal as EC2 reports it ("Error codes for the Amazon EC2 API"). */
export const describeNetworkRefusal = (refusal: NetworkRejection | ControllerUnavailable): AwsError => {
  switch (refusal._tag) {
    case 'ControllerUnavailable':
      return awsError('InternalError', 'An internal error has occurred. Whether the request took effect is not known.')
    case 'ResourceNotFound': {
      const [code, name] = NOT_FOUND[refusal.resource]
      return awsError(code, `The ${name} '${refusal.id}' does not exist`)
    }
    case 'ResourceInUse':
      return refusal.resource === 'group'
        ? awsError('DependencyViolation', `resource ${refusal.id} has a dependent object`)
        : awsError(
            'DependencyViolation',
            `The ${refusal.resource} '${refusal.id}' has dependencies and cannot be deleted.`,
          )
    case 'ResourceLimitExceeded':
      return awsError(
        LIMIT_CODES[refusal.resource] ?? 'ResourceLimitExceeded',
        `The maximum number of ${refusal.limit} has been reached.`,
      )
    case 'CidrUnfit': {
      const code = { vpc: 'InvalidVpc.Range', subnet: 'InvalidSubnet.Range', route: 'InvalidParameterValue' }
      return awsError(code[refusal.resource], `The CIDR '${refusal.cidr}' is invalid.`)
    }
    case 'SubnetConflict':
      return awsError('InvalidSubnet.Conflict', `The CIDR '${refusal.cidr}' conflicts with another subnet`)
    case 'ZoneUnknown': {
      const known = refusal.known.length === 0 ? 'none' : refusal.known.join(', ')
      return awsError(
        'InvalidParameterValue',
        `Value (${refusal.availabilityZone}) for parameter availabilityZone is invalid. Subnets can currently only be created in the following availability zones: ${known}.`,
      )
    }
    case 'GroupNameTaken':
      return awsError(
        'InvalidGroup.Duplicate',
        `The security group '${refusal.name}' already exists for VPC '${refusal.vpcId}'`,
      )
    case 'DefaultGroupStays':
      return awsError(
        'CannotDelete',
        `the specified group: "${refusal.groupId}" name: "default" cannot be deleted by a user`,
      )
    case 'RuleExists':
      return awsError('InvalidPermission.Duplicate', `the specified rule "${ruleText(refusal.rule)}" already exists`)
    case 'RuleNotFound':
      return awsError('InvalidPermission.NotFound', 'The specified rule does not exist in this security group.')
    case 'PeeringStateForbids':
      return awsError(
        'InvalidStateTransition',
        `Invalid state transition for ${refusal.peeringId}: its state is ${refusal.status}`,
      )
    case 'RouteExists':
      return awsError('RouteAlreadyExists', `The route identified by ${refusal.cidr} already exists.`)
    case 'RouteNotFound':
      return awsError(
        'InvalidRoute.NotFound',
        `no route with destination-cidr-block ${refusal.cidr} in route table ${refusal.routeTableId}`,
      )
    case 'AlreadyAssociated':
      return awsError('Resource.AlreadyAssociated', `resource ${refusal.id} is already associated with ${refusal.with}`)
    case 'NotAttached':
      return awsError(
        'Gateway.NotAttached',
        `resource ${refusal.gatewayId} is not attached to network ${refusal.vpcId}`,
      )
    case 'MainAssociationStays':
      return awsError(
        'InvalidParameterValue',
        `cannot disassociate the main route table association ${refusal.associationId}`,
      )
    case 'AclEntryExists':
      return awsError(
        'NetworkAclEntryAlreadyExists',
        `The network acl entry identified by ${refusal.ruleNumber} already exists.`,
      )
    case 'AclEntryNotFound':
      return awsError(
        'InvalidNetworkAclEntry.NotFound',
        `no entry ${refusal.ruleNumber} in network ACL ${refusal.aclId} that way`,
      )
    case 'DefaultAclStays':
      return awsError('InvalidParameterValue', `cannot delete default network ACL ${refusal.aclId}`)
  }
}

type ControllerUnavailable = Extract<ControllerRefusal, { _tag: 'ControllerUnavailable' }>
