import { type Operation, refuse, type Service, service, type Table } from '@hsmlab/aws-front'
import { fromAwsTags } from '@hsmlab/aws-kit'
import type { Controller } from '@hsmlab/controller'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import type { HasRandom } from '@hsmlab/ports'
import * as acls from './acls.ts'
import * as addresses from './addresses.ts'
import { asksAbout, type Subject } from './asks.ts'
import * as describe from './describe.ts'
import { type OperationHandler, tagsIn } from './ec2-call.ts'
import * as gateways from './gateways.ts'
import { groupIdOf } from './group-id.ts'
import { MODEL, type Operations, type TagSpecification } from '../model.ts'
import { UNSUPPORTED } from '../unsupported.ts'
import { idFault } from './id-fault.ts'
import * as interfaces from './network-interfaces.ts'
import * as networks from './networks.ts'
import { describeNone, NONE_HERE } from './none-here.ts'
import * as tables from './route-tables.ts'
import * as groups from './security-groups.ts'
import * as settings from './settings.ts'
import * as tagging from './tagging.ts'
import * as zones from './zones.ts'

export type Ec2Env = HasRandom & Readonly<{ controller: Controller }>

type Row<Name extends keyof Operations> = Operation<Operations[Name]['input'], Operations[Name]['output']>
type TaggingRequest = Readonly<{ TagSpecifications?: ReadonlyArray<TagSpecification> | undefined }>

const [VPC, TABLE, ACL, PEERING] = ['vpc', 'route-table', 'network-acl', 'vpc-peering-connection']
const INTERNET_GATEWAY = 'internet-gateway'

/** `AttributeName` accepts more names than the model lists. */
const SHAPES = { ...MODEL.shapes, AccountAttributeName: { type: 'string' } } as const

