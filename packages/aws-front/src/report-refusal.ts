import { partitionOf } from '@hsmlab/policy'
import type { NewRefusal } from '@hsmlab/protocol/local'
import { ANONYMOUS, type Caller } from './access/access.ts'
import { identityArn } from './access/identity.ts'
import type { AwsError } from './aws-error.ts'
import { PROTOCOLS } from './protocols/protocols.ts'
import type { CallRecord } from './record.ts'
import { actionOf } from './service-model.ts'

/** `refused` is called for every refused call, for `hsmlab why`. */
export type MayReportRefusals = Readonly<{ refused?: ((refusal: NewRefusal) => void) | undefined }>

/** Expected responses that only have the form of an error. */
const WANTED = /^(?:DryRunOperation|NotModified)/

const callerOf = ({ identity, accountRegion }: Caller, via: string | undefined): string =>
  `${identity === ANONYMOUS.identity ? 'anonymous' : identityArn(identity, partitionOf(accountRegion.region))}${via === undefined ? '' : ` through ${via}`}`

type RefusedCall = Pick<CallRecord, 'service'> &
  Partial<Pick<CallRecord, 'operation' | 'caller' | 'asks' | 'via' | 'input'>>

/** The resource of the permission check. If the call failed earlier, the resource in its log line, such as `bucket orders`. */
const resourceOf = ({ service, operation = '', asks = [], input }: RefusedCall): string => {
  const { resource = '*' } = asks[0] ?? {}
  if (resource !== '*') return resource
  const about = input && service.rows[operation]?.about?.(input, undefined)
  return Object.entries(about ?? {})
    .flatMap(([name, value]) => (typeof value === 'string' ? `${name} ${value}` : []))
    .join(', ')
}

/** Reports a refused call, with the error code that its caller receives. */
export const reportRefusal = ({ refused }: MayReportRefusals, call: RefusedCall, error: AwsError): void => {
  if (refused === undefined || WANTED.test(error.code)) return
  const { service, operation = 'a request', caller, via } = call
  const { cause = error.message, cure } = error.reason ?? {}
  const resource = resourceOf(call)
  refused({
    client: 'AWS',
    call: actionOf(service.model, operation),
    code: PROTOCOLS[service.model.protocol].named(error).code,
    cause,
    cure,
    caller: caller && callerOf(caller, via),
    resource: cause.includes(resource) ? undefined : resource,
  })
}
