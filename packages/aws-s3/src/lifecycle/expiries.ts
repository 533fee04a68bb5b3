import type { LifecycleRule, LifecycleRuleFilter, Tag } from '../model.ts'
import type { Upload } from '../state/state.ts'
import type { Version } from '../state/versions.ts'
import { midnightAfterDays } from './dates.ts'

/** Something that a rule removes at a date, in microseconds. `versionId` left out: the object, as a client deletes it. */
export type Expiry = Readonly<{ at: number; versionId?: string }>

type Known = Readonly<{ key: string; size?: number; tags?: ReadonlyArray<Readonly<{ key: string; value: string }>> }>

const hasTag = ({ tags = [] }: Known, { Key, Value }: Tag): boolean =>
  tags.some(({ key, value }) => key === Key && value === Value)

const fitsFilter = (filter: LifecycleRuleFilter, known: Known): boolean => {
  const { Prefix = '', ObjectSizeGreaterThan: above = -1, ObjectSizeLessThan: below = Infinity } = filter.And ?? filter
  const { size = 0, key } = known
  const tags = [...(filter.Tag === undefined ? [] : [filter.Tag]), ...(filter.And?.Tags ?? [])]
  return key.startsWith(Prefix) && size > above && size < below && tags.every((tag) => hasTag(known, tag))
}

/** Whether a rule is switched on, and is about an object. */
const applies = ({ Status, Prefix, Filter = { Prefix } }: LifecycleRule, known: Known): boolean =>
  Status === 'Enabled' && fitsFilter(Filter, known)

const idOf = ({ versionId = 'null' }: Version): string => versionId

const expiryOfNewest = ({ Expiration }: LifecycleRule, [newest, ...older]: ReadonlyArray<Version>) => {
  if (newest === undefined || Expiration === undefined) return []
  const { Days: days, Date: date, ExpiredObjectDeleteMarker: removesMarkers = false } = Expiration
  const at = days === undefined ? date : midnightAfterDays(newest.at, days)
  if (newest.isMarker !== true) return at === undefined ? [] : [{ at }]
  // A marker that hides nothing any more.
  if (older.length > 0) return []
  const goes = removesMarkers ? newest.at : at
  return goes === undefined ? [] : [{ at: goes, versionId: idOf(newest) }]
}

const expiriesOfOlder = (
  { NoncurrentVersionExpiration: rule }: LifecycleRule,
  versions: ReadonlyArray<Version>,
  isAbout: (version: Version) => boolean,
) => {
  const { NoncurrentDays: days, NewerNoncurrentVersions: kept = 0 } = rule ?? {}
  if (days === undefined) return []
  return versions.slice(1).flatMap((version, i) => {
    // A version is old since the next one was put.
    const replacedAt = versions[i]?.at ?? version.at
    return i < kept || !isAbout(version) ? [] : [{ at: midnightAfterDays(replacedAt, days), versionId: idOf(version) }]
  })
}

/** All that rules will remove of the versions of one key, the newest version first. */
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

/** When rules abort an upload that nobody completes. */
export const abortionOf = (
  rules: ReadonlyArray<LifecycleRule>,
  { key, at }: Pick<Upload, 'key' | 'at'>,
): number | undefined => {
  const dates = rules.flatMap((rule) => {
    const days = rule.AbortIncompleteMultipartUpload?.DaysAfterInitiation
    return days !== undefined && applies(rule, { key }) ? [midnightAfterDays(at, days)] : []
  })
  return dates.length === 0 ? undefined : Math.min(...dates)
}
