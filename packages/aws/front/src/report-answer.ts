import { awsProgramName, type NewRefusal, OWN_USER_AGENT } from '@hsmlab/operator-api'
import type { CallDescription, CallDetails, CallError, CallWatch, HttpHead, WatchedCall } from '@hsmlab/ports'
import type { AwsError } from './aws-error.ts'
import type { Input } from './protocols/protocol.ts'
import { callerOf, type MayReportRefusals, refusalOf, type RefusedCall } from './report-refusal.ts'
import { actionOf } from './service-model.ts'

/** A request of a program, with the `code` of its error. */
export type AnsweredCall = Readonly<{
  program: string
  caller: string | undefined
  call: string
  code: string | undefined
}>

export type AnswerEnv = MayReportRefusals &
  Readonly<{ watch?: CallWatch | undefined; answered?: (call: AnsweredCall) => void }>

/** The name of an unknown operation is the caller's text. */
const NAME_LENGTH_MAX = 100

export const programOfRequest = (
  action: string,
  { headers }: HttpHead,
): Readonly<{ program: string }> & CallDetails => ({
  program: awsProgramName(headers['user-agent']),
  isOwn: headers['user-agent'] === OWN_USER_AGENT && action.startsWith('cloudhsm:'),
})

/** Reads only the names of a key, an algorithm and an object. */
export const describeInput = (input: Input): CallDescription => {
  const textsOf = (...names: ReadonlyArray<string>) =>
    names.map((name) => input[name]).filter((each) => typeof each === 'string')
  return {
    key: textsOf('KeyId', 'AliasName', 'DestinationKeyId', 'SSEKMSKeyId', 'KmsKeyId')[0],
    mechanism: textsOf('SigningAlgorithm', 'EncryptionAlgorithm', 'MacAlgorithm', 'KeySpec', 'KeyPairSpec')[0],
    detail: textsOf('Bucket', 'Key').join('/'),
  }
}

const errorOf = ({ code, cause, cure, component }: NewRefusal): CallError => ({
  code,
  message: cause,
  reason: { cause, cure, component },
})

/** Tells the status and the watch what a program gets. `watched` is missing if the request failed before its operation was known. */
export const reportAnswer = (
  env: AnswerEnv,
  answered: RefusedCall & Readonly<{ request: HttpHead }>,
  error: AwsError | undefined,
  watched?: WatchedCall,
): void => {
  const { service, operation = 'a request', request, asks = [], input } = answered
  const call = actionOf(service.model, operation).slice(0, NAME_LENGTH_MAX)
  const [details, refusal] = [
    programOfRequest(call, request),
    error && refusalOf(env, { ...answered, input: undefined }, error),
  ]
  const caller = answered.caller && callerOf(answered.caller, undefined)
  if (details.isOwn !== true) env.answered?.({ program: details.program, caller, call, code: refusal?.code })
  const { line, end } = watched ?? (error && env.watch?.beginUnnumbered(call, details)) ?? {}
  // Decrypt need not name its key.
  line?.describe({
    caller,
    error: refusal && errorOf(refusal),
    key: describeInput(input ?? {}).key ?? asks[0]?.resource.split(':key/')[1],
  })
  end?.(error)
}

/** The same, and the refusal, for a request to a service that hsmlab does not have. */
export const reportAbsent = (env: AnswerEnv, call: string, cause: string, request: HttpHead): void => {
  const { program } = programOfRequest(call, request)
  const refusal = { client: 'AWS', program, call, code: 'no such service', cause } as const
  env.refused?.(refusal)
  env.answered?.({ ...refusal, caller: undefined })
  env.watch?.beginUnnumbered(call, { program }).end(errorOf(refusal))
}
