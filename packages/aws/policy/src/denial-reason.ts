import { awsCommand } from '@hsmlab/base'
import { parseArn } from './arn.ts'
import {
  applies,
  type Denial,
  isAbout,
  isShutOut,
  namesAction,
  namesResource,
  type Policies,
  type PolicyKind,
  type PolicyRequest,
  unmetCondition,
} from './decide.ts'
import type { Policy } from './policy.ts'
import type { ResourceStatement } from './resource-policy.ts'
import type { Statement } from './statement.ts'

/** Why a request was denied, in more detail than AWS gives, and how to fix it. */
export type DenialReason = Readonly<{ cause: string; cure: string }>

/** A statement and its location: `statement 2 ("ReadOnly") of the key policy`. */
type LocatedStatement = Readonly<{
  statement: Statement | ResourceStatement
  place: string
  change?: string | undefined
}>

/** The policies of one type. `change` describes where the user can edit them. */
type PolicySource = Readonly<{ name: string; statements: ReadonlyArray<LocatedStatement>; change: string }>

/** The maximum number of statements or values in a reason. */
const NAMED_MAX = 3

const placedIn = (policy: Policy, name: string, change?: string): ReadonlyArray<LocatedStatement> =>
  policy.map((statement, i) => {
    const sid = statement.sid === undefined ? '' : ` (${JSON.stringify(statement.sid)})`
    return { statement, change, place: `statement ${i + 1}${sid} of ${name}` }
  })

const RESOURCE_POLICIES: Readonly<Record<string, readonly [name: string, change: string]>> = {
  iam: ['the trust policy', `with ${awsCommand('iam update-assume-role-policy')}`],
  kms: ['the key policy', `with ${awsCommand('kms put-key-policy')}`],
  s3: ['the bucket policy', `with ${awsCommand('s3api put-bucket-policy')}`],
}

const sideOf = (policies: Policies, { principal, resource }: PolicyRequest, kind: PolicyKind): PolicySource => {
  const owner = principal.entityArn ?? principal.arn
  const ownerKind = owner.includes(':role/') ? 'role' : 'user'
  switch (kind) {
    case 'identity-based policy': {
      const { identitySources: sources } = policies
      const statements = (policies.identity ?? []).flatMap((policy, i) =>
        placedIn(policy, `policy ${sources?.[i]?.name ?? i + 1} of ${owner}`, sources?.[i]?.change),
      )
      const change =
        sources === undefined
          ? 'in the file of --iam, and start hsmlab again'
          : `with ${awsCommand(`iam put-${ownerKind}-policy`)}, or in a managed policy`
      return { name: `the policies of ${owner}`, statements, change }
    }
    case 'permissions boundary': {
      const name = `the permissions boundary of ${owner}`
      // The boundary may be an AWS managed policy, which cannot get a new version.
      const change = `in a new policy, and set that with ${awsCommand(`iam put-${ownerKind}-permissions-boundary`)}`
      return { name, statements: placedIn(policies.boundary ?? [], name), change }
    }
    case 'session policy': {
      const name = 'the session policy'
      return {
        name,
        statements: placedIn((policies.session ?? []).flat(), name),
        change: 'in --policy of a new session',
      }
    }
    case 'resource-based policy': {
      const [name, change] = RESOURCE_POLICIES[parseArn(resource)?.service ?? ''] ?? [
        'the resource policy',
        'as the owner of the resource',
      ]
      return { name, statements: placedIn(policies.resource?.policy ?? [], name), change }
    }
  }
}

const listed = (values: ReadonlyArray<string>): string =>
  `${values
    .slice(0, NAMED_MAX)
    .map((value) => JSON.stringify(value))
    .join(', ')}${values.length > NAMED_MAX ? ', …' : ''}`

const isAboutCaller = (statement: LocatedStatement['statement'], { principal }: PolicyRequest): boolean =>
  !('principals' in statement) || isAbout(statement, principal)

