import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, awsError, explained } from '@hsmlab/aws-front'

export type Refusal = E.Either<AwsError, never>
export const refuse = (code: string, message: string): Refusal => E.left(awsError(code, message))
/** For AWS's messages that do not explain the cause. `hsmlab why` shows it. */
export const refuseBecause = (code: string, message: string, cause: string, fix?: string): Refusal =>
  E.left(explained(awsError(code, message), cause, fix))

/** SDKs retry after this error. */
export const logUnavailable: Refusal = E.left(
  awsError('InternalFailure', "CloudTrail cannot use its log: see hsmlab's log. The change may have happened.", 500),
)
