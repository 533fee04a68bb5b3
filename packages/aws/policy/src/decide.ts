import { parseArn, PARTITIONS, spellingsOf } from './arn.ts'
import { failedCondition } from './conditions.ts'
import { matches, matchesResource } from './pattern.ts'
import type { Policy } from './policy.ts'
import { isExempt, mentions, normalNamesOf, type Principal, type Reach, reachOf } from './principal.ts'
import type { RequestContext } from './request-context.ts'
import type { ResourcePolicy, ResourceStatement } from './resource-policy.ts'
import type { Names, Statement } from './statement.ts'

/** A request to authorize: one principal, one action and one resource. */
export type PolicyRequest = Readonly<{
  principal: Principal
  /** `cloudhsm:CreateHsm`. */
  action: string
  /** An ARN, or `*` for actions without resource-level permissions. */
  resource: string
  context: RequestContext
}>

/** An AWS KMS grant for one principal. The service omits grants whose constraints are not satisfied. */
export type Grant = Readonly<{
  /** ARN of a user, a role, a session or an account's root, or the name of a service. */
  grantee: string
  /** `kms:Decrypt`. */
  actions: ReadonlyArray<string>
}>

/** A policy of the IAM API. `change` completes the hint "Change that statement …". */
export type PolicySource = Readonly<{ name: string; change: string }>

export type Policies = Readonly<{
  /** The policies of the user or role. Omitted for a root user or a service, which needs none. */
  identity?: ReadonlyArray<Policy>
  /** The source of each `identity` policy. Omitted for policies from the IAM file. */
  identitySources?: ReadonlyArray<PolicySource> | undefined
  /** The permissions boundary of the user or role, if any. */
  boundary?: Policy | undefined
  /** The session policies, if any were passed when the session was created. */
  session?: ReadonlyArray<Policy>
  /** The owner and policy of the resource. Default: the caller's account, and no policy. */
  resource?: Readonly<{
    /** Account that owns the resource. */
    account: string
    policy?: ResourcePolicy | undefined
    /**
     * Identity policies apply only if the resource policy allows the account, as for KMS keys. For other resources of the caller's account
     * they always apply.
     */
    mustAllow?: boolean
    /** The policy's Allow statements apply only to the owner's account and to AWS services, as under S3's RestrictPublicBuckets. */
    isRestricted?: boolean
    /** Replaces the hint of a denial, if the service's API cannot change this policy. */
    cure?: string | undefined
  }>
  /** All grants on the resource, or a function that finds those of one grantee by its `normalName`. */
  grants?: ReadonlyArray<Grant> | ((grantee: string) => ReadonlyArray<Grant>)
}>

/** The types of policy, as named in AWS's error messages. */
export type PolicyKind = 'identity-based policy' | 'permissions boundary' | 'session policy' | 'resource-based policy'

/** `isExplicit`: a Deny of this kind of policy applies. Otherwise no policy of this kind allows the request. */
export type Denial = Readonly<{ kind: PolicyKind; isExplicit: boolean }>

/** Action names are case-insensitive. */
export const namesAction = ({ patterns, isExcluded }: Names, action: string): boolean =>
  patterns.some((pattern) => matches(pattern.toLowerCase(), action.toLowerCase())) !== isExcluded

const arnsOf = ({ resource, principal }: PolicyRequest, isRestriction: boolean): ReadonlyArray<string> =>
  spellingsOf(resource, isRestriction ? PARTITIONS : [parseArn(principal.arn)?.partition ?? 'aws'])

export const namesResource = ({ effect, resources, hasVariables }: Statement, request: PolicyRequest): boolean => {
  const { patterns, isExcluded } = resources
  const variables = hasVariables ? request.context : undefined
  const arns = arnsOf(request, (effect === 'Deny') !== isExcluded)
  return arns.some((arn) => patterns.some((pattern) => matchesResource(pattern, arn, variables))) !== isExcluded
}

export const unmetCondition = (
  { effect, conditions, hasVariables }: Statement,
  { context }: PolicyRequest,
): ReturnType<typeof failedCondition> =>
  failedCondition(conditions, context, hasVariables ? context : undefined, effect === 'Deny')

export const applies = (statement: Statement, request: PolicyRequest): boolean =>
  namesAction(statement.actions, request.action) &&
  namesResource(statement, request) &&
  unmetCondition(statement, request) === undefined

export const isAbout = ({ effect, principals }: ResourceStatement, principal: Principal): boolean => {
  const { names, isExcluded } = principals
  if (effect === 'Deny') return isExcluded ? !isExempt(names, principal) : mentions(names, principal)
  return isExcluded ? !mentions(names, principal) : reachOf(names, principal) !== undefined
}

