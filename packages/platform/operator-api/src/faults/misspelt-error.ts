import { closest } from '@hsmlab/base'
import { TRANSIENT_CODES } from './aws-fault-facts.ts'

/** Codes that the models leave out, from the "Common Errors" of AWS's API references and from botocore's retry rules. */
const COMMON_CODES = [
  'AccessDenied',
  'AccessDeniedException',
  'ExpiredToken',
  'ExpiredTokenException',
  'InvalidClientTokenId',
  'RequestExpired',
  'RequestThrottled',
  'RequestTimeout',
  'RequestTimeoutException',
  'ServiceUnavailable',
  'ThrottledException',
  'TooManyRequestsException',
  'UnrecognizedClientException',
  'ValidationException',
]

const TYPING_MISTAKES_MAX = 2

/** A warning for an AWS error that is almost a known one. No list of codes is complete, so any code may be injected. */
export const misspeltError = (
  fault: Readonly<Record<string, unknown>>,
  ofModels: ReadonlyArray<string>,
): string | undefined => {
  const { error: code = fault['code'] } = fault
  const known = [...TRANSIENT_CODES, ...COMMON_CODES, ...ofModels]
  if (typeof code !== 'string' || known.includes(code)) return undefined
  const lower = new Map(known.map((each) => [each.toLowerCase(), each]))
  const similar = [...lower.keys()].filter(({ length }) => Math.abs(length - code.length) <= TYPING_MISTAKES_MAX)
  const near = lower.get(closest(code.toLowerCase(), similar, TYPING_MISTAKES_MAX) ?? '')
  return near && `AWS has no error '${code}'; did you mean ${near}?`
}
