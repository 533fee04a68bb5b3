import * as E from 'fp-ts/lib/Either.js'
import type { ControlPlane } from '../cluster/cluster.ts'
import { decideAcl, decideCreateAcl } from './decide-acl.ts'
import { decideAttachGateway, decideCreateGateway, decideDeleteGateway, decideDetachGateway } from './decide-gateway.ts'
import {
  decideAuthorize,
  decideCreateGroup,
  decideDeleteGroup,
  decideDescribeRules,
  decideModifyRules,
  decideRevoke,
} from './decide-group.ts'
import { decideAcceptPeering, decideDeletePeering, decideRequestPeering } from './decide-peering.ts'
import {
  decideAssociate,
  decideCreateRoute,
  decideCreateTable,
  decideDeleteRoute,
  decideDeleteTable,
  decideDisassociate,
  decideReplaceAssociation,
} from './decide-route.ts'
import { decideSettings, decideTag, decideUntag } from './decide-settings.ts'
import { decideShare } from './decide-share.ts'
import { decideCreateSubnet, decideCreateVpc, decideDeleteSubnet, decideDeleteVpc } from './decide-vpc.ts'
import type { NetworkContext, NetworkDecision } from './decision.ts'
import { defaultsToKeep, networksWith } from './evolve.ts'
import type { NetworkCommand, NetworkFact, NetworkRejection } from './messages.ts'

const decideOn = (command: NetworkCommand, ground: NetworkContext): NetworkDecision => {
  switch (command.type) {
    case 'CreateVpc':
      return decideCreateVpc(command, ground)
    case 'DeleteVpc':
      return decideDeleteVpc(command, ground)
    case 'CreateSubnet':
      return decideCreateSubnet(command, ground)
    case 'DeleteSubnet':
      return decideDeleteSubnet(command, ground)
    case 'CreateSecurityGroup':
      return decideCreateGroup(command, ground)
    case 'DeleteSecurityGroup':
      return decideDeleteGroup(command, ground)
    case 'AuthorizeSecurityGroup':
      return decideAuthorize(command, ground)
    case 'RevokeSecurityGroup':
      return decideRevoke(command, ground)
    case 'CreateVpcPeeringConnection':
      return decideRequestPeering(command, ground)
    case 'AcceptVpcPeeringConnection':
      return decideAcceptPeering(command, ground)
    case 'DeleteVpcPeeringConnection':
      return decideDeletePeering(command, ground)
    case 'CreateRoute':
      return decideCreateRoute(command, ground)
    case 'DeleteRoute':
      return decideDeleteRoute(command, ground)
    case 'CreateResourceShare':
    case 'AssociateResourceShare':
    case 'DisassociateResourceShare':
    case 'DeleteResourceShare':
      return decideShare(command, ground)
    case 'ChangeNetworkSettings':
      return decideSettings(command, ground)
    case 'TagNetwork':
      return decideTag(command, ground)
    case 'UntagNetwork':
      return decideUntag(command, ground)
    case 'ModifySecurityGroupRules':
      return decideModifyRules(command, ground)
    case 'DescribeSecurityGroupRules':
      return decideDescribeRules(command, ground)
    case 'CreateRouteTable':
      return decideCreateTable(command, ground)
    case 'DeleteRouteTable':
      return decideDeleteTable(command, ground)
    case 'AssociateRouteTable':
      return decideAssociate(command, ground)
    case 'ReplaceRouteTableAssociation':
      return decideReplaceAssociation(command, ground)
    case 'DisassociateRouteTable':
      return decideDisassociate(command, ground)
    case 'CreateGateway':
      return decideCreateGateway(command, ground)
    case 'AttachGateway':
      return decideAttachGateway(command, ground)
    case 'DetachGateway':
      return decideDetachGateway(command, ground)
    case 'DeleteGateway':
      return decideDeleteGateway(command, ground)
    case 'CreateNetworkAcl':
      return decideCreateAcl(command, ground)
    case 'DeleteNetworkAcl':
    case 'SetNetworkAclEntry':
    case 'DeleteNetworkAclEntry':
    case 'ReplaceNetworkAclAssociation':
      return decideAcl(command, ground)
  }
}

/** Decides a customer's network change. The first change in a Region also records that Region's default VPC. */
export const decideNetwork = (
  command: NetworkCommand,
  plane: ControlPlane,
): E.Either<NetworkRejection, ReadonlyArray<NetworkFact>> => {
  const { at, defaultVpcs } = command
  const decision = decideOn(command, { networks: networksWith(plane, defaultVpcs), plane })
  if (E.isLeft(decision)) return decision
  return E.right([...defaultsToKeep(plane, defaultVpcs), ...decision.right].map((event) => ({ at, event })))
}
