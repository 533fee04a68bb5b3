import type { AccountRegion } from '@hsmlab/domain/cluster'
import { parseArn, partitionOf } from '@hsmlab/policy'
import type { Ask, AccessDenial } from '../access/access.ts'
import { type Directory, roleArnOf } from './directory.ts'

export const PASS_ROLE = 'iam:PassRole'

/** The permissions for passing roles to a service. Each value of `members` is a role's ARN or name, a list of them, or absent. */
export const passRoleAsks = (signingName: string, members: ReadonlyArray<unknown>): ReadonlyArray<Ask> =>
  members
    .flat()
    .flatMap((resource) =>
      typeof resource === 'string' && resource !== ''
        ? [{ action: PASS_ROLE, resource, context: { 'iam:PassedToService': `${signingName}.amazonaws.com` } }]
        : [],
    )

/** Evaluates iam:PassRole against the role's own ARN. A role of another account, or another spelling of the ARN, is never passed. */
export const passRoleRefusal = (
  directory: Directory,
  { account, region }: AccountRegion,
  ask: Ask,
  evaluate: (ask: Ask) => AccessDenial | undefined,
): AccessDenial | undefined => {
  const given = parseArn(ask.resource)
  if (given !== undefined && given.account !== account) {
    return {
      message: 'Cross-account pass role is not allowed.',
      reason: { cause: `${ask.resource} is not in the caller's account.`, cure: `Pass a role of account ${account}.` },
    }
  }
  const name = ask.resource.replace(/.*[/:]/, '')
  const path = /\/(?:.*\/)?/.exec(ask.resource)?.[0]
  const resource = roleArnOf(
    partitionOf(region),
    directory.personOf({ account, kind: 'role', name }) ?? { account, path, name },
  )
  const denied = evaluate({ ...ask, resource })
  if (denied !== undefined || given === undefined || resource === ask.resource) return denied
  return {
    message: `Not authorized to perform: ${PASS_ROLE} on resource: ${ask.resource}`,
    reason: { cause: `No role has the ARN ${ask.resource}.`, cure: `Use ${resource}.` },
  }
}
