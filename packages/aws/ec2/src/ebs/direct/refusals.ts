import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, awsError, type Refusal } from '@hsmlab/aws-front'

/** Errors of the EBS direct APIs carry a reason beside their message. */
const because = (code: string, reason: string, message: string): Refusal =>
  E.left({ ...awsError(code, message), members: { Reason: reason } })

export const invalid = (reason: string, message: string): Refusal => because('ValidationException', reason, message)
export const noSuchSnapshot = (snapshotId: string): Refusal =>
  because('ResourceNotFoundException', 'SNAPSHOT_NOT_FOUND', `The snapshot '${snapshotId}' does not exist.`)

/** Converts a KMS error to an error of the direct APIs. */
export const keyRefused = ({ code, message }: AwsError): Refusal =>
  code.startsWith('AccessDenied')
    ? because('AccessDeniedException', 'DEPENDENCY_ACCESS_DENIED', message)
    : invalid('INVALID_CUSTOMER_KEY', message)

/** The direct APIs use a different code than EC2 for failures of the log and the files. */
export const passedOn = (error: AwsError): AwsError =>
  error.code === 'InternalError' ? { ...error, code: 'InternalServerException' } : error
