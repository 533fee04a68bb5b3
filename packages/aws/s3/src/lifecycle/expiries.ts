import type { LifecycleRule, LifecycleRuleFilter, Tag } from '../model.ts'
import type { Output } from '../s3.ts'
import type { Bucket, Upload } from '../state/state.ts'
import type { Version } from '../state/versions.ts'
import { midnightAfterDays } from './dates.ts'

/** A deletion that a rule schedules for `at`, in microseconds. Without `versionId`, it acts like a DeleteObject without a version id. */
export type Expiry = Readonly<{ at: number; versionId?: string }>

type ObjectFacts = Readonly<{
  key: string
  size?: number
  tags?: ReadonlyArray<Readonly<{ key: string; value: string }>>
}>

export const lifecycleRulesOf = ({ settings }: Bucket): ReadonlyArray<LifecycleRule> =>
  (settings.lifecycle as Output<'GetBucketLifecycleConfiguration'> | undefined)?.Rules ?? []

const hasTag = ({ tags = [] }: ObjectFacts, { Key, Value }: Tag): boolean =>
  tags.some(({ key, value }) => key === Key && value === Value)

const fitsFilter = (filter: LifecycleRuleFilter, known: ObjectFacts): boolean => {
  const { Prefix = '', ObjectSizeGreaterThan: above = -1, ObjectSizeLessThan: below = Infinity } = filter.And ?? filter
  const { size = 0, key } = known
  const tags = [...(filter.Tag === undefined ? [] : [filter.Tag]), ...(filter.And?.Tags ?? [])]
  return key.startsWith(Prefix) && size > above && size < below && tags.every((tag) => hasTag(known, tag))
}

/** Whether a rule is enabled and matches an object. */
const applies = ({ Status, Prefix, Filter = { Prefix } }: LifecycleRule, known: ObjectFacts): boolean =>
  Status === 'Enabled' && fitsFilter(Filter, known)

const idOf = ({ versionId = 'null' }: Version): string => versionId

const expiryOfNewest = ({ Expiration }: LifecycleRule, [newest, ...older]: ReadonlyArray<Version>) => {
  if (newest === undefined || Expiration === undefined) return []
  const { Days: days, Date: date, ExpiredObjectDeleteMarker: removesMarkers = false } = Expiration
  const at = days === undefined ? date : midnightAfterDays(newest.at, days)
  if (newest.isMarker !== true) return at === undefined ? [] : [{ at }]
  // A delete marker expires only if no older version remains.
  if (older.length > 0) return []
  const markerExpiresAt = removesMarkers ? newest.at : at
  return markerExpiresAt === undefined ? [] : [{ at: markerExpiresAt, versionId: idOf(newest) }]
}

const expiriesOfOlder = (
  { NoncurrentVersionExpiration: rule }: LifecycleRule,
  versions: ReadonlyArray<Version>,
  isAbout: (version: Version) => boolean,
) => {
  const { NoncurrentDays: days, NewerNoncurrentVersions: kept = 0 } = rule ?? {}
  if (days === undefined) return []
  return versions.slice(1).flatMap((version, i) => {
    // A version becomes noncurrent when the next version is written.
    const replacedAt = versions[i]?.at ?? version.at
    return i < kept || !isAbout(version) ? [] : [{ at: midnightAfterDays(replacedAt, days), versionId: idOf(version) }]
  })
}

/** The deletions that the rules schedule for the versions of one key, newest version first. */
export const expiriesOf = (
  rules: ReadonlyArray<LifecycleRule>,
  key: string,
  versions: ReadonlyArray<Version>,
): ReadonlyArray<Expiry> =>
  rules.flatMap((rule) => {
    const about = (version: Version): boolean => applies(rule, { key, ...(version.isMarker === true ? {} : version) })
    const [newest] = versions
    const older = expiriesOfOlder(rule, versions, about)
    return [...(newest !== undefined && about(newest) ? expiryOfNewest(rule, versions) : []), ...older]
  })

/** When the rules abort an incomplete multipart upload. */
export const findAbortTime = (
  rules: ReadonlyArray<LifecycleRule>,
  { key, at }: Pick<Upload, 'key' | 'at'>,
): number | undefined => {
  const dates = rules.flatMap((rule) => {
    const days = rule.AbortIncompleteMultipartUpload?.DaysAfterInitiation
    return days !== undefined && applies(rule, { key }) ? [midnightAfterDays(at, days)] : []
  })
  return dates.length === 0 ? undefined : Math.min(...dates)
}
