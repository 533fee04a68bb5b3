/** The definition of a failed call, for every view. Many errors are what the program expects. */

/**
 * - `failure`: the call did not do its work. Only these count as failed.
 * - `answer`: a "no" to a question, such as "not found" to a test of existence. `hsmlab why` explains it, because it may be a surprise.
 * - `probe`: a library tries something that it can do without. Lists of refusals fold these.
 * - `query`: the API's way to return a length, a missing attribute, or the result of a dry run. It is no refusal.
 */
export type ErrorKind = 'failure' | 'answer' | 'probe' | 'query'

type ErrorOfCall = Readonly<{ call: string; code: string }>

/** Calls that libraries such as pkcs11-provider and NSS try, with the return value that they expect and ignore. */
const PROBES: Readonly<Record<string, string>> = {
  C_Initialize: 'CKR_CRYPTOKI_ALREADY_INITIALIZED',
  C_GetMechanismInfo: 'CKR_MECHANISM_INVALID',
  C_Login: 'CKR_USER_ALREADY_LOGGED_IN',
  C_Logout: 'CKR_USER_NOT_LOGGED_IN',
  C_GenerateRandom: 'CKR_USER_NOT_LOGGED_IN',
  C_SeedRandom: 'CKR_FUNCTION_NOT_SUPPORTED',
  C_GetOperationState: 'CKR_FUNCTION_NOT_SUPPORTED',
  C_WaitForSlotEvent: 'CKR_FUNCTION_NOT_SUPPORTED',
}

const RULES: ReadonlyArray<readonly [ErrorKind, call: RegExp, code: RegExp]> = [
  ['query', /^/, /^(?:CKR_BUFFER_TOO_SMALL|DryRunOperation|NotModified)/],
  ['query', /^C_GetAttributeValue$/, /^CKR_ATTRIBUTE_TYPE_INVALID$/],
  // Tools that list objects also ask for the values of secret keys.
  ['answer', /^C_GetAttributeValue$/, /^CKR_ATTRIBUTE_SENSITIVE$/],
  ['answer', /:(?:Head|Describe)|^iam:Get|^s3:Get(?!Object$)/, /^(?!KMS\.).*(?:NotFound|NoSuch|EmptyList)/],
  ['answer', /:Create/, /^(?:BucketAlreadyOwnedByYou|(?!Bucket).*AlreadyExists)/],
  ['answer', /^s3:/, /^PreconditionFailed$/],
]

export const isProbe = ({ call, code }: ErrorOfCall): boolean => PROBES[call] === code

export const errorKindOf = (error: ErrorOfCall): ErrorKind =>
  isProbe(error)
    ? 'probe'
    : (RULES.find(([, call, code]) => code.test(error.code) && call.test(error.call))?.[0] ?? 'failure')

export const isFailure = (error: ErrorOfCall): boolean => errorKindOf(error) === 'failure'
