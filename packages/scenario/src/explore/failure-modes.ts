import type { ProgramCall } from '@hsmlab/protocol/local'

/** Identifies the target of a fault: the `nth` call with this name. */
export type Call = Pick<ProgramCall, 'api' | 'name' | 'nth'>

/** The failure modes of a call, in the order in which they are tried. All are transient, so a correct program survives them. */
export const FAILURE_MODES = ['error', 'lost-answer', 'sessions', 'stall', 'throttled', 'login', 'handles'] as const
export type FailureMode = (typeof FAILURE_MODES)[number]

/** The parameters of a fault as a scenario step writes them, without the target call. */
export type FaultParams = Readonly<{ error?: string; status?: number; after?: true; latency?: string; lose?: string }>

/** The longest delay that a fault can inject. */
const STALL = '60s'

/** The client library handles these calls without an HSM, so they get no faults. */
const LOCAL = /^C_(?:Finalize|Get(?:Info|Slot|Token|Mechanism|Session)|Digest|FindObjectsFinal)/
const WITHOUT_SESSION = /^C_(?:Initialize|OpenSession|CloseAllSessions)$/
const WITHOUT_LOGIN = /^C_(?:Login|Logout|CloseSession|GenerateRandom)$/
const WITH_HANDLE =
  /^C_(?:(?:Encrypt|Decrypt|Sign|Verify)Init|[GS]etAttributeValue|(?:Copy|Destroy)Object|(?:Wrap|Unwrap|Derive)Key)$/
/** Calls that change state. For all other calls, a lost response looks the same as a plain error. */
const WITH_EFFECT =
  /^C_(?:Log(?:in|out)|SetAttributeValue|(?:Create|Copy|Destroy)Object|(?:Generate|Unwrap|Derive)Key(?:Pair)?)$/

const pkcs11Faults = (name: string): Partial<Record<FailureMode, FaultParams>> => {
  if (LOCAL.test(name)) return {}
  const error = { error: 'CKR_DEVICE_ERROR' }
  if (WITHOUT_SESSION.test(name)) return { error }
  return {
    error,
    throttled: { error: 'CKR_FUNCTION_FAILED' },
    sessions: { lose: 'sessions' },
    ...(WITH_EFFECT.test(name) && { 'lost-answer': { ...error, after: true } }),
    ...(!WITHOUT_LOGIN.test(name) && { login: { lose: 'login' } }),
    ...(WITH_HANDLE.test(name) && { handles: { lose: 'handles' } }),
  }
}

type AwsErrors = Readonly<{ internal: string; throttled: FaultParams }>
const QUERY_ERRORS: AwsErrors = { internal: 'InternalFailure', throttled: { error: 'Throttling', status: 400 } }
const JSON_ERRORS: AwsErrors = { internal: 'InternalFailure', throttled: { error: 'ThrottlingException', status: 400 } }

/** Error codes by IAM service prefix, taken from each service's API reference. */
const AWS_ERRORS: Readonly<Record<string, AwsErrors>> = {
  kms: { ...JSON_ERRORS, internal: 'KMSInternalException' },
  s3: { internal: 'InternalError', throttled: { error: 'SlowDown', status: 503 } },
  ec2: { internal: 'InternalError', throttled: { error: 'RequestLimitExceeded', status: 503 } },
  rds: QUERY_ERRORS,
  redshift: QUERY_ERRORS,
  sts: QUERY_ERRORS,
}

const WITHOUT_EFFECT = /:(?:Get|List|Describe|Head|Lookup|Filter|Encrypt|Decrypt|ReEncrypt|Sign|Verify|Generate|Derive)/

const awsFaults = (action: string): Partial<Record<FailureMode, FaultParams>> => {
  const { internal, throttled } = AWS_ERRORS[action.split(':')[0] ?? ''] ?? JSON_ERRORS
  const error = { error: internal, status: 500 }
  return {
    error,
    throttled,
    // The stalled request also fails. Otherwise it would take effect after the program's retry.
    stall: { ...error, latency: STALL },
    ...(!WITHOUT_EFFECT.test(action) && { 'lost-answer': { ...error, after: true } }),
  }
}

/** Returns the fault parameters for each failure mode that applies to a call. */
export const faultsByMode = ({ api, name }: Call): Partial<Record<FailureMode, FaultParams>> =>
  api === 'pkcs11' ? pkcs11Faults(name) : awsFaults(name)

export const failureModesOf = (call: Call): ReadonlyArray<FailureMode> =>
  FAILURE_MODES.filter((mode) => mode in faultsByMode(call))