/** The EC2 operations that CloudHSM's networks need, and those that Terraform and inventory tools call first. */
export const ec2 = ({ controller, random }: Ec2Env): Service => {
  const row = <Name extends keyof Operations>(
    name: Name,
    run: OperationHandler<Name>,
    subjectOf: (input: Operations[Name]['input'], accountRegion: AccountRegion) => Subject | undefined = () =>
      undefined,
  ): Row<Name> => ({
    asks: (input, call) =>
      idFault(input) ??
      asksAbout(controller, call, name, subjectOf(input, call.caller.accountRegion), input, {
        requestTags: tagsIn(input as TaggingRequest),
      }),
    run: async (input, { caller }) => {
      const fault = tagging.tagsFault(tagsIn(input as TaggingRequest))
      if (fault !== undefined) return refuse('InvalidParameterValue', fault)
      const { accountRegion, identity } = caller
      return run({ controller, accountRegion, random, identity }, input)
    },
  })
  const making = (type: string) => (): Subject => ({ type })
  const on =
    <Input>(type: string, idOf: (input: Input) => string) =>
    (input: Input): Subject => ({ type, ids: [idOf(input)] })
  type NamesGroup = Parameters<typeof groupIdOf>[1]
  const onGroup = (input: NamesGroup, accountRegion: AccountRegion): Subject => ({
    type: 'security-group',
    ids: [groupIdOf({ controller, accountRegion }, input) || '*'],
  })

  const networkRows: Table<Operations> = {
    AcceptVpcPeeringConnection: row(
      'AcceptVpcPeeringConnection',
      networks.acceptVpcPeeringConnection,
      on(PEERING, (input) => input.VpcPeeringConnectionId),
    ),
    AuthorizeSecurityGroupEgress: row('AuthorizeSecurityGroupEgress', groups.authorize(true), onGroup),
    AuthorizeSecurityGroupIngress: row('AuthorizeSecurityGroupIngress', groups.authorize(false), onGroup),
    CreateNetworkInterface: row(
      'CreateNetworkInterface',
      interfaces.createNetworkInterface,
      making('network-interface'),
    ),
    CreateSecurityGroup: row('CreateSecurityGroup', groups.createSecurityGroup, making('security-group')),
    CreateSubnet: row('CreateSubnet', networks.createSubnet, making('subnet')),
    CreateVpc: row('CreateVpc', networks.createVpc, making(VPC)),
    CreateVpcPeeringConnection: row(
      'CreateVpcPeeringConnection',
      networks.createVpcPeeringConnection,
      on(VPC, (input) => input.VpcId),
    ),
    DeleteNetworkInterface: row(
      'DeleteNetworkInterface',
      interfaces.deleteNetworkInterface,
      on('network-interface', (input) => input.NetworkInterfaceId),
    ),
    DeleteSecurityGroup: row('DeleteSecurityGroup', groups.deleteSecurityGroup, onGroup),
    DeleteSubnet: row(
      'DeleteSubnet',
      networks.deleteSubnet,
      on('subnet', (input) => input.SubnetId),
    ),
    DeleteVpc: row(
      'DeleteVpc',
      networks.deleteVpc,
      on(VPC, (input) => input.VpcId),
    ),
    DeleteVpcPeeringConnection: row(
      'DeleteVpcPeeringConnection',
      networks.deleteVpcPeeringConnection,
      on(PEERING, (input) => input.VpcPeeringConnectionId),
    ),
    DescribeNetworkInterfaces: row('DescribeNetworkInterfaces', interfaces.describeNetworkInterfaces),
    DescribeSecurityGroupRules: row('DescribeSecurityGroupRules', groups.describeSecurityGroupRules),
    DescribeSecurityGroups: row('DescribeSecurityGroups', describe.describeSecurityGroups),
    DescribeSubnets: row('DescribeSubnets', describe.describeSubnets),
    DescribeVpcAttribute: row(
      'DescribeVpcAttribute',
      settings.describeVpcAttribute,
      on(VPC, (input) => input.VpcId),
    ),
    DescribeVpcPeeringConnections: row('DescribeVpcPeeringConnections', describe.describeVpcPeeringConnections),
    DescribeVpcs: row('DescribeVpcs', describe.describeVpcs),
    ModifySecurityGroupRules: row('ModifySecurityGroupRules', groups.modifySecurityGroupRules, onGroup),
    ModifySubnetAttribute: row(
      'ModifySubnetAttribute',
      settings.modifySubnetAttribute,
      on('subnet', (input) => input.SubnetId),
    ),
    ModifyVpcAttribute: row(
      'ModifyVpcAttribute',
      settings.modifyVpcAttribute,
      on(VPC, (input) => input.VpcId),
    ),
    ModifyVpcTenancy: row(
      'ModifyVpcTenancy',
      settings.modifyVpcTenancy,
      on(VPC, (input) => input.VpcId),
    ),
    RevokeSecurityGroupEgress: row('RevokeSecurityGroupEgress', groups.revoke(true), onGroup),
    RevokeSecurityGroupIngress: row('RevokeSecurityGroupIngress', groups.revoke(false), onGroup),
    UpdateSecurityGroupRuleDescriptionsEgress: row(
      'UpdateSecurityGroupRuleDescriptionsEgress',
      groups.updateDescriptions(true),
      onGroup,
    ),
    UpdateSecurityGroupRuleDescriptionsIngress: row(
      'UpdateSecurityGroupRuleDescriptionsIngress',
      groups.updateDescriptions(false),
      onGroup,
    ),
  }

  const onTable = on(TABLE, ({ RouteTableId: id }: Readonly<{ RouteTableId: string }>) => id)
  const onAcl = on(ACL, ({ NetworkAclId: id }: Readonly<{ NetworkAclId: string }>) => id)
  const onInternetGateway = on(
    INTERNET_GATEWAY,
    ({ InternetGatewayId: id }: Readonly<{ InternetGatewayId: string }>) => id,
  )

  const routeRows: Table<Operations> = {
    AllocateAddress: row('AllocateAddress', addresses.allocateAddress, making('elastic-ip')),
    AssociateRouteTable: row('AssociateRouteTable', tables.associateRouteTable, onTable),
    AttachInternetGateway: row('AttachInternetGateway', gateways.attachInternetGateway, onInternetGateway),
    CreateInternetGateway: row('CreateInternetGateway', gateways.createInternetGateway, making(INTERNET_GATEWAY)),
    CreateNatGateway: row('CreateNatGateway', gateways.createNatGateway, making('natgateway')),
    CreateNetworkAcl: row('CreateNetworkAcl', acls.createNetworkAcl, making(ACL)),
    CreateNetworkAclEntry: row('CreateNetworkAclEntry', acls.createNetworkAclEntry, onAcl),
    CreateRoute: row('CreateRoute', tables.createRoute, onTable),
    CreateRouteTable: row('CreateRouteTable', tables.createRouteTable, making(TABLE)),
    DeleteInternetGateway: row('DeleteInternetGateway', gateways.deleteInternetGateway, onInternetGateway),
    DeleteNatGateway: row(
      'DeleteNatGateway',
      gateways.deleteNatGateway,
      on('natgateway', (input) => input.NatGatewayId),
    ),
    DeleteNetworkAcl: row('DeleteNetworkAcl', acls.deleteNetworkAcl, onAcl),
    DeleteNetworkAclEntry: row('DeleteNetworkAclEntry', acls.deleteNetworkAclEntry, onAcl),
    DeleteRoute: row('DeleteRoute', tables.deleteRoute, onTable),
    DeleteRouteTable: row('DeleteRouteTable', tables.deleteRouteTable, onTable),
    DescribeAddresses: row('DescribeAddresses', addresses.describeAddresses),
    DescribeAddressesAttribute: row('DescribeAddressesAttribute', addresses.describeAddressesAttribute),
    DescribeInternetGateways: row('DescribeInternetGateways', gateways.describeInternetGateways),
    DescribeNatGateways: row('DescribeNatGateways', gateways.describeNatGateways),
    DescribeNetworkAcls: row('DescribeNetworkAcls', acls.describeNetworkAcls),
    DescribeRouteTables: row('DescribeRouteTables', tables.describeRouteTables),
    DetachInternetGateway: row('DetachInternetGateway', gateways.detachInternetGateway, onInternetGateway),
    DisassociateAddress: row(
      'DisassociateAddress',
      addresses.disassociateAddress,
      on('elastic-ip', ({ AssociationId: id = '*' }) => id.replace('eipassoc-', 'eipalloc-')),
    ),
    DisassociateRouteTable: row(
      'DisassociateRouteTable',
      tables.disassociateRouteTable,
      ({ AssociationId: id }, accountRegion) => ({
        type: TABLE,
        ids: [controller.networks(accountRegion).routeAssociations?.[id]?.routeTableId ?? '*'],
      }),
    ),
    ReleaseAddress: row('ReleaseAddress', addresses.releaseAddress, ({ AllocationId: id }) => ({
      type: 'elastic-ip',
      ids: id === undefined ? [] : [id],
    })),
    ReplaceNetworkAclAssociation: row('ReplaceNetworkAclAssociation', acls.replaceNetworkAclAssociation, onAcl),
    ReplaceNetworkAclEntry: row('ReplaceNetworkAclEntry', acls.replaceNetworkAclEntry, onAcl),
    ReplaceRoute: row('ReplaceRoute', tables.replaceRoute, onTable),
    ReplaceRouteTableAssociation: row('ReplaceRouteTableAssociation', tables.replaceRouteTableAssociation, onTable),
  }

  const accountRows: Table<Operations> = {
    CreateTags: {
      ...row('CreateTags', async (call, input) => {
        const fault = tagging.tagsFault(fromAwsTags(input.Tags))
        return fault === undefined ? tagging.createTags(call, input) : refuse('InvalidParameterValue', fault)
      }),
      asks: (input, call) => {
        const subject = { type: '*', ids: input.Resources }
        return (
          idFault(input) ??
          asksAbout(controller, call, 'CreateTags', subject, input, { requestTags: fromAwsTags(input.Tags) })
        )
      },
    },
    DeleteTags: {
      ...row('DeleteTags', tagging.deleteTags),
      asks: (input, call) => {
        const subject = { type: '*', ids: input.Resources }
        const tagKeys = fromAwsTags(input.Tags).map(({ key }) => key)
        return idFault(input) ?? asksAbout(controller, call, 'DeleteTags', subject, input, { tagKeys })
      },
    },
    DescribeAccountAttributes: row('DescribeAccountAttributes', zones.describeAccountAttributes),
    DescribeAvailabilityZones: row('DescribeAvailabilityZones', zones.describeAvailabilityZones),
    DescribeRegions: row('DescribeRegions', zones.describeRegions),
    DescribeTags: row('DescribeTags', tagging.describeTags),
  }
  const noneRows = Object.fromEntries(
    Object.entries(NONE_HERE).map(([name, kind]) => [name, { run: describeNone(kind) }]),
  )

  return service<Operations>(
    { ...MODEL, shapes: SHAPES },
    { ...networkRows, ...routeRows, ...accountRows, ...noneRows },
    {
      unsupported: UNSUPPORTED,
      offers:
        'It has what the networks of CloudHSM clusters need: VPCs, subnets, security groups, peering, route tables, network ACLs, internet and NAT gateways, and addresses. A VPC has one IPv4 range: leave out IPv6, further ranges, flow logs and endpoints.',
    },
  )
}
