import type { Ask, Call } from '@hsmlab/aws-front'
import type { Controller } from '@hsmlab/controller'
import { aclAssociationId, findResource, type Networks, type Tag } from '@hsmlab/domain/cluster'
import { arnOf } from '@hsmlab/policy'
import type { ModifySecurityGroupRulesRequest } from '../model.ts'
import { typeOf } from './tagging.ts'

/** The resource that an action is about: existing ones by their ids, or a new one of this type. `*` is any type. */
export type Subject = Readonly<{ type: string; ids?: ReadonlyArray<string> }>

type TagContext = Readonly<{ requestTags?: ReadonlyArray<Tag>; tagKeys?: ReadonlyArray<string> }>

/**
 * Members that name further resources of an action, with their types ("Actions, resources, and condition keys for Amazon
 * EC2"). A member that is not in the request asks for nothing.
 */
const FURTHER: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  AssociateRouteTable: { SubnetId: 'subnet', GatewayId: 'internet-gateway' },
  AttachInternetGateway: { VpcId: 'vpc' },
  CreateNatGateway: { SubnetId: 'subnet', AllocationId: 'elastic-ip' },
  CreateNetworkAcl: { VpcId: 'vpc' },
  CreateNetworkInterface: { SubnetId: 'subnet', Groups: 'security-group' },
  CreateRouteTable: { VpcId: 'vpc' },
  CreateSecurityGroup: { VpcId: 'vpc' },
  CreateSubnet: { VpcId: 'vpc' },
  DetachInternetGateway: { VpcId: 'vpc' },
}

/** Resources that an action creates without naming them in its request. */
const CREATED: Readonly<Record<string, string>> = { CreateVpcPeeringConnection: 'vpc-peering-connection' }

/** The ids of further resources that a request names only indirectly. */
const indirectIds = (
  networks: Networks,
  action: string,
  input: Readonly<Record<string, unknown>>,
): ReadonlyArray<string | undefined> => {
  const association = String(input['AssociationId'])
  switch (action) {
    case 'AcceptVpcPeeringConnection':
      return [networks.peerings[String(input['VpcPeeringConnectionId'])]?.accepter.vpcId]
    case 'DisassociateRouteTable':
    case 'ReplaceRouteTableAssociation':
      return [networks.routeAssociations?.[association]?.subnetId]
    case 'ReplaceNetworkAclAssociation':
      return [
        Object.values(networks.subnets).find((subnet) => aclAssociationId(networks, subnet) === association)?.subnetId,
      ]
    case 'ModifySecurityGroupRules':
      return (input as ModifySecurityGroupRulesRequest).SecurityGroupRules.map((rule) => rule.SecurityGroupRuleId)
    default:
      return []
  }
}

const arnTypeOf = (id: string): string => (id.startsWith('eni-') ? 'network-interface' : typeOf(id))

/** All IAM permissions for a request: one for each resource that it names, and one for the tags that it sets. */
export const asksAbout = (
  controller: Controller,
  { caller: { accountRegion } }: Call,
  action: string,
  subject: Subject | undefined,
  input: Readonly<Record<string, unknown>>,
  tagging: TagContext,
): ReadonlyArray<Ask> => {
  const general = { action: `ec2:${action}`, ...tagging, context: { 'ec2:Region': accountRegion.region } }
  if (subject === undefined) return [{ ...general, resource: '*' }]
  const { type, ids = [] } = subject
  const networks = controller.networks(accountRegion)
  const askAbout = (ofType: string, id: string): Ask => {
    const resourceTags = findResource(networks, id)?.tags ?? []
    const own = resourceTags.map(({ key, value }) => [`ec2:ResourceTag/${key}`, value] as const)
    // The ARN of a shared subnet has the account of its owner.
    const account = networks.subnets[id]?.account ?? accountRegion.account
    return {
      ...general,
      resource: arnOf('ec2', { ...accountRegion, account }, `${ofType === '*' ? arnTypeOf(id) : ofType}/${id}`),
      resourceTags,
      context: { ...general.context, ...Object.fromEntries(own) },
    }
  }
  const allOf = (ofType: string): Ask => ({ ...general, resource: arnOf('ec2', accountRegion, `${ofType}/*`) })
  const inDefaultVpc = action === 'CreateSecurityGroup' && input['VpcId'] === undefined
  const named: typeof input = inDefaultVpc ? { ...input, VpcId: controller.vpc(accountRegion).vpcId } : input
  const further = Object.entries(FURTHER[action] ?? {}).flatMap(([name, ofType]) =>
    [named[name]].flat().flatMap((id) => (typeof id === 'string' ? [askAbout(ofType, id)] : [])),
  )
  const created = subject.ids === undefined ? type : CREATED[action]
  // Tagging a resource at creation needs a separate permission ("Grant permission to tag resources during creation").
  const tagged = created === undefined || (tagging.requestTags ?? []).length === 0 ? [] : [allOf(created)]
  return [
    ...(ids.length === 0 ? [allOf(type)] : ids.map((id) => askAbout(type, id))),
    ...(created === undefined || created === type ? [] : [allOf(created)]),
    ...further,
    ...indirectIds(networks, action, input).flatMap((id) => (id === undefined ? [] : [askAbout('*', id)])),
    ...tagged.map((ask) => ({
      ...ask,
      action: 'ec2:CreateTags',
      context: { ...general.context, 'ec2:CreateAction': action },
    })),
  ]
}
