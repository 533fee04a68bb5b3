import { partitionOf } from '@hsmlab/policy'
import type { NewRefusal } from '@hsmlab/protocol/local'
import type { Caller } from './access/access.ts'
import { identityArn } from './access/identity.ts'
import type { AwsError } from './aws-error.ts'
import { PROTOCOLS } from './protocols/protocols.ts'
import type { CallRecord } from './record.ts'

/** `refused` hears of every refused call, for `hsmlab why`. */
export type MayHearRefusals = Readonly<{ refused?: ((refusal: NewRefusal) => void) | undefined }>

/** Answers that callers ask for, although they have the form of an error. */
const WANTED = /^(?:DryRunOperation|NotModified)/

const callerOf = ({ identity, accountRegion }: Caller, via: string | undefined): string =>
  `${identityArn(identity, partitionOf(accountRegion.region))}${via === undefined ? '' : ` through ${via}`}`

type Refused = Pick<CallRecord, 'service'> & Partial<Pick<CallRecord, 'operation' | 'caller' | 'asks' | 'via'>>

/** Tells of a refused call, under the code that its caller gets. */
export const tellRefusal = ({ refused }: MayHearRefusals, call: Refused, error: AwsError): void => {
  if (refused === undefined || WANTED.test(error.code)) return
  const { service, operation = 'a request', caller, asks = [], via } = call
  const { cause = error.message, cure } = error.reason ?? {}
  const resource = asks[0]?.resource ?? '*'
  refused({
    client: 'AWS',
    call: `${service.model.signingName}:${operation}`,
    code: PROTOCOLS[service.model.protocol].named(error).code,
    cause,
    cure,
    caller: caller && callerOf(caller, via),
    resource: resource === '*' || cause.includes(resource) ? undefined : resource,
  })
}
