import * as E from 'fp-ts/lib/Either.js'
import { aclAssociationId, aclIdOfSubnet, findAcl, isDefaultAcl } from './acls.ts'
import {
  type CommandOf,
  events,
  type NetworkContext,
  inUse,
  type NetworkDecision,
  notFound,
  overLimit,
  ownVpc,
  refused,
} from './decision.ts'
import type { NetworkRejection } from './messages.ts'
import { isOf, type NetworkAcl } from './networks.ts'

type AclCommand = CommandOf<
  'DeleteNetworkAcl' | 'SetNetworkAclEntry' | 'DeleteNetworkAclEntry' | 'ReplaceNetworkAclAssociation'
>

const ownAcl = (command: AclCommand, { networks }: NetworkContext): E.Either<NetworkRejection, NetworkAcl> => {
  const acl = findAcl(networks, command.aclId)
  return acl !== undefined && isOf(command)(acl) ? E.right(acl) : notFound('acl', command.aclId)
}

export const decideCreateAcl = (command: CommandOf<'CreateNetworkAcl'>, ground: NetworkContext): NetworkDecision => {
  const { account, region, aclId, vpcId, tags } = command
  const vpc = ownVpc(ground, command, vpcId)
  if (E.isLeft(vpc)) return vpc
  const count = Object.values(ground.networks.acls ?? {}).filter((acl) => acl.vpcId === vpcId).length
  return overLimit('acl', count + 1) ?? events({ type: 'NetworkAclCreated', account, region, aclId, vpcId, tags })
}

const decideEntry = (command: CommandOf<'SetNetworkAclEntry'>, { entries }: NetworkAcl): NetworkDecision => {
  const { aclId, entry, isNew } = command
  const { ruleNumber, isEgress } = entry
  const sameWay = entries.filter((one) => one.isEgress === isEgress)
  const isKnown = sameWay.some((one) => one.ruleNumber === ruleNumber)
  if (isNew && isKnown) return refused({ _tag: 'AclEntryExists', aclId, ruleNumber })
  if (!isNew && !isKnown) return refused({ _tag: 'AclEntryNotFound', aclId, ruleNumber })
  const full = isNew ? overLimit('aclEntry', sameWay.length + 1) : undefined
  return full ?? events({ type: 'NetworkAclEntrySet', aclId, entry })
}

export const decideAcl = (command: AclCommand, ground: NetworkContext): NetworkDecision => {
  const { networks } = ground
  const { aclId } = command
  const acl = ownAcl(command, ground)
  if (E.isLeft(acl)) return acl
  const inVpc = Object.values(networks.subnets).filter(({ vpcId }) => vpcId === acl.right.vpcId)
  switch (command.type) {
    case 'SetNetworkAclEntry':
      return decideEntry(command, acl.right)
    case 'DeleteNetworkAclEntry': {
      const { ruleNumber, isEgress } = command
      const isKnown = acl.right.entries.some((one) => one.ruleNumber === ruleNumber && one.isEgress === isEgress)
      return isKnown
        ? events({ type: 'NetworkAclEntryDeleted', aclId, ruleNumber, isEgress })
        : refused({ _tag: 'AclEntryNotFound', aclId, ruleNumber })
    }
    case 'DeleteNetworkAcl': {
      if (isDefaultAcl(acl.right)) return refused({ _tag: 'DefaultAclStays', aclId })
      const isHeld = inVpc.some((subnet) => aclIdOfSubnet(networks, subnet) === aclId)
      return isHeld ? inUse('acl', aclId) : events({ type: 'NetworkAclDeleted', aclId })
    }
    case 'ReplaceNetworkAclAssociation': {
      const { associationId } = command
      const subnet = inVpc.find((one) => aclAssociationId(networks, one) === associationId)
      if (subnet === undefined) return notFound('aclAssociation', associationId)
      return events({ type: 'NetworkAclAssociated', aclId, subnetId: subnet.subnetId })
    }
  }
}
