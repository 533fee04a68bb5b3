import type { Ask } from '@hsmlab/aws-front'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import { arnOf, parseArn } from '@hsmlab/policy'
import { groupArnOf } from './log-group.ts'
import type { GroupsState } from './state.ts'

type GroupRequest = Readonly<{
  [member: string]: unknown
  logGroupName?: string | undefined
  logGroupIdentifier?: string | undefined
  logStreamName?: string | undefined
}>

/** A `logGroupIdentifier` is a name or an ARN. */
const groupNameOf = (identifier: string): string =>
  (parseArn(identifier)?.resource.replace(/^log-group:/, '') ?? identifier).replace(/:\*$/, '')

/**
 * The resource of every action is a log stream ARN. AWS leaves a field empty if the request does not name it. DescribeLogGroups has no
 * resource-level permissions, so its `logGroupIdentifiers` are ignored here.
 */
export const asksAboutGroups = (
  state: GroupsState | undefined,
  operation: string,
  accountRegion: AccountRegion,
  input: GroupRequest,
): ReadonlyArray<Ask> => {
  const group = input.logGroupName ?? groupNameOf(input.logGroupIdentifier ?? '')
  return [
    {
      action: `logs:${operation}`,
      resource: arnOf('logs', accountRegion, `log-group:${group}:log-stream:${input.logStreamName ?? ''}`),
      resourceTags: state?.groups.get(groupArnOf(accountRegion, group))?.tags ?? [],
    },
  ]
}
