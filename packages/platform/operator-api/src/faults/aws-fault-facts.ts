type InjectedError = Readonly<{ error: string; status: number }>
type TransientErrors = Readonly<{ internal: InjectedError; throttled: InjectedError }>

const transient = (internal: string, throttled: string, throttledStatus = 400): TransientErrors => ({
  internal: { error: internal, status: 500 },
  throttled: { error: throttled, status: throttledStatus },
})

/** By IAM service prefix, from each service's model, its "Common Errors", and botocore's retry rules. */
export const TRANSIENT_ERRORS: Readonly<Record<string, TransientErrors>> = {
  cloudhsm: transient('CloudHsmInternalFailureException', 'ThrottlingException'),
  cloudtrail: transient('InternalFailure', 'ThrottlingException'),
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

const MISSING_KEY = 'Calls that name the key or alias get NotFoundException, and lists omit it.'
const OLD_STATE = 'DescribeKey and cryptographic operations see the old key state.'
const OLD_POLICIES = "IAM returns the old policies. With --iam, they also apply to AssumeRole and to the role's calls."

/** What later calls see while `hsmlab chaos aws --stale` hides the change of a call. */
export const STALE_EFFECTS: Readonly<Record<string, string>> = {
  'kms:CreateKey': MISSING_KEY,
  'kms:EnableKey': OLD_STATE,
  'kms:DisableKey': OLD_STATE,
  'kms:PutKeyPolicy': 'The old policy applies, and GetKeyPolicy returns it.',
  'kms:CreateAlias': MISSING_KEY,
  'kms:UpdateAlias': 'The alias points to the old key.',
  'kms:CreateGrant': 'The grant allows nothing, and lists omit it. A call with its grant token sees it at once.',
  'iam:CreateRole':
    'AssumeRole gets AccessDenied, GetRole gets NoSuchEntity, and ListRoles omits the role. With --iam, a trust policy or key policy that names it is malformed.',
  'iam:UpdateAssumeRolePolicy': OLD_POLICIES,
  'iam:PutRolePolicy': OLD_POLICIES,
  'iam:AttachRolePolicy': OLD_POLICIES,
}

export const STALE_ACTIONS: ReadonlyArray<string> = Object.keys(STALE_EFFECTS)
