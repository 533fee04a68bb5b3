import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { DAY_MICROS } from '@hsmlab/base'
import type { ObjectLockConfiguration } from '../model.ts'
import { invalidArgument } from '../refusals.ts'
import type { Description, Retention } from '../state/events.ts'
import type { Bucket } from '../state/state.ts'
import type { Version } from '../state/versions.ts'

const YEAR_DAYS = 365
/** 100 years ("Object Lock considerations"). */
export const RETENTION_DAYS_MAX = 100 * YEAR_DAYS

export const retentionDays = (days = 0, years = 0): number => days + years * YEAR_DAYS

type LockRequest = Readonly<{
  ObjectLockMode?: Retention['mode'] | undefined
  ObjectLockRetainUntilDate?: number | undefined
  ObjectLockLegalHoldStatus?: 'ON' | 'OFF' | undefined
}>

const MODE = 'x-amz-object-lock-mode'
const UNTIL = 'x-amz-object-lock-retain-until-date'
const BYPASS = 'x-amz-bypass-governance-retention'

const missing = refuse('InvalidRequest', 'Bucket is missing Object Lock Configuration')

export const needsLock = ({ settings }: Bucket): Outcome<void> =>
  settings.objectLock === undefined ? missing : E.right(undefined)

/** A bucket without Object Lock refuses the header, even if its value is false. */
export const checkBypass = ({ settings }: Bucket, bypass: boolean | undefined): Outcome<void> =>
  bypass !== undefined && settings.objectLock === undefined
    ? invalidArgument(`${BYPASS} is only applicable to Object Lock enabled buckets.`, BYPASS)
    : E.right(undefined)

/** The mode and the date must be given together, and the date must be in the future. */
export const requestedRetention = (
  mode: Retention['mode'] | undefined,
  until: number | undefined,
  now: number,
  dateName = UNTIL,
): Outcome<Retention | undefined> => {
  if (mode === undefined && until === undefined) return E.right(undefined)
  if (mode === undefined || until === undefined) {
    return invalidArgument(`${UNTIL} and ${MODE} must both be supplied`, mode === undefined ? MODE : UNTIL)
  }
  return until > now
    ? E.right({ mode, until })
    : invalidArgument('The retain until date must be in the future!', dateName)
}

const byDefault = ({ settings }: Bucket, now: number): Retention | undefined => {
  const { Rule: rule } = (settings.objectLock ?? {}) as ObjectLockConfiguration
  const { Mode: mode, Days: days, Years: years } = rule?.DefaultRetention ?? {}
  // Earlier releases did not limit the stored period.
  const kept = Math.min(retentionDays(days, years), RETENTION_DAYS_MAX)
  return mode === undefined ? undefined : { mode, until: now + kept * DAY_MICROS }
}

/** The Object Lock settings of a new object: from the request, or else the bucket's default. */
export const requestedLock = (
  bucket: Bucket,
  { ObjectLockMode: mode, ObjectLockRetainUntilDate: until, ObjectLockLegalHoldStatus: hold }: LockRequest,
  now: number,
): Outcome<Pick<Description, 'retention' | 'isHeld'>> => {
  const asked = requestedRetention(mode, until, now)
  if (E.isLeft(asked)) return asked
  if (asked.right !== undefined || hold !== undefined) {
    const possible = needsLock(bucket)
    if (E.isLeft(possible)) return possible
  }
  const retention = asked.right ?? byDefault(bucket, now)
  return E.right({ ...(retention && { retention }), ...(hold !== undefined && { isHeld: hold === 'ON' }) })
}

/** Whether a version may be removed now ("Locking objects with Object Lock", Amazon S3 User Guide). */
export const mayRemove = (version: Version, now: number, mayBypass: boolean): Outcome<void> => {
  if (version.isMarker === true) return E.right(undefined)
  const { retention, isHeld = false } = version
  const isRetained = retention !== undefined && retention.until > now && !(retention.mode === 'GOVERNANCE' && mayBypass)
  return isRetained || isHeld
    ? refuse('AccessDenied', 'Access Denied because object protected by object lock.', 403)
    : E.right(undefined)
}
