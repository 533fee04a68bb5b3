import { failedCondition } from './conditions.ts'
import { matches, matchesResource } from './pattern.ts'
import type { Policy } from './policy.ts'
import { isExempt, normalNamesOf, type Principal, type Reach, reachOf } from './principal.ts'
import type { RequestContext } from './request-context.ts'
import type { ResourcePolicy, ResourceStatement } from './resource-policy.ts'
import type { Names, Statement } from './statement.ts'

/** One thing that somebody wants to do. */
export type PolicyRequest = Readonly<{
  principal: Principal
  /** `cloudhsm:CreateHsm`. */
  action: string
  /** An ARN, or `*` where an action knows no resources. */
  resource: string
  context: RequestContext
}>

/** Permission for one principal, as AWS KMS gives it. The service leaves out grants whose constraints do not hold. */
export type Grant = Readonly<{
  /** ARN of a user, a role, a session or an account's root, or the name of a service. */
  grantee: string
  /** `kms:Decrypt`. */
  actions: ReadonlyArray<string>
}>

export type Policies = Readonly<{
  /** Policies of the user or role. Left out: an account's root user or a service, which needs none. */
  identity?: ReadonlyArray<Policy>
  /** What IAM's API calls each of `identity`. Left out: they are those of the IAM file. */
  identityNames?: ReadonlyArray<string> | undefined
  /** The permissions boundary of the user or role. Left out: there is no limit. */
  boundary?: Policy | undefined
  /** Policies that were passed when the session was made. Left out: there is no limit. */
  session?: ReadonlyArray<Policy>
  /** The side of the resource. Left out: the resource is the caller's own and has no policy. */
  resource?: Readonly<{
    /** Account that owns the resource. */
    account: string
    policy?: ResourcePolicy | undefined
    /**
     * Identity policies count only if the resource's policy allows the account. So it is with KMS keys; for other resources of
     * the caller's own account they always count.
     */
    mustAllow?: boolean
  }>
  /** All grants on the resource, or a function that finds those of one grantee by its `normalName`. */
  grants?: ReadonlyArray<Grant> | ((grantee: string) => ReadonlyArray<Grant>)
}>

/** As messages of AWS call them. */
export type PolicyKind = 'identity-based policy' | 'permissions boundary' | 'session policy' | 'resource-based policy'

/** `isExplicit`: a Deny of this kind of policy applies. Otherwise no policy of this kind allows the request. */
export type Denial = Readonly<{ kind: PolicyKind; isExplicit: boolean }>

/** Names of actions are the same in any case. */
export const namesAction = ({ patterns, isExcluded }: Names, action: string): boolean =>
  patterns.some((pattern) => matches(pattern.toLowerCase(), action.toLowerCase())) !== isExcluded

export const namesResource = ({ resources, hasVariables }: Statement, { resource, context }: PolicyRequest): boolean =>
  resources.patterns.some((pattern) => matchesResource(pattern, resource, hasVariables ? context : undefined)) !==
  resources.isExcluded

export const unmetCondition = (
  { conditions, hasVariables }: Statement,
  { context }: PolicyRequest,
): ReturnType<typeof failedCondition> => failedCondition(conditions, context, hasVariables ? context : undefined)

export const applies = (statement: Statement, request: PolicyRequest): boolean =>
  namesAction(statement.actions, request.action) &&
  namesResource(statement, request) &&
  unmetCondition(statement, request) === undefined

export const isAbout = ({ effect, principals }: ResourceStatement, principal: Principal): boolean => {
  const { names, isExcluded } = principals
  if (!isExcluded) return reachOf(names, principal) !== undefined
  return effect === 'Deny' ? !isExempt(names, principal) : reachOf(names, principal) === undefined
}

/** The most direct of several ways. */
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

/**
 * Decides as "Policy evaluation logic" of the IAM User Guide and "Troubleshooting key access" of AWS KMS document it. One Deny
 * outweighs every Allow, and a request that no policy allows is denied.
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

  const isOwn = account === principal.account
  const [byPolicy, byGrants] = [reachByPolicy(resource, principal), reachByGrants(policies.grants, request)]
  const isOpen = (isOwn && !mustAllow) || byPolicy !== undefined || byGrants !== undefined
  if (!isOpen) return notAllowedBy('resource-based policy')
  // Between accounts, the caller's account has to agree, except to grants.
  const direct = closestOf([byGrants, isOwn ? byPolicy : undefined])
  if (direct === 'self') return 'allowed'
  const isUpToAccount = direct !== 'entity'
  if (isUpToAccount && identity !== undefined && !has(identity, 'Allow')) return notAllowedBy('identity-based policy')
  if (boundary !== undefined && !has(boundary, 'Allow')) return notAllowedBy('permissions boundary')
  return session === undefined || has(session, 'Allow') ? 'allowed' : notAllowedBy('session policy')
}

/** The sentence by which AWS refuses a request ("Troubleshoot access denied error messages"). */
export const denialText = (
  { principal, action, resource }: Omit<PolicyRequest, 'context'>,
  { kind, isExplicit }: Denial,
): string => {
  const why = isExplicit
    ? `with an explicit deny in ${kind === 'identity-based policy' ? 'an' : 'a'} ${kind}`
    : `because no ${kind} allows the ${action} action`
  return `User: ${principal.arn} is not authorized to perform: ${action} on resource: ${resource} ${why}`
}
