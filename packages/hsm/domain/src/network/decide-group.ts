import * as E from 'fp-ts/lib/Either.js'
import { allClusters, hsmsOf } from '../cluster/cluster.ts'
import {
  type CommandOf,
  events,
  type NetworkContext,
  inUse,
  type NetworkDecision,
  notFound,
  overLimit,
  ownOf,
  refused,
} from './decision.ts'
import { DEFAULT_GROUP } from './groups.ts'
import type { GroupRule } from './messages.ts'
import { isOf, type Networks, usableSubnets } from './networks.ts'
import { isNeeded } from './resources.ts'

/** The VPC must belong to the account, or have a subnet that is shared with it. */
export const decideCreateGroup = (
  command: CommandOf<'CreateSecurityGroup'>,
  { networks }: NetworkContext,
): NetworkDecision => {
  const { account, region, groupId, vpcId, name, description, tags } = command
  const vpc = networks.vpcs[vpcId]
  const isUsable =
    vpc !== undefined &&
    (isOf(command)(vpc) || usableSubnets(networks, command).some((subnet) => subnet.vpcId === vpcId))
  if (!isUsable) return notFound('vpc', vpcId)
  const own = Object.values(networks.groups).filter(isOf(command))
  if (own.some((group) => group.vpcId === vpcId && group.name === name)) {
    return refused({ _tag: 'GroupNameTaken', name, vpcId })
  }
  const full = overLimit('group', own.length + 1)
  return full ?? events({ type: 'SecurityGroupCreated', account, region, groupId, vpcId, name, description, tags })
}

export const decideDeleteGroup = (
  command: CommandOf<'DeleteSecurityGroup'>,
  { networks, plane }: NetworkContext,
): NetworkDecision => {
  const { groupId } = command
  const group = ownOf(networks.groups, command, 'group', groupId)
  if (E.isLeft(group)) return group
  if (group.right.name === DEFAULT_GROUP) return refused({ _tag: 'DefaultGroupStays', groupId })
  const isNamed = Object.values(networks.groups).some(
    (other) => other.groupId !== groupId && other.rules.some(({ peer }) => peer === groupId),
  )
  const hasMembers = allClusters(plane).some(
    (cluster) => cluster.securityGroup === groupId && hsmsOf(cluster).length > 0,
  )
  return isNamed || hasMembers || isNeeded(networks, groupId)
    ? inUse('group', groupId)
    : events({ type: 'SecurityGroupDeleted', groupId })
}

const saysTheSame = (one: GroupRule, other: GroupRule): boolean =>
  one.isEgress === other.isEgress &&
  one.protocol === other.protocol &&
  one.fromPort === other.fromPort &&
  one.toPort === other.toPort &&
  one.peer === other.peer

/** Finds a peer that is neither a CIDR block nor an existing group. */
const strangerAmong = (rules: ReadonlyArray<GroupRule>, { groups }: Networks): string | undefined =>
  rules.map(({ peer }) => peer).find((peer) => !peer.includes('/') && groups[peer] === undefined)

export const decideAuthorize = (
  command: CommandOf<'AuthorizeSecurityGroup'>,
  { networks }: NetworkContext,
): NetworkDecision => {
  const { groupId, rules, tags = [] } = command
  const group = ownOf(networks.groups, command, 'group', groupId)
  if (E.isLeft(group)) return group
  const before = group.right.rules
  const known = rules.find((rule, i) => [...before, ...rules.slice(0, i)].some((other) => saysTheSame(rule, other)))
  if (known !== undefined) return refused({ _tag: 'RuleExists', rule: known })
  const stranger = strangerAmong(rules, networks)
  if (stranger !== undefined) return notFound('group', stranger)
  const isEgress = rules[0]?.isEgress
  const full = overLimit('rule', before.filter((rule) => rule.isEgress === isEgress).length + rules.length)
  if (full !== undefined) return full
  const authorized = { type: 'SecurityGroupRulesAuthorized', groupId, rules } as const
  return tags.length === 0
    ? events(authorized)
    : events(authorized, { type: 'NetworkTagged', resourceIds: rules.map(({ ruleId }) => ruleId), tags })
}

/** Revokes all named rules, or none. */
export const decideRevoke = (
  command: CommandOf<'RevokeSecurityGroup'>,
  { networks }: NetworkContext,
): NetworkDecision => {
  const { groupId, isEgress } = command
  const group = ownOf(networks.groups, command, 'group', groupId)
  if (E.isLeft(group)) return group
  const candidates = group.right.rules.filter((rule) => rule.isEgress === isEgress)
  const named = [
    ...command.ruleIds.map((id) => candidates.find(({ ruleId }) => ruleId === id)),
    ...command.rules.map((rule) => candidates.find((candidate) => saysTheSame(rule, candidate))),
  ]
  const found = named.filter((rule) => rule !== undefined)
  if (found.length < named.length || found.length === 0) return refused({ _tag: 'RuleNotFound', groupId })
  return events({ type: 'SecurityGroupRulesRevoked', groupId, ruleIds: found.map(({ ruleId }) => ruleId) })
}

/** A modified rule keeps its id and its direction. */
export const decideModifyRules = (
  command: CommandOf<'ModifySecurityGroupRules'>,
  { networks }: NetworkContext,
): NetworkDecision => {
  const { groupId, rules } = command
  const group = ownOf(networks.groups, command, 'group', groupId)
  if (E.isLeft(group)) return group
  const stranger = strangerAmong(rules, networks)
  if (stranger !== undefined) return notFound('group', stranger)
  const modified: GroupRule[] = []
  for (const rule of rules) {
    const known = group.right.rules.find(({ ruleId }) => ruleId === rule.ruleId)
    if (known === undefined) return notFound('rule', rule.ruleId)
    modified.push({ ...rule, isEgress: known.isEgress })
  }
  const isUntouched = ({ ruleId }: GroupRule): boolean => !modified.some((rule) => rule.ruleId === ruleId)
  const others = group.right.rules.filter(isUntouched)
  const double = modified.find((rule, i) => [...others, ...modified.slice(0, i)].some((one) => saysTheSame(rule, one)))
  if (double !== undefined) return refused({ _tag: 'RuleExists', rule: double })
  return events({ type: 'SecurityGroupRulesModified', groupId, rules: modified })
}

/** Rules are identified by their ids or by their content. */
export const decideDescribeRules = (
  command: CommandOf<'DescribeSecurityGroupRules'>,
  { networks }: NetworkContext,
): NetworkDecision => {
  const { groupId, isEgress, rules } = command
  const group = ownOf(networks.groups, command, 'group', groupId)
  if (E.isLeft(group)) return group
  const candidates = group.right.rules.filter((rule) => rule.isEgress === isEgress)
  const found = rules.flatMap((wanted): ReadonlyArray<GroupRule> => {
    const known = candidates.find((one) =>
      wanted.peer === '' ? one.ruleId === wanted.ruleId : saysTheSame(one, wanted),
    )
    if (known === undefined) return []
    const { description: _former, ...rest } = known
    return [wanted.description === undefined ? rest : { ...rest, description: wanted.description }]
  })
  if (found.length < rules.length || found.length === 0) return refused({ _tag: 'RuleNotFound', groupId })
  return events({ type: 'SecurityGroupRulesModified', groupId, rules: found })
}
