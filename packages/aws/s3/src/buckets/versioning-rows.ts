import * as E from 'fp-ts/lib/Either.js'
import { refuse } from '@hsmlab/aws-front'
import type { ObjectLockConfiguration } from '../model.ts'
import { RETENTION_DAYS_MAX, retentionDays } from '../objects/lock-rules.ts'
import { malformedXml } from '../refusals.ts'
import type { Rows, S3 } from '../s3.ts'
import { changes, reads } from '../settings/setting-row.ts'

/** The operations on a bucket's versioning and Object Lock configuration. */
export const versioningRows = (
  s3: S3,
): Rows<
  'GetBucketVersioning' | 'PutBucketVersioning' | 'GetObjectLockConfiguration' | 'PutObjectLockConfiguration'
> => ({
  GetBucketVersioning: reads(s3, 'GetBucketVersioning', (bucket) => {
    const status = bucket.settings.versioning as 'Enabled' | 'Suspended' | undefined
    return E.right(status === undefined ? {} : { Status: status })
  }),
  PutBucketVersioning: changes(s3, 'PutBucketVersioning', 'versioning', (input, { settings }) => {
    const { Status: status, MFADelete } = input.VersioningConfiguration
    if (status === undefined)
      return refuse('IllegalVersioningConfigurationException', 'The Versioning element must be specified')
    if (MFADelete === 'Enabled') return refuse('NotImplemented', 'hsmlab does not have MFA delete.', 501)
    return status === 'Suspended' && settings.objectLock !== undefined
      ? refuse(
          'InvalidBucketState',
          'An Object Lock configuration is present on this bucket, so the versioning state cannot be changed.',
          409,
        )
      : E.right(status)
  }),
  GetObjectLockConfiguration: reads(s3, 'GetObjectLockConfiguration', (bucket) => {
    const lock = bucket.settings.objectLock as ObjectLockConfiguration | undefined
    const none = refuse(
      'ObjectLockConfigurationNotFoundError',
      'Object Lock configuration does not exist for this bucket',
      404,
    )
    return lock === undefined ? none : E.right({ ObjectLockConfiguration: lock })
  }),
  PutObjectLockConfiguration: changes(s3, 'PutObjectLockConfiguration', 'objectLock', (input, { settings }) => {
    const { ObjectLockEnabled: enabled, Rule: rule } = input.ObjectLockConfiguration ?? {}
    if (enabled === undefined) return malformedXml
    const { Mode: mode, Days: days, Years: years } = rule?.DefaultRetention ?? {}
    const isWhole = mode !== undefined && (days === undefined) !== (years === undefined)
    if (rule !== undefined && !isWhole) return malformedXml
    if ((days ?? years ?? 1) < 1) {
      return refuse('InvalidArgument', 'Default retention period must be a positive integer value.')
    }
    if (retentionDays(days, years) > RETENTION_DAYS_MAX)
      return refuse('InvalidArgument', 'Default retention period is too large.')
    return settings.versioning === 'Enabled'
      ? E.right(input.ObjectLockConfiguration)
      : refuse(
          'InvalidBucketState',
          "Versioning must be 'Enabled' on the bucket to apply a Object Lock configuration",
          409,
        )
  }),
})
