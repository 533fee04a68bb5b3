import type { AccountRegion } from '@hsmlab/domain/cluster'
import { decide, denialReason, denialText, partitionOf, type Principal, requestContext } from '@hsmlab/policy'
import { type Ask, type Denied, ownValuesOf } from '../access/access.ts'
import { identityArn } from '../access/identity.ts'
import { type Holder, type Occasion, principalValues, requestValues } from './global-values.ts'

/** The ARN of the user or role behind an identity. For a session, that is the assumed role or the user who requested it. */
const entityArnOf = ({ identity, grantor = identity }: Holder, partition: string): string =>
  identity.kind === 'role'
    ? `arn:${partition}:iam::${identity.account}:role${identity.path ?? '/'}${identity.name}`
    : identityArn(grantor, partition)

/** Evaluates the policies, and returns the denial, or `undefined` if they allow the call. */
export const refusalOf = (
  holder: Holder,
  { region }: AccountRegion,
  occasion: Occasion,
  ask: Ask,
): Denied | undefined => {
  const { identity, policies } = holder
  const { account } = identity
  const partition = partitionOf(region)
  const [arn, entityArn] = [identityArn(identity, partition), entityArnOf(holder, partition)]
  const principal: Principal = { account, arn, ...(entityArn === arn ? {} : { entityArn }) }
  const context = requestContext(() => ({
    ...principalValues(holder, identity.kind === 'role' ? entityArn : arn, occasion, ask),
    ...requestValues({ account, region }, occasion, ask),
    ...ownValuesOf(ask),
  }))
  const request = { principal, action: ask.action, resource: ask.resource, context }
  const all = { ...policies, ...ask.policies }
  const decision = decide(all, request)
  if (decision === 'allowed') return undefined
  return { message: ask.refusal ?? denialText(request, decision), reason: denialReason(all, request, decision) }
}
