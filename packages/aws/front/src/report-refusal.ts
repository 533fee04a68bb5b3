import { awsProgramName, errorKindOf, type NewRefusal } from '@hsmlab/operator-api'
import { partitionOf } from '@hsmlab/policy'
import { ANONYMOUS, type Caller } from './access/access.ts'
import { identityArn } from './access/identity.ts'
import { type AwsError, awsError } from './aws-error.ts'
import type { Input } from './protocols/protocol.ts'
import { PROTOCOLS } from './protocols/protocols.ts'
import type { CallRecord } from './record.ts'
import { actionOf } from './service-model.ts'

/** `refused` is called for every refused call, for `hsmlab why`. */
export type MayReportRefusals = Readonly<{
  refused?: ((refusal: NewRefusal) => void) | undefined
  /** A call that finds no key or cluster in another Region gets a hint. */
  homeRegion?: string | undefined
}>

export const callerOf = ({ identity, accountRegion }: Caller, via: string | undefined): string =>
  `${identity === ANONYMOUS.identity ? 'anonymous' : identityArn(identity, partitionOf(accountRegion.region))}${via === undefined ? '' : ` through ${via}`}`

export type RefusedCall = Pick<CallRecord, 'service'> &
  Partial<Pick<CallRecord, 'operation' | 'caller' | 'asks' | 'via' | 'input' | 'request' | 'faults'>>

/** The resource of the permission check. If the call failed earlier, the resource in its log line, such as `bucket orders`. */
const resourceOf = ({ service, operation = '', asks = [], input }: RefusedCall): string => {
  const { resource = '*' } = asks[0] ?? {}
  if (resource !== '*') return resource
  const about = input && service.rows[operation]?.about?.(input, undefined)
  return Object.entries(about ?? {})
    .flatMap(([name, value]) => (typeof value === 'string' ? `${name} ${value}` : []))
    .join(', ')
}

/** The code in `hsmlab why` for a successful DescribeClusters without clusters. */
const EMPTY_LIST = 'EmptyList'

/** The codes with which KMS and CloudHSM report a missing resource. */
const NOT_FOUND = /^(?:(?:CloudHsm\w+|CustomKeyStore|KMS\.)?NotFoundException|EmptyList)$/

const regionHint = ({ homeRegion }: MayReportRefusals, { caller }: RefusedCall): string | undefined => {
  const region = caller?.accountRegion.region
  if (homeRegion === undefined || region === undefined || region === homeRegion) return undefined
  return `The call went to ${region}, but hsmlab creates the ready-made cluster, alias/hsmlab and fixtures in its home Region, ${homeRegion}. To use them, set the program's Region to ${homeRegion}, or start a new instance with --region ${region} (in hsmlab.yaml "region: ${region}", for containers HSMLAB_REGION=${region}).`
}

/** Reports a refused call, with the error code that its caller receives. Pass `requestId` if the call's CloudTrail record has this error. */
export const reportRefusal = (env: MayReportRefusals, call: RefusedCall, error: AwsError, requestId?: string): void => {
  const { refused } = env
  if (refused === undefined) return
  const refusal = refusalOf(env, call, error)
  const { operation } = call
  const isRecorded = requestId !== undefined && operation !== undefined
  if (errorKindOf(refusal) !== 'query')
    refused({ ...refusal, ...(isRecorded && { request: { requestId, operation } }) })
}

/** Explains a refused call. */
export const refusalOf = (env: MayReportRefusals, call: RefusedCall, error: AwsError): NewRefusal => {
  const { service, operation = 'a request', caller, via, request } = call
  const { cause = error.message, cure, component } = error.reason ?? {}
  const resource = resourceOf(call)
  const hint = NOT_FOUND.test(error.code) ? regionHint(env, call) : undefined
  return {
    client: 'AWS',
    call: actionOf(service.model, operation),
    code: PROTOCOLS[service.model.protocol].named(error).code,
    cause,
    cure: hint === undefined ? cure : `${hint}${cure === undefined ? '' : ` Otherwise: ${cure}`}`,
    component,
    program: request && awsProgramName(request.headers['user-agent']),
    caller: caller && callerOf(caller, via),
    resource: cause.includes(resource) ? undefined : resource,
    faults: call.faults,
  }
}

/** AWS answers DescribeClusters in the wrong Region with an empty list, so a program fails later without a refused call. */
export const reportEmptyRegion = (env: MayReportRefusals, call: RefusedCall, output: Input): void => {
  const { service, operation, via } = call
  if (operation !== 'DescribeClusters' || via !== undefined || regionHint(env, call) === undefined) return
  const { Clusters: clusters } = output
  if (actionOf(service.model, operation).startsWith('cloudhsm:') && Array.isArray(clusters) && clusters.length === 0)
    reportRefusal(env, call, awsError(EMPTY_LIST, 'The call succeeded, but found no cluster.'))
}
