import * as E from 'fp-ts/lib/Either.js'
import { refuse } from '@hsmlab/aws-front'
import { toAwsTags } from '@hsmlab/aws-kit'
import { drawEc2Id, type GroupRule, isOf, type SecurityGroup } from '@hsmlab/domain/cluster'
import { arnOf } from '@hsmlab/policy'
import { changeNetwork, RETURN, returnTrue } from './changed.ts'
import { selectPage, pageResponse } from './described.ts'
import { networksOf, type OperationHandler, tagsIn } from './ec2-call.ts'
import type { FilterValues } from './filters.ts'
import { groupIdOf } from './group-id.ts'
import { readRules, ruleIn } from './permissions.ts'
import { ruleView } from './views.ts'

const NO_RULES = refuse('MissingParameter', 'The request must contain IpPermissions')

export const createSecurityGroup: OperationHandler<'CreateSecurityGroup'> = (call, input) => {
  const { controller, accountRegion, random } = call
  const groupId = drawEc2Id(random, 'sg')
  const { VpcId: vpcId = controller.vpc(accountRegion).vpcId, GroupName: name, Description: description } = input
  const tags = tagsIn(input)
  const request = { type: 'CreateSecurityGroup', groupId, vpcId, name, description, tags } as const
  return changeNetwork(call, request, () => ({
    GroupId: groupId,
    SecurityGroupArn: arnOf('ec2', accountRegion, `security-group/${groupId}`),
    Tags: toAwsTags(tags),
  }))
}

export const deleteSecurityGroup: OperationHandler<'DeleteSecurityGroup'> = (call, input) => {
  const groupId = groupIdOf(call, input)
  return changeNetwork(call, { type: 'DeleteSecurityGroup', groupId }, () => ({ ...RETURN, GroupId: groupId }))
}

export const authorize =
  (isEgress: boolean): OperationHandler<'AuthorizeSecurityGroupEgress' | 'AuthorizeSecurityGroupIngress'> =>
  async (call, input) => {
    const rules = readRules(call, input, isEgress)
    if (E.isLeft(rules)) return rules
    if (rules.right.length === 0) return NO_RULES
    const groupId = groupIdOf(call, input)
    const tags = tagsIn(input)
    return changeNetwork(call, { type: 'AuthorizeSecurityGroup', groupId, rules: rules.right, tags }, ({ groups }) => {
      const group = groups[groupId]
      const views = group === undefined ? [] : rules.right.map((rule) => ruleView(group, { ...rule, tags }))
      return { ...RETURN, SecurityGroupRules: views }
    })
  }

export const revoke =
  (isEgress: boolean): OperationHandler<'RevokeSecurityGroupEgress' | 'RevokeSecurityGroupIngress'> =>
  async (call, input) => {
    const rules = readRules(call, input, isEgress)
    if (E.isLeft(rules)) return rules
    const { SecurityGroupRuleIds: ruleIds = [] } = input
    const groupId = groupIdOf(call, input)
    return changeNetwork(
      call,
      { type: 'RevokeSecurityGroup', groupId, isEgress, ruleIds, rules: rules.right },
      returnTrue,
    )
  }

type RuleOf = Readonly<{ group: SecurityGroup; rule: GroupRule; tags: NonNullable<GroupRule['tags']> }>

export const describeSecurityGroupRules: OperationHandler<'DescribeSecurityGroupRules'> = async (call, input) => {
  const malformed = (input.Filters ?? [])
    .flatMap(({ Name, Values = [] }) => (Name === 'group-id' ? Values : []))
    .find((id) => !/^sg-|[*?]/.test(id))
  if (malformed !== undefined) {
    return refuse('InvalidGroupId.Malformed', `The security group ID '${malformed}' is malformed`)
  }
  const groups = Object.values(networksOf(call).groups).filter(isOf(call.accountRegion))
  const all = groups.flatMap((group) => group.rules.map((rule): RuleOf => ({ group, rule, tags: rule.tags ?? [] })))
  const filters: FilterValues<RuleOf> = {
    'group-id': ({ group }) => group.groupId,
    'security-group-rule-id': ({ rule }) => rule.ruleId,
  }
  const kind = {
    ids: input.SecurityGroupRuleIds,
    missing: 'InvalidSecurityGroupRuleId.NotFound',
    filters,
    idOf: ({ rule }: RuleOf): string => rule.ruleId,
  }
  return pageResponse(
    'SecurityGroupRules',
    selectPage(input, all, kind, ({ group, rule }) => ruleView(group, rule)),
  )
}

export const modifySecurityGroupRules: OperationHandler<'ModifySecurityGroupRules'> = async (call, input) => {
  const { GroupId: groupId, SecurityGroupRules: updates } = input
  const rules = E.traverseArray(
    ({ SecurityGroupRule: rule = {}, SecurityGroupRuleId: ruleId }: (typeof updates)[number]) => ruleIn(rule, ruleId),
  )(updates)
  if (E.isLeft(rules)) return rules
  return changeNetwork(call, { type: 'ModifySecurityGroupRules', groupId, rules: rules.right }, returnTrue)
}

/** A request selects rules by `IpPermissions` or by rule id. */
export const updateDescriptions =
  (
    isEgress: boolean,
  ): OperationHandler<'UpdateSecurityGroupRuleDescriptionsEgress' | 'UpdateSecurityGroupRuleDescriptionsIngress'> =>
  async (call, input) => {
    const requested = readRules(call, input, isEgress)
    if (E.isLeft(requested)) return requested
    const byId = (input.SecurityGroupRuleDescriptions ?? []).map((one): GroupRule => ({
      ruleId: one.SecurityGroupRuleId ?? '',
      isEgress,
      protocol: '',
      peer: '',
      description: one.Description,
    }))
    const rules = [...requested.right, ...byId]
    if (rules.length === 0) return NO_RULES
    const groupId = groupIdOf(call, input)
    return changeNetwork(call, { type: 'DescribeSecurityGroupRules', groupId, isEgress, rules }, returnTrue)
  }
