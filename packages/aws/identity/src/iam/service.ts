import * as E from 'fp-ts/lib/Either.js'
import { type Ask, type Call, type Input, ownValuesOf, type Service, type TrailView } from '@hsmlab/aws-front'
import { type AwsTag, decisions, fromAwsTags } from '@hsmlab/aws-kit'
import { partitionOf, tagValues } from '@hsmlab/policy'
import { arnOfEntity } from './catalog.ts'
import { MODEL } from './model.ts'
import type { Iam, Row, CallContext } from './row.ts'
import { accessKeyRows } from './rows/access-keys.ts'
import { holderRows } from './rows/holders.ts'
import { linkedRoleRows } from './rows/linked-roles.ts'
import { policyRows, versionRows } from './rows/policies.ts'
import { profileRows, roleRows } from './rows/roles.ts'
import { tagRows } from './rows/tags.ts'
import { groupRows, userRows } from './rows/users.ts'
import type { IamEvent } from './state/events.ts'
import type { IamState } from './state/state.ts'

type AnyRow = Row<Input, Input>

/** The request members that policy conditions can refer to. */
type ConditionMembers = Readonly<{
  Tags?: ReadonlyArray<AwsTag>
  TagKeys?: ReadonlyArray<string>
  PolicyArn?: string
  PermissionsBoundary?: string
}>

const TABLES = [
  roleRows,
  profileRows,
  linkedRoleRows,
  userRows,
  groupRows,
  accessKeyRows,
  policyRows,
  versionRows,
  holderRows,
  tagRows,
]

/** IAM is a global service, so CloudTrail records its calls in us-east-1 ("Global service events"). */
const inHomeRegion = (view: TrailView): TrailView => ({ ...view, region: 'us-east-1' })

const { change, settled } = decisions<IamState, IamEvent>()

const callContextOf = ({ env, secrets, catalogOf }: Iam, state: IamState, { caller }: Call): CallContext => ({
  env,
  secrets,
  catalog: catalogOf(state),
  identity: caller.identity,
  account: caller.accountRegion.account,
  partition: partitionOf(caller.accountRegion.region),
  now: Math.floor(env.now() / 1_000_000) * 1_000_000,
})

/** Several spellings of an ARN resolve to the same policy. Conditions are evaluated against the canonical spelling. */
const ownArn = (arn: string, { catalog, account, partition }: CallContext): string => {
  const policy = catalog.policyAt(account, arn)
  return policy === undefined ? arn : arnOfEntity(partition, policy)
}

/** "Actions, resources, and condition keys for AWS Identity and Access Management (IAM)". */
const asksOf = (operation: string, row: AnyRow, input: Input, callContext: CallContext): ReadonlyArray<Ask> => {
  const { Tags, TagKeys: tagKeys = [], PolicyArn, PermissionsBoundary } = input as ConditionMembers
  const target = row.target?.(input, callContext) ?? { resource: '*' }
  const context = {
    ...ownValuesOf(target),
    ...tagValues('iam:ResourceTag/', target.resourceTags),
    ...(PermissionsBoundary !== undefined && { 'iam:PermissionsBoundary': ownArn(PermissionsBoundary, callContext) }),
    ...(PolicyArn !== undefined &&
      /^(At|De)tach/.test(operation) && { 'iam:PolicyARN': ownArn(PolicyArn, callContext) }),
  }
  const own = { ...target, action: `iam:${operation}`, context, requestTags: fromAwsTags(Tags), tagKeys }
  return [own, ...(row.alsoAsks?.(input, callContext) ?? [])]
}

/** AWS IAM: roles, users, groups, policies and instance profiles. */
export const iamService = (iam: Iam): Service => {
  const all = TABLES.flatMap((table) => Object.entries(table() as Readonly<Record<string, AnyRow>>))
  const rows = all.map(([operation, row]): readonly [string, Service['rows'][string]] => [
    operation,
    {
      asks: (input, call) => asksOf(operation, row, input, callContextOf(iam, iam.log.state(), call)),
      run: (input, call) => {
        if (!/^(Get|List)/.test(operation))
          return change(iam, (state) => row.decide(input, callContextOf(iam, state, call)))
        const read = row.decide(input, callContextOf(iam, iam.log.state(), call))
        return settled(iam, E.isLeft(read) ? read : E.right(read.right.reply))
      },
    },
  ])
  return {
    model: MODEL,
    rows: Object.fromEntries(rows),
    offers: 'It has roles, users, groups, access keys, policies and instance profiles: see docs/aws/iam.md.',
    trail: { shows: Object.fromEntries(all.map(([operation]) => [operation, inHomeRegion])) },
  }
}
