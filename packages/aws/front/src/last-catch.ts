import { ClientGone, logBug, type LogFields, type Logger } from '@hsmlab/ports'
import { type AwsError, awsError, internalError } from './aws-error.ts'
import { RefusedBody } from './edge.ts'

const BUG = internalError(
  'hsmlab has a bug, and could not finish this call. A change may have happened. Please report it with what this command shows: hsmlab logs',
)

/** Maps an exception to an AWS error. Unless reading the request body threw it, the exception is logged as a bug, with `fields`. */
export const errorOfException = (logger: Logger, cause: unknown, fields: LogFields): AwsError => {
  if (cause instanceof RefusedBody) return cause.error
  if (cause instanceof ClientGone) return awsError('IncompleteBody', 'The request body terminated unexpectedly', 400)
  logBug(logger, cause, fields)
  return BUG
}
