import { decide, denialReason, denialText, requestContext } from '@hsmlab/policy'
import type { HttpHead } from '@hsmlab/ports'
import { occasionOf, requestValues } from '../iam/global-values.ts'
import { ANONYMOUS, type Caller, ownValuesOf } from './access.ts'

const PRINCIPAL = { account: '', arn: '' }
const NO_POLICY = { kind: 'resource-based policy', isExplicit: false } as const
const VALUES = { 'aws:PrincipalAccount': 'anonymous', 'aws:PrincipalType': 'Anonymous', 'aws:userid': 'anonymous' }

/** The sender of an unsigned request, which a resource policy may allow. `region` is the Region of the resource. */
export const anonymousCaller = (head: HttpHead, region = ANONYMOUS.accountRegion.region): Caller => ({
  ...ANONYMOUS,
  refusalOf: (ask) => {
    const { action, resource, policies } = ask
    const context = requestContext(() => ({
      ...VALUES,
      ...requestValues({ account: '', region }, occasionOf(head), ask),
      ...ownValuesOf(ask),
    }))
    const request = { principal: PRINCIPAL, action, resource, context }
    const named = { ...request, principal: { ...PRINCIPAL, arn: 'anonymous' } }
    // Only a resource policy can allow an anonymous caller.
    const decision = policies?.resource === undefined ? NO_POLICY : decide(policies, request)
    if (decision === 'allowed') return undefined
    const { cause } = denialReason(policies ?? {}, request, decision)
    return {
      message: denialText(named, decision),
      reason: {
        cause: `The request is not signed. ${cause}`,
        cure: 'Give the client credentials, or let the policy of the resource allow everybody.',
      },
    }
  },
})
