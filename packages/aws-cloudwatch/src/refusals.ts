import * as E from 'fp-ts/lib/Either.js'
import { awsError, type Outcome } from '@hsmlab/aws-front'

/** The codes of the query protocol. The front adds the names that JSON and CBOR have for them. */
type Code =
  | 'InvalidFormat'
  | 'InvalidParameterCombination'
  | 'InvalidParameterValue'
  | 'LimitExceeded'
  | 'MissingParameter'
  | 'ResourceNotFound'
  | 'ResourceNotFoundException'
  | 'ValidationError'

export const refuse = (code: Code, message: string): Outcome<never> => E.left(awsError(code, message))

export const WRONG_TOKEN: Outcome<never> = E.left(
  awsError('InvalidNextToken', 'The NextToken is not one that this operation gave.'),
)
