type InjectedError = Readonly<{ error: string; status: number }>
type TransientErrors = Readonly<{ internal: InjectedError; throttled: InjectedError }>

const transient = (internal: string, throttled: string, throttledStatus = 400): TransientErrors => ({
  internal: { error: internal, status: 500 },
  throttled: { error: throttled, status: throttledStatus },
})

/** By IAM service prefix, from each service's model, its "Common Errors", and botocore's retry rules. */
const TRANSIENT_ERRORS: Readonly<Record<string, TransientErrors>> = {
  cloudhsm: transient('CloudHsmInternalFailureException', 'ThrottlingException'),
  cloudwatch: transient('InternalServiceError', 'Throttling'),
  ebs: transient('InternalServerException', 'RequestThrottledException'),
  ec2: transient('InternalError', 'RequestLimitExceeded', 503),
  iam: transient('ServiceFailure', 'Throttling'),
  kms: transient('KMSInternalException', 'ThrottlingException'),
  logs: transient('ServiceUnavailableException', 'ThrottlingException'),
  ram: transient('ServerInternalException', 'ThrottlingException', 429),
  rds: transient('InternalFailure', 'Throttling'),
  redshift: transient('InternalFailure', 'Throttling'),
  s3: transient('InternalError', 'SlowDown', 503),
  sts: transient('InternalFailure', 'Throttling'),
}

export const TRANSIENT_CODES: ReadonlyArray<string> = Object.values(TRANSIENT_ERRORS).flatMap(
  ({ internal, throttled }) => [internal.error, throttled.error],
)

/** The errors with which the service of an action reports an internal failure and throttling. SDKs retry both by default. */
export const transientErrorsOf = (action: string): TransientErrors =>
  TRANSIENT_ERRORS[action.split(':', 1).join('')] ?? transient('InternalFailure', 'ThrottlingException')

/** The calls whose change `hsmlab chaos aws --stale` can hide. */
export const STALE_ACTIONS: ReadonlyArray<string> = [
  'kms:CreateKey',
  'kms:EnableKey',
  'kms:DisableKey',
  'kms:PutKeyPolicy',
  'kms:CreateAlias',
  'kms:UpdateAlias',
  'kms:CreateGrant',
  'iam:CreateRole',
  'iam:UpdateAssumeRolePolicy',
  'iam:PutRolePolicy',
  'iam:AttachRolePolicy',
]
