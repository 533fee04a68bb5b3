import * as E from 'fp-ts/lib/Either.js'
import type { AwsError } from '@hsmlab/aws-front'
import type { BackupRetentionPolicy } from './model.ts'
import { invalid } from './outcome.ts'

/** API Reference: BackupRetentionPolicy. */
const RETENTION_DAYS_MIN = 7
const RETENTION_DAYS_MAX = 379

/** The number of days in a `BackupRetentionPolicy`, or `undefined` if it has no value. */
export const retentionDays = ({ Value: value }: BackupRetentionPolicy = {}): E.Either<AwsError, number | undefined> => {
  if (value === undefined) return E.right(undefined)
  const days = Number(value)
  return days >= RETENTION_DAYS_MIN && days <= RETENTION_DAYS_MAX
    ? E.right(days)
    : invalid(`The backup retention period must be between ${RETENTION_DAYS_MIN} and ${RETENTION_DAYS_MAX} days.`)
}
