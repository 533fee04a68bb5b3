import * as E from 'fp-ts/lib/Either.js'
import { type Refusal, refuse } from '@hsmlab/aws-front'
import { toAwsTags } from '@hsmlab/aws-kit'
import {
  aclAssociationId,
  type AclEntry,
  aclIdOfSubnet,
  allAcls,
  findAcl,
  isDefaultAcl,
  isOf,
  type NetworkAcl,
  type NetworkRequest,
  type Networks,
  type OwnedSubnet,
} from '@hsmlab/domain/cluster'
import { changeNetwork, returnTrue, viewIfFound } from './changed.ts'
import { selectPage, pageResponse } from './described.ts'
import { networksOf, type OperationHandler, tagsIn } from './ec2-call.ts'
import type { FilterValues } from './filters.ts'
import type * as aws from '../model.ts'
import { tidyCidr } from './tidy-cidr.ts'
import { idFor } from './token-id.ts'

/** The last entry of every ACL denies all traffic that no other entry allows. */
const LAST = 32_767
const lastEntry = (isEgress: boolean): AclEntry => ({
  ruleNumber: LAST,
  isEgress,
  isAllowed: false,
  protocol: '-1',
  cidr: '0.0.0.0/0',
})

const entriesOf = ({ entries }: NetworkAcl): ReadonlyArray<AclEntry> =>
  [...entries, lastEntry(false), lastEntry(true)].sort((a, b) => a.ruleNumber - b.ruleNumber)

const isIcmp = ({ protocol }: AclEntry): boolean => protocol === '1' || protocol === '58'

const entryView = (entry: AclEntry): aws.NetworkAclEntry => {
  const { ruleNumber, isEgress, isAllowed, protocol, cidr, from, to } = entry
  const hasRange = from !== undefined && to !== undefined
  return {
    RuleNumber: ruleNumber,
    Protocol: protocol,
    RuleAction: isAllowed ? 'allow' : 'deny',
    Egress: isEgress,
    ...(cidr.includes(':') ? { Ipv6CidrBlock: cidr } : { CidrBlock: cidr }),
    IcmpTypeCode: hasRange && isIcmp(entry) ? { Type: from, Code: to } : undefined,
    PortRange: hasRange && !isIcmp(entry) ? { From: from, To: to } : undefined,
  }
}

const subnetsOf = (networks: Networks, { aclId }: NetworkAcl): ReadonlyArray<OwnedSubnet> =>
  Object.values(networks.subnets).filter((subnet) => aclIdOfSubnet(networks, subnet) === aclId)

const aclView =
  (networks: Networks) =>
  (acl: NetworkAcl): aws.NetworkAcl => ({
    NetworkAclId: acl.aclId,
    VpcId: acl.vpcId,
    OwnerId: acl.account,
    IsDefault: isDefaultAcl(acl),
    Entries: entriesOf(acl).map(entryView),
    Associations: subnetsOf(networks, acl).map((subnet) => ({
      NetworkAclAssociationId: aclAssociationId(networks, subnet),
      NetworkAclId: acl.aclId,
      SubnetId: subnet.subnetId,
    })),
    Tags: toAwsTags(acl.tags),
  })

export const describeNetworkAcls: OperationHandler<'DescribeNetworkAcls'> = async (call, input) => {
  const networks = networksOf(call)
  const all = allAcls(networks).filter(isOf(call.accountRegion))
  const filters: FilterValues<NetworkAcl> = {
    'network-acl-id': ({ aclId }) => aclId,
    'vpc-id': ({ vpcId }) => vpcId,
    default: (acl) => String(isDefaultAcl(acl)),
    'owner-id': ({ account }) => account,
    'association.subnet-id': (acl) => subnetsOf(networks, acl).map(({ subnetId }) => subnetId),
    'association.network-acl-id': ({ aclId }) => aclId,
    'association.association-id': (acl) => subnetsOf(networks, acl).map((subnet) => aclAssociationId(networks, subnet)),
    'entry.cidr': (acl) => entriesOf(acl).map(({ cidr }) => cidr),
    'entry.egress': (acl) => entriesOf(acl).map(({ isEgress }) => String(isEgress)),
    'entry.protocol': (acl) => entriesOf(acl).map(({ protocol }) => protocol),
    'entry.rule-action': (acl) => entriesOf(acl).map(({ isAllowed }) => (isAllowed ? 'allow' : 'deny')),
    'entry.rule-number': (acl) => entriesOf(acl).map(({ ruleNumber }) => String(ruleNumber)),
  }
  const idOf = ({ aclId }: NetworkAcl): string => aclId
  const kind = { ids: input.NetworkAclIds, missing: 'InvalidNetworkAclID.NotFound', filters, idOf }
  return pageResponse('NetworkAcls', selectPage(input, all, kind, aclView(networks)))
}

