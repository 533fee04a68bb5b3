import type { AccountRegion } from '@hsmlab/domain/cluster'
import {
  type ConditionValues,
  decide,
  denialReason,
  denialText,
  partitionOf,
  type Principal,
  requestContext,
} from '@hsmlab/policy'
import { type Ask, type AccessDenial, ownValuesOf } from '../access/access.ts'
import { identityArn } from '../access/identity.ts'
import { authorizationMessage } from './authorization-message.ts'
import { roleArnOf } from './directory.ts'
import { type Holder, type Occasion, principalValues, requestValues } from './global-values.ts'

/** The ARN of the user or role behind an identity. For a session, that is the assumed role or the user who requested it. */
const entityArnOf = ({ identity, grantor = identity }: Holder, partition: string): string =>
  identity.kind === 'role' ? roleArnOf(partition, identity) : identityArn(grantor, partition)

/** Evaluates the policies, and returns the denial, or `undefined` if they allow the call. */
export const refusalOf = (
  holder: Holder,
  { region }: AccountRegion,
  occasion: Occasion,
  ask: Ask,
): AccessDenial | undefined => {
  const { identity, policies } = holder
  const { account } = identity
  const partition = partitionOf(region)
  const [arn, entityArn] = [identityArn(identity, partition), entityArnOf(holder, partition)]
  const principal: Principal = {
    account,
    arn,
    hasBoundary: policies.boundary !== undefined,
    isPathUnknown: (holder.grantor ?? identity).id === undefined,
    ...(entityArn === arn ? {} : { entityArn }),
  }
  const values = (): ConditionValues => ({
    ...principalValues(holder, identity.kind === 'role' ? entityArn : arn, occasion, ask),
    ...requestValues({ account, region }, occasion, ask),
    ...ownValuesOf(ask),
  })
  const request = { principal, action: ask.action, resource: ask.resource, context: requestContext(values) }
  const all = { ...policies, ...ask.policies }
  const decision = decide(all, request)
  if (decision === 'allowed') return undefined
  const text = ask.refusal ?? denialText(request, decision)
  const encoded =
    ask.hasEncodedMessage === true
      ? holder.sealMessage?.(authorizationMessage(holder, request, Object.keys(values())))
      : undefined
  return {
    message: encoded === undefined ? text : `${text}. Encoded authorization failure message: ${encoded}`,
    reason: ask.cause === undefined ? denialReason(all, request, decision) : { cause: ask.cause },
  }
}
