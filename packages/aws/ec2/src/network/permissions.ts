import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, type Refusal, refuse } from '@hsmlab/aws-front'
import { canonicalCidr, drawEc2Id, type GroupRule } from '@hsmlab/domain/cluster'
import type { IpPermission, SecurityGroupRuleRequest } from '../model.ts'
import { type Ec2Call, networksOf } from './ec2-call.ts'
import { groupIdOf, type NamedGroup } from './group-id.ts'
import { tidyCidr } from './tidy-cidr.ts'

const PROTOCOLS: Readonly<Record<string, string>> = { '1': 'icmp', '6': 'tcp', '17': 'udp', '58': 'icmpv6', all: '-1' }
const IPV6 = /^[0-9a-f:.]*:[0-9a-f:.]*\/\d{1,3}$/i

const invalid = (message: string): Refusal => refuse('InvalidParameterValue', message)
const malformed = (cidr: string): Refusal => invalid(`CIDR block ${cidr} is malformed`)

type Traffic = Pick<GroupRule, 'protocol' | 'fromPort' | 'toPort'>
type AwsTraffic = Pick<IpPermission, 'IpProtocol' | 'FromPort' | 'ToPort'>

/** Validates the protocol and ports. For ICMP, the ports are the type and code, and -1 means any. */
const trafficIn = ({
  IpProtocol: requested = '-1',
  FromPort: from,
  ToPort: to,
}: AwsTraffic): E.Either<AwsError, Traffic> => {
  const protocol = PROTOCOLS[requested.toLowerCase()] ?? requested.toLowerCase()
  if (!/^(-1|tcp|udp|icmp|icmpv6|\d{1,3})$/.test(protocol)) {
    return invalid(`Invalid value '${requested}' for IP protocol. Unknown protocol.`)
  }
  if (protocol === 'tcp' || protocol === 'udp') {
    return from !== undefined && to !== undefined && from >= 0 && to <= 65_535 && from <= to
      ? E.right({ protocol, fromPort: from, toPort: to })
      : invalid('Invalid port range: FromPort and ToPort must be from 0 to 65535, the lower one first.')
  }
  if (!protocol.startsWith('icmp')) return E.right({ protocol })
  const [type, code] = [from ?? -1, to ?? -1]
  return [type, code].every((number) => number >= -1 && number <= 255)
    ? E.right({ protocol, fromPort: type, toPort: code })
    : invalid('Invalid ICMP type or code: they are from -1 to 255.')
}

type Rules = E.Either<AwsError, ReadonlyArray<GroupRule>>

/** One permission has a rule for each of its ranges and groups ("IpPermission"). */
const rulesOf = (
  call: Ec2Call,
  permission: IpPermission,
  isEgress: boolean,
  stored: ReadonlyArray<GroupRule>,
): Rules => {
  const traffic = trafficIn(permission)
  if (E.isLeft(traffic)) return traffic
  const { PrefixListIds = [], IpRanges = [], Ipv6Ranges = [], UserIdGroupPairs = [] } = permission
  if (PrefixListIds.length > 0) return invalid('There are no prefix lists here: name their ranges.')
  // Older releases stored ranges without normalizing them, so the stored spelling must still match its rule.
  const peerOf = (range: string): string => (stored.some(({ peer }) => peer === range) ? range : tidyCidr(range))
  const ranges = IpRanges.map(({ CidrIp = '', Description }) => ({ peer: peerOf(CidrIp), description: Description }))
  const ranges6 = Ipv6Ranges.map(({ CidrIpv6: peer = '', Description }) => ({ peer, description: Description }))
  const unfit =
    ranges.find(({ peer }) => canonicalCidr(peer) === undefined) ?? ranges6.find(({ peer }) => !IPV6.test(peer))
  if (unfit !== undefined) return malformed(unfit.peer)
  const groups = UserIdGroupPairs.map((pair) => ({ peer: groupIdOf(call, pair), description: pair.Description }))
  const peers = [...ranges, ...ranges6, ...groups]
  if (peers.length === 0) return invalid('A permission needs an IP range or a security group.')
  return E.right(
    peers.map(({ peer, description }) => ({
      ruleId: drawEc2Id(call.random, 'sgr'),
      isEgress,
      ...traffic.right,
      peer,
      ...(description === undefined ? {} : { description }),
    })),
  )
}

export type Permissions = AwsTraffic &
  NamedGroup &
  Readonly<{ IpPermissions?: ReadonlyArray<IpPermission> | undefined; CidrIp?: string | undefined }>

/** The rules in `IpPermissions`, and the single rule that the older parameters name. */
export const readRules = (call: Ec2Call, input: Permissions, isEgress: boolean): Rules => {
  const stored = networksOf(call).groups[groupIdOf(call, input)]?.rules ?? []
  const { IpPermissions: listed = [], CidrIp, IpProtocol, FromPort, ToPort } = input
  const single = { IpProtocol, FromPort, ToPort, IpRanges: [{ CidrIp }] }
  const permissions = CidrIp === undefined ? listed : [...listed, single]
  const rules = E.traverseArray((permission: IpPermission) => rulesOf(call, permission, isEgress, stored))(permissions)
  return E.isLeft(rules) ? rules : E.right(rules.right.flat())
}

/** The rule that a "SecurityGroupRuleRequest" describes. Its direction does not change. */
export const ruleIn = (request: SecurityGroupRuleRequest, ruleId: string): E.Either<AwsError, GroupRule> => {
  if (request.IpProtocol === undefined) {
    return invalid("Invalid value 'null' for protocol. VPC security group rules must specify protocols explicitly.")
  }
  const traffic = trafficIn(request)
  if (E.isLeft(traffic)) return traffic
  const { CidrIpv4: range, CidrIpv6: range6, ReferencedGroupId: group, Description: description } = request
  if (range !== undefined && canonicalCidr(range) === undefined) return malformed(range)
  if (range6 !== undefined && !IPV6.test(range6)) return malformed(range6)
  const peer = range ?? range6 ?? group
  if (peer === undefined) return invalid('A rule needs a CidrIpv4, a CidrIpv6 or a ReferencedGroupId.')
  const rule = { ruleId, isEgress: false, ...traffic.right, peer: tidyCidr(peer) }
  return E.right(description === undefined ? rule : { ...rule, description })
}