export const createNetworkAcl: OperationHandler<'CreateNetworkAcl'> = async (call, input) => {
  const aclId = idFor(call, 'acl', input.ClientToken)
  const request: NetworkRequest = { type: 'CreateNetworkAcl', aclId, vpcId: input.VpcId, tags: tagsIn(input) }
  const view = (networks: Networks) => ({
    ClientToken: input.ClientToken,
    NetworkAcl: viewIfFound(findAcl(networks, aclId), aclView(networks)),
  })
  const before = view(networksOf(call))
  return before.NetworkAcl === undefined ? changeNetwork(call, request, view) : E.right(before)
}

export const deleteNetworkAcl: OperationHandler<'DeleteNetworkAcl'> = (call, { NetworkAclId: aclId }) =>
  changeNetwork(call, { type: 'DeleteNetworkAcl', aclId }, returnTrue)

const PROTOCOLS: Readonly<Record<string, string>> = { all: '-1', tcp: '6', udp: '17', icmp: '1', icmpv6: '58' }

const invalid = (message: string): Refusal => refuse('InvalidParameterValue', message)

/** Entries are numbered from 1 to 32766 ("Network ACL rules"). */
const setEntry =
  (isNew: boolean): OperationHandler<'CreateNetworkAclEntry' | 'ReplaceNetworkAclEntry'> =>
  async (call, input) => {
    const { RuleNumber: ruleNumber, Protocol: requested, CidrBlock, Ipv6CidrBlock, IcmpTypeCode, PortRange } = input
    if (ruleNumber < 1 || ruleNumber >= LAST) {
      return invalid(`Invalid value '${ruleNumber}' for ruleNumber. Use 1 to ${LAST - 1}.`)
    }
    const protocol = PROTOCOLS[requested.toLowerCase()] ?? requested
    if (!/^(-1|\d{1,3})$/.test(protocol)) return invalid(`Invalid value '${requested}' for protocol.`)
    const cidr = CidrBlock === undefined ? Ipv6CidrBlock : tidyCidr(CidrBlock)
    if (cidr === undefined) return refuse('MissingParameter', 'The request must contain a CidrBlock')
    const [from, to] =
      protocol === '1' || protocol === '58'
        ? [IcmpTypeCode?.Type ?? -1, IcmpTypeCode?.Code ?? -1]
        : [PortRange?.From, PortRange?.To]
    const hasRange = from !== undefined && to !== undefined
    const needsPorts = protocol === '6' || protocol === '17'
    if (needsPorts && !(hasRange && from >= 0 && from <= to && to <= 65_535)) {
      return invalid('Invalid port range: From and To must be from 0 to 65535, the lower one first.')
    }
    const entry = { ruleNumber, isEgress: input.Egress, isAllowed: input.RuleAction === 'allow', protocol, cidr }
    return changeNetwork(
      call,
      {
        type: 'SetNetworkAclEntry',
        aclId: input.NetworkAclId,
        entry: hasRange && protocol !== '-1' ? { ...entry, from, to } : entry,
        isNew,
      },
      returnTrue,
    )
  }

export const createNetworkAclEntry = setEntry(true)
export const replaceNetworkAclEntry = setEntry(false)

export const deleteNetworkAclEntry: OperationHandler<'DeleteNetworkAclEntry'> = (call, input) => {
  const { NetworkAclId: aclId, RuleNumber: ruleNumber, Egress: isEgress } = input
  return changeNetwork(call, { type: 'DeleteNetworkAclEntry', aclId, ruleNumber, isEgress }, returnTrue)
}

export const replaceNetworkAclAssociation: OperationHandler<'ReplaceNetworkAclAssociation'> = (call, input) => {
  const { AssociationId: associationId, NetworkAclId: aclId } = input
  const before = networksOf(call)
  const subnet = Object.values(before.subnets).find((one) => aclAssociationId(before, one) === associationId)
  return changeNetwork(call, { type: 'ReplaceNetworkAclAssociation', associationId, aclId }, (networks) => ({
    NewAssociationId: subnet === undefined ? '' : aclAssociationId(networks, subnet),
  }))
}
