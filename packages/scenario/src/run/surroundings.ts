import { canStart } from '@hsmlab/adapter-node/local'
import { actionsIn } from '@hsmlab/aws-front'
import { awsModels } from '@hsmlab/instance'
import type { CheckContext } from '../file/warnings.ts'

/** Errors that no model lists: the "Common Errors" of AWS's API references, and those of S3 and EC2 that SDKs retry. */
const COMMON_ERRORS = [
  'AccessDenied',
  'AccessDeniedException',
  'ExpiredToken',
  'ExpiredTokenException',
  'InternalError',
  'InternalFailure',
  'RequestExpired',
  'RequestLimitExceeded',
  'RequestTimeout',
  'RequestTimeoutException',
  'ServiceUnavailable',
  'ServiceUnavailableException',
  'SlowDown',
  'ThrottledException',
  'Throttling',
  'ThrottlingException',
  'TooManyRequestsException',
]

/** Collects the AWS actions and errors that hsmlab knows, and a check for the programs on this machine. */
export const surroundings = async (): Promise<CheckContext> => {
  const models = await awsModels()
  return {
    awsActions: models.flatMap(actionsIn),
    awsErrors: [
      ...COMMON_ERRORS,
      ...models.flatMap(({ operations, shapes }) =>
        Object.values(operations).flatMap(({ errors = [] }) => errors.map((name) => shapes[name]?.error?.code ?? name)),
      ),
    ],
    canStart,
  }
}
