import * as E from 'fp-ts/lib/Either.js'
import {
  type Call,
  type Caller,
  failedByRule,
  type Outcome,
  refuse,
  refuseBecause,
  serviceCaller,
} from '@hsmlab/aws-front'
import { awsCommand } from '@hsmlab/base'
import { arnOf, readDocument, TrustPolicyCodec } from '@hsmlab/policy'
import type { CloudTrail } from '../cloudtrail.ts'
import { CLOUDTRAIL } from '../delivery/put-file.ts'
import type { UpdateTrailRequest } from '../model.ts'
import { trailArn } from './find-trail.ts'
import type { Trail } from './state.ts'

const INVALID_GROUP = 'InvalidCloudWatchLogsLogGroupArnException'
const INVALID_ROLE = 'InvalidCloudWatchLogsRoleArnException'
const NO_GROUP = 'You must specify an existing log group.'
const NEEDS_BOTH = 'You must specify a log group and a role ARN.'

/** Roles are known only if policies are enforced. A role of the IAM file may have no trust policy. */
const canAssume = ({ directory, accountRegion: { account } }: Caller, service: Caller, resource: string): boolean => {
  if (directory === undefined) return true
  const role = directory.personOf({ account, kind: 'role', name: resource.replace(/.*\//, '') })
  if (role?.trustPolicy === undefined) return role !== undefined
  const trust = readDocument(TrustPolicyCodec, role.trustPolicy)
  if (E.isLeft(trust)) return false
  const policies = { resource: { account, policy: trust.right, mustAllow: true } }
  return service.refusalOf({ action: 'sts:AssumeRole', resource, policies }) === undefined
}

/** Checks that the role and the group exist, in this order. */
const checkTargets = async (
  { callService }: CloudTrail,
  { caller, requestId }: Call,
  { trail, group, groupArn, roleArn }: Readonly<{ trail: string; group: string; groupArn: string; roleArn: string }>,
): Promise<Outcome<void>> => {
  const { accountRegion } = caller
  const service = serviceCaller(CLOUDTRAIL, { accountRegion, sourceArn: trailArn(caller, trail) })
  if (!canAssume(caller, service, roleArn)) {
    return refuseBecause(
      INVALID_ROLE,
      'Access denied. Verify in IAM that the role has adequate trust relationships.',
      `${roleArn} does not exist, or does not trust ${CLOUDTRAIL}.`,
    )
  }
  const ownArn = arnOf('logs', accountRegion, `log-group:${group}:*`)
  if (groupArn !== ownArn) {
    return refuseBecause(
      INVALID_GROUP,
      NO_GROUP,
      `${groupArn} is not in the partition, account and Region of the trail.`,
      `Use a log group such as ${ownArn}`,
    )
  }
  // The role's permissions are not evaluated, because nothing is delivered to the group.
  const call = { caller: { ...service, refusalOf: () => undefined }, requestId }
  // Other services cannot call DescribeLogGroups, which only the endpoint has.
  const found = await callService('CloudWatch Logs', 'ListTagsLogGroup', { logGroupName: group }, call)
  if (E.isRight(found)) return E.right(undefined)
  return found.left.code !== 'ResourceNotFoundException'
    ? refuse('CloudWatchLogsDeliveryUnavailableException', found.left.message)
    : refuseBecause(
        INVALID_GROUP,
        NO_GROUP,
        `The log group ${group} does not exist.`,
        `Create it with: ${awsCommand(`logs create-log-group --log-group-name ${group} --region ${accountRegion.region}`)}`,
      )
}

/** Merges the request's log group settings into the current ones. Returns `undefined` if the request changes nothing. */
export const logGroupOf = async (
  cloudtrail: CloudTrail,
  call: Call,
  request: UpdateTrailRequest,
  before: Trail['logGroup'],
): Promise<Outcome<Trail['logGroup']>> => {
  const { groupArn: groupBefore = '', roleArn: roleBefore = '' } = before ?? {}
  const { CloudWatchLogsLogGroupArn: groupArn = groupBefore, CloudWatchLogsRoleArn: roleArn = roleBefore } = request
  if (groupArn === groupBefore && roleArn === roleBefore) return E.right(undefined)
  if (groupArn === '')
    return groupBefore === '' ? refuse(INVALID_GROUP, NEEDS_BOTH) : E.right({ groupArn, roleArn: '' })
  const group = /^arn:[\w-]+:logs:[\w-]+:\d{12}:log-group:([^:]+):\*$/.exec(groupArn)?.[1]
  if (group === undefined) {
    return refuseBecause(
      INVALID_GROUP,
      'CloudTrail cannot validate the specified log group ARN.',
      'The ARN of a log group must end with log-group:NAME:*',
    )
  }
  if (!/^arn:[\w-]+:iam::\d{12}:role\//.test(roleArn)) return refuse(INVALID_ROLE, NEEDS_BOTH)
  const checked = cloudtrail.strictness.isChecked()
    ? await checkTargets(cloudtrail, call, { trail: request.Name, group, groupArn, roleArn })
    : E.right(undefined)
  return E.isLeft(checked) && cloudtrail.strictness.refuses('trail-log-group')
    ? failedByRule('trail-log-group', checked, 'First create the log group, and a role that may write to it.')
    : E.right({ groupArn, roleArn })
}
