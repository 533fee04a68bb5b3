import type { TrailRecord } from '@hsmlab/aws-cloudtrail'
import { CANNOT_REACH } from '@hsmlab/aws-kms'
import type { KmsKeyHistory } from '../keys/kms-keys.ts'
import { valueAt } from '../keys/track.ts'

/** The errors with which AWS's services report their own failure or overload. EC2 adds a prefix. */
const OF_SERVICE =
  /^(?:Server\.|Client\.)?(?:(?:KMS|CloudHsm)?Internal(?:Failure|Error|Serv\w+)?|Service(?:Unavailable|Failure)|Unavailable|DependencyTimeout|KeyUnavailable|Throttling|RequestLimitExceeded|SlowDown)(?:Exception)?$/

/**
 * Whether an outage has failed an AWS call. KMS has one code for a key that is pending deletion and for a key store without HSMs. AWS's
 * message, or the state of the key's store, tells them apart.
 */
export const isOutageError = (
  { errorCode = '', errorMessage }: TrailRecord,
  atMicros: number,
  key?: KmsKeyHistory,
): boolean =>
  OF_SERVICE.test(errorCode) ||
  errorMessage === CANNOT_REACH ||
  (errorCode === 'KMSInvalidStateException' && valueAt(key?.isInOutage, atMicros) === true)
