import { type AwsError, awsError } from '@hsmlab/aws-front'

/** "List of error codes", Amazon S3 API Reference. */
const STATUS = {
  AccessDenied: 403,
  AuthorizationHeaderMalformed: 400,
  AuthorizationQueryParametersError: 400,
  IncompleteBody: 400,
  InvalidArgument: 400,
  InvalidRequest: 400,
  InvalidURI: 400,
  KeyTooLongError: 400,
  MalformedTrailerError: 400,
  MaxMessageLengthExceeded: 400,
  MissingContentLength: 411,
  NotImplemented: 501,
  PermanentRedirect: 301,
  RequestTimeTooSkewed: 403,
  SignatureDoesNotMatch: 403,
  XAmzContentSHA256Mismatch: 400,
} as const

export const s3Error = (
  code: keyof typeof STATUS,
  message: string,
  members?: Readonly<Record<string, string | number>>,
): AwsError => ({ ...awsError(code, message, STATUS[code]), members })