const valueIn = ({ context }: PolicyRequest, key: string): string => {
  const values = context.get(key.toLowerCase())
  return values === undefined ? 'none' : listed(values)
}

/** Explains why an Allow statement for the action does not apply to the request. */
const shortfallOf = ({ statement, place }: LocatedStatement, request: PolicyRequest): string => {
  const begin = `${place.charAt(0).toUpperCase()}${place.slice(1)} allows the action, but`
  if (!isAboutCaller(statement, request)) return `${begin} not to this caller.`
  const { patterns, isExcluded } = statement.resources
  if (!namesResource(statement, request)) {
    if (patterns.length === 0) return `${begin} has no Resource.`
    return `${begin} ${isExcluded ? 'not' : 'only'} on ${listed(patterns)}.`
  }
  const { operator = '', key = '', wanted = [] } = unmetCondition(statement, request) ?? {}
  return `${begin} only if ${key} ${operator} ${listed(wanted)}, and the request has ${valueIn(request, key)}.`
}

const explicit = ({ statements, change }: PolicySource, request: PolicyRequest): DenialReason => {
  const denying = statements.find(
    ({ statement }) => statement.effect === 'Deny' && applies(statement, request) && isAboutCaller(statement, request),
  )
  const keys = Object.values(denying?.statement.conditions ?? {}).flatMap((each) => Object.keys(each))
  const values = keys.slice(0, NAMED_MAX).map((key) => `${key}: ${valueIn(request, key)}`)
  const condition = keys.length === 0 ? '' : ` Its condition holds for the request (${values.join('; ')}).`
  const hasNotPrincipal =
    denying !== undefined && 'principals' in denying.statement && denying.statement.principals.isExcluded
  const boundary =
    hasNotPrincipal && request.principal.hasBoundary === true
      ? ' NotPrincipal never exempts a caller with a permissions boundary: use a condition on aws:PrincipalArn.'
      : ''
  return {
    cause: `${request.action} on ${request.resource} is denied by ${denying?.place}.${condition}${boundary}`,
    cure: `A Deny outweighs every Allow. Change that statement ${denying?.change ?? change}.`,
  }
}

const implicit = (
  { name, statements, change }: PolicySource,
  request: PolicyRequest,
  takesGrants: boolean,
): DenialReason => {
  const { action, resource, principal } = request
  const nearest = statements
    .filter(({ statement }) => statement.effect === 'Allow' && namesAction(statement.actions, action))
    .sort((a, b) => Number(isAboutCaller(b.statement, request)) - Number(isAboutCaller(a.statement, request)))
    .slice(0, NAMED_MAX)
  const caller =
    name.includes(principal.entityArn ?? principal.arn) && principal.arn !== ''
      ? ''
      : ` to ${principal.arn || 'anonymous callers'}`
  const missing = `No statement of ${name} allows ${action} on ${resource}${caller}${takesGrants ? ', and no grant does' : ''}.`
  return {
    cause: [missing, ...nearest.map((placed) => shortfallOf(placed, request))].join(' '),
    cure: `Allow it ${change}.`,
  }
}

/** Names the policy and statement that deny a request, or explains that no statement allows it. `denial` is the result of `decide`. */
export const denialReason = (
  policies: Policies,
  request: PolicyRequest,
  { kind, isExplicit }: Denial,
): DenialReason => {
  if (!isExplicit && isShutOut(policies, request.principal)) {
    return {
      cause: "The bucket policy is public, so RestrictPublicBuckets admits only the owner's account and AWS services.",
      cure: `Remove the public statements with ${awsCommand('s3api put-bucket-policy')}.`,
    }
  }
  const side = sideOf(policies, request, kind)
  const reason = isExplicit
    ? explicit(side, request)
    : implicit(
        side,
        request,
        policies.grants !== undefined && kind !== 'session policy' && kind !== 'permissions boundary',
      )
  const cure = kind === 'resource-based policy' ? policies.resource?.cure : undefined
  return cure === undefined ? reason : { ...reason, cure }
}
