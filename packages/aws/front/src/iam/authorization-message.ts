import { utf8Bytes } from '@hsmlab/base'
import { applies, type Policy, type PolicyRequest } from '@hsmlab/policy'
import type { Holder } from './global-values.ts'

/** DecodeAuthorizationMessage accepts 10,240 characters of Base64. */
const BYTES_MAX = 7500

type Items<A> = Readonly<{ items: ReadonlyArray<A> }>

const valuesOf = (values: ReadonlyArray<string>): Items<object> => ({ items: values.map((value) => ({ value })) })

const conditionsOf = (entries: ReadonlyArray<readonly [string, ReadonlyArray<string> | undefined]>): Items<object> => ({
  items: entries.flatMap(([key, values]) => (values === undefined ? [] : [{ key, values: valuesOf(values) }])),
})

/** The JSON that DecodeAuthorizationMessage returns for a denied request. `keys` are the condition keys of the request. */
export const authorizationMessage = (
  { identity, policies, userId }: Holder,
  request: PolicyRequest,
  keys: ReadonlyArray<string>,
): string => {
  const id = userId?.() ?? ''
  const all: Policy = [...(policies.identity ?? []), policies.boundary ?? [], ...(policies.session ?? [])].flat()
  const denying = all.filter((statement) => statement.effect === 'Deny' && applies(statement, request))
  const messageWith = (statements: Policy, listedKeys: ReadonlyArray<string>): string =>
    JSON.stringify({
      allowed: false,
      explicitDeny: denying.length > 0,
      matchedStatements: {
        items: statements.map(({ sid = '', actions, resources, conditions }) => ({
          statementId: sid,
          effect: 'DENY',
          principals: valuesOf([id]),
          actions: valuesOf(actions.patterns),
          resources: valuesOf(resources.patterns),
          conditions: conditionsOf(Object.values(conditions).flatMap((values) => Object.entries(values))),
        })),
      },
      failures: { items: [] },
      context: {
        principal: { id, ...(identity.kind === 'user' && { name: identity.name }), arn: request.principal.arn },
        action: request.action.replace(/.*:/, ''),
        resource: request.resource,
        conditions: conditionsOf(listedKeys.map((key) => [key, request.context.get(key.toLowerCase())])),
      },
    })
  const whole = messageWith(denying, keys)
  return utf8Bytes(JSON.stringify(whole)).length <= BYTES_MAX ? whole : messageWith([], [])
}
