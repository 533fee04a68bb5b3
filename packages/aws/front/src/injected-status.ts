import type { AwsError } from './aws-error.ts'
import type { ServiceModel } from './service-model.ts'

type Statuses = ReadonlyArray<readonly [status: number, codes: RegExp]>

/** "Error responses" of the Amazon S3 API Reference. */
const S3: Statuses = [
  [403, /^(?:AccountProblem|AllAccessDisabled|CrossLocationLoggingProhibited|NotSignedUp|RequestTimeTooSkewed)$/],
  [403, /^(?:Invalid(?:AccessKeyId|ObjectState|Payer|Security)|SignatureDoesNotMatch)$/],
  [404, /^NoSuch/],
  [405, /^MethodNotAllowed$/],
  [409, /^(?:Bucket(?:AlreadyExists|AlreadyOwnedByYou|NotEmpty)|InvalidBucketState|RestoreAlreadyInProgress)$/],
  [409, /^(?:OperationAborted|ConditionalRequestConflict)$/],
  [411, /^MissingContentLength$/],
  [412, /^PreconditionFailed$/],
  [416, /^InvalidRange$/],
]

/** "Server error codes" of the Amazon EC2 API Reference. */
const EC2: Statuses = [
  [500, /^(?:Insufficient(?:Address|Host|Instance|ReservedInstance|Volume)?Capacity|ServerInternal)$/],
  [503, /^RequestLimitExceeded$/],
]

/** "Common Errors" of the services that use the query protocol. */
const QUERY: Statuses = [
  [403, /^(?:AccessDenied|ExpiredToken|InvalidClientTokenId|MissingAuthenticationToken|SignatureDoesNotMatch)$/],
  [403, /^OptInRequired$/],
  [404, /^MalformedQueryString$/],
]

const UNMODELLED: Readonly<Record<ServiceModel['protocol'], Statuses>> = {
  'rest-xml': S3,
  ec2: EC2,
  query: QUERY,
  json: [],
  'rest-json': [],
}

/** Gives an injected error the status that AWS documents outside the service's model. The protocol knows the other statuses. */
export const withInjectedStatus = ({ protocol }: ServiceModel, error: AwsError): AwsError => ({
  ...error,
  status: error.status ?? UNMODELLED[protocol].find(([, codes]) => codes.test(error.code))?.[0],
})