/** The most direct of several matches. */
const closestOf = (reaches: ReadonlyArray<Reach | undefined>): Reach | undefined =>
  (['self', 'entity', 'account'] as const).find((reach) => reaches.includes(reach))

const reachByPolicy = (statements: ResourcePolicy, principal: Principal): Reach | undefined =>
  closestOf(
    statements
      .filter(({ effect }) => effect === 'Allow')
      .map(({ principals: { names, isExcluded } }) => (isExcluded ? 'self' : reachOf(names, principal))),
  )

const reachByGrants = (grants: Policies['grants'] = [], { principal, action }: PolicyRequest): Reach | undefined =>
  closestOf(
    (typeof grants === 'function' ? normalNamesOf(principal).flatMap(grants) : grants)
      .filter(({ actions }) => namesAction({ patterns: actions, isExcluded: false }, action))
      .map(({ grantee }) => reachOf([{ type: 'AWS', id: grantee }], principal)),
  )

const has = (statements: ReadonlyArray<Statement>, wanted: Statement['effect']): boolean =>
  statements.some(({ effect }) => effect === wanted)

const notAllowedBy = (kind: PolicyKind): Denial => ({ kind, isExplicit: false })

/** Whether the resource is restricted to its owner's account and to AWS services, and the principal is neither. */
export const isShutOut = ({ resource }: Policies, { account, arn }: Principal): boolean =>
  resource?.isRestricted === true && account !== resource.account && !(account === '' && arn !== '')

/**
 * Evaluates a request as documented in "Policy evaluation logic" (IAM User Guide) and "Troubleshooting key access" (AWS KMS). An explicit
 * Deny overrides every Allow, and a request that no policy allows is denied.
 */
export const decide = (policies: Policies, request: PolicyRequest): 'allowed' | Denial => {
  const { principal } = request
  const applicable = (documents: ReadonlyArray<Policy>): Policy =>
    documents.flat().filter((statement) => applies(statement, request))
  const identity = policies.identity && applicable(policies.identity)
  const boundary = policies.boundary && applicable([policies.boundary])
  const session = policies.session && applicable(policies.session)
  const { account = principal.account, policy = [], mustAllow = false } = policies.resource ?? {}
  const resource = policy.filter((statement) => applies(statement, request) && isAbout(statement, principal))

  if (has(identity ?? [], 'Deny')) return { kind: 'identity-based policy', isExplicit: true }
  if (has(boundary ?? [], 'Deny')) return { kind: 'permissions boundary', isExplicit: true }
  if (has(session ?? [], 'Deny')) return { kind: 'session policy', isExplicit: true }
  if (has(resource, 'Deny')) return { kind: 'resource-based policy', isExplicit: true }

  if (isShutOut(policies, principal)) return notAllowedBy('resource-based policy')

  const isOwn = account === principal.account
  const [byPolicy, byGrants] = [reachByPolicy(resource, principal), reachByGrants(policies.grants, request)]
  const isOpen = (isOwn && !mustAllow) || byPolicy !== undefined || byGrants !== undefined
  if (!isOpen) return notAllowedBy('resource-based policy')
  // Across accounts, the caller's account must also allow the request, unless a grant allows it.
  const direct = closestOf([byGrants, isOwn ? byPolicy : undefined])
  if (direct === 'self') return 'allowed'
  const isUpToAccount = direct !== 'entity'
  if (isUpToAccount && identity !== undefined && !has(identity, 'Allow')) return notAllowedBy('identity-based policy')
  if (boundary !== undefined && !has(boundary, 'Allow')) return notAllowedBy('permissions boundary')
  return session === undefined || has(session, 'Allow') ? 'allowed' : notAllowedBy('session policy')
}

/** AWS's message for a denied request ("Troubleshoot access denied error messages"). */
export const denialText = (
  { principal, action, resource }: Omit<PolicyRequest, 'context'>,
  { kind, isExplicit }: Denial,
): string => {
  const why = isExplicit
    ? `with an explicit deny in ${kind === 'identity-based policy' ? 'an' : 'a'} ${kind}`
    : `because no ${kind} allows the ${action} action`
  // CloudTrail omits the resource of actions that have none.
  const where = resource === '*' && action.startsWith('cloudtrail:') ? '' : ` on resource: ${resource}`
  return `User: ${principal.arn} is not authorized to perform: ${action}${where} ${why}`
}
