import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, type Refusal, refuse } from '@hsmlab/aws-front'

/** Errors that RDS and Redshift have in common ("Common Errors" of both API references). */

export const invalidValue = (message: string): Refusal => refuse('InvalidParameterValue', message)
export const invalidCombination = (message: string): Refusal => refuse('InvalidParameterCombination', message)
/** SDKs retry this error. */
export const internalFailure = (message: string): Refusal => refuse('InternalFailure', message, 500)

export const VALID: Outcome<void> = E.right(undefined)

/** Returns the first failed check, or success if all checks pass. */
export const allValid = (...checks: ReadonlyArray<Outcome<unknown>>): Outcome<void> => checks.find(E.isLeft) ?? VALID

/** Checks a member that a request may leave out. */
export const ifGiven = <A>(value: A | undefined, check: (value: A) => Outcome<unknown>): Outcome<unknown> =>
  value === undefined ? VALID : check(value)

/** RDS and Redshift have the same rules for the names of instances and snapshots. */
export const checkIdentifier = (parameter: string, name: string, lengthMax: number): Outcome<void> =>
  name.length <= lengthMax && /^[a-z](-?[a-z0-9])*$/i.test(name)
    ? VALID
    : invalidValue(
        `The parameter ${parameter} is not a valid identifier. Identifiers must begin with a letter; must contain only ASCII letters, digits, and hyphens; and must not end with a hyphen or contain two consecutive hyphens. They have at most ${lengthMax} characters.`,
      )

export const INSTANCE_NAME_MAX = 63
export const SNAPSHOT_NAME_MAX = 255
