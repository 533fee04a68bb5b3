import { type Refusal, refuse } from '@hsmlab/aws-front'

/** SDKs retry after this error. */
export const logUnavailable: Refusal = refuse(
  'InternalFailure',
  "CloudTrail cannot use its log: see hsmlab's log. The change may have happened.",
  500,
)
