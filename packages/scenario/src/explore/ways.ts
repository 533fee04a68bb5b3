import type { ProgramCall } from '@hsmlab/protocol/local'

/** A call as faults address it: the `nth` of its name. */
export type Call = Pick<ProgramCall, 'api' | 'name' | 'nth'>

/** The ways in which a call can fail, in the order in which they are tried. All pass, so a correct program survives them. */
export const WAYS = ['error', 'lost-answer', 'sessions', 'stall', 'throttled', 'login', 'handles'] as const
export type Way = (typeof WAYS)[number]

/** A fault as a step of a scenario has it, without the address of its call. */
export type Strike = Readonly<{ error?: string; status?: number; after?: true; latency?: string; lose?: string }>

/** The longest delay of a fault. */
const STALL = '60s'

/** A client library answers these without an HSM. */
const LOCAL = /^C_(?:Finalize|Get(?:Info|Slot|Token|Mechanism|Session)|Digest|FindObjectsFinal)/
const WITHOUT_SESSION = /^C_(?:Initialize|OpenSession|CloseAllSessions)$/
const WITHOUT_LOGIN = /^C_(?:Login|Logout|CloseSession|GenerateRandom)$/
const WITH_HANDLE =
  /^C_(?:(?:Encrypt|Decrypt|Sign|Verify)Init|[GS]etAttributeValue|(?:Copy|Destroy)Object|(?:Wrap|Unwrap|Derive)Key)$/
/** For other calls a program cannot tell a lost answer from an error before the effect. */
const WITH_EFFECT =
  /^C_(?:Log(?:in|out)|SetAttributeValue|(?:Create|Copy|Destroy)Object|(?:Generate|Unwrap|Derive)Key(?:Pair)?)$/

const pkcs11Strikes = (name: string): Partial<Record<Way, Strike>> => {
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

type AwsErrors = Readonly<{ internal: string; throttled: Strike }>
const QUERY_ERRORS: AwsErrors = { internal: 'InternalFailure', throttled: { error: 'Throttling', status: 400 } }
const JSON_ERRORS: AwsErrors = { internal: 'InternalFailure', throttled: { error: 'ThrottlingException', status: 400 } }

/** By the service's name in IAM, from the errors in its API reference. */
const AWS_ERRORS: Readonly<Record<string, AwsErrors>> = {
  kms: { ...JSON_ERRORS, internal: 'KMSInternalException' },
  s3: { internal: 'InternalError', throttled: { error: 'SlowDown', status: 503 } },
  ec2: { internal: 'InternalError', throttled: { error: 'RequestLimitExceeded', status: 503 } },
  rds: QUERY_ERRORS,
  redshift: QUERY_ERRORS,
  sts: QUERY_ERRORS,
}

const WITHOUT_EFFECT = /:(?:Get|List|Describe|Head|Lookup|Filter|Encrypt|Decrypt|ReEncrypt|Sign|Verify|Generate|Derive)/

const awsStrikes = (action: string): Partial<Record<Way, Strike>> => {
  const { internal, throttled } = AWS_ERRORS[action.split(':')[0] ?? ''] ?? JSON_ERRORS
  const error = { error: internal, status: 500 }
  return {
    error,
    throttled,
    // With the error the request has no effect, which would come after the program's retry.
    stall: { ...error, latency: STALL },
    ...(!WITHOUT_EFFECT.test(action) && { 'lost-answer': { ...error, after: true } }),
  }
}

/** How a call fails in each way that applies to it. */
export const strikesOf = ({ api, name }: Call): Partial<Record<Way, Strike>> =>
  api === 'pkcs11' ? pkcs11Strikes(name) : awsStrikes(name)

export const waysOf = (call: Call): ReadonlyArray<Way> => WAYS.filter((way) => way in strikesOf(call))
