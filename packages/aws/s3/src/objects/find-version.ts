import * as E from 'fp-ts/lib/Either.js'
import type { AwsError, Outcome, Refusal } from '@hsmlab/aws-front'
import { awsError } from '@hsmlab/aws-front'
import { invalidArgument, noSuchVersion } from '../refusals.ts'
import { inByteOrder } from '../state/key-order.ts'
import type { Bucket } from '../state/state.ts'
import { newestOf, type ObjectVersion, type Version, versionIn, type Versions } from '../state/versions.ts'

const VERSION_ID = /^[\w.-]{1,1024}$/

/** Rejects a version id that cannot be valid in this bucket. */
export const checkVersionId = ({ settings }: Bucket, versionId = 'null'): Outcome<void> =>
  versionId === 'null' || (settings.versioning !== undefined && VERSION_ID.test(versionId))
    ? E.right(undefined)
    : invalidArgument('Invalid version id specified', 'versionId', versionId)

export const versionsAt = ({ objects }: Bucket, key: string): Versions | undefined => objects.get(inByteOrder(key))

/** The `VersionId` response member, which only versioned buckets return. */
export const versionIdMember = ({ settings }: Bucket, { versionId }: Version): Readonly<{ VersionId?: string }> =>
  settings.versioning === undefined ? {} : { VersionId: versionId ?? 'null' }

/** A delete marker has neither content nor tags. */
export const IS_MARKER: AwsError = {
  ...awsError('MethodNotAllowed', 'The specified method is not allowed against this resource.', 405),
  members: { ResourceType: 'DeleteMarker' },
}

const deleteMarkerError = (error: AwsError, { versionId = 'null' }: Version): Refusal =>
  E.left({ ...error, headers: { 'x-amz-delete-marker': 'true', 'x-amz-version-id': versionId } })

/** Finds a version that is not a delete marker. The default is the newest version. */
export const findVersion = (bucket: Bucket, key: string, versionId: string | undefined): Outcome<ObjectVersion> => {
  const checked = checkVersionId(bucket, versionId)
  if (E.isLeft(checked)) return checked
  const versions = versionsAt(bucket, key)
  if (versionId === undefined) {
    const newest = newestOf(versions)
    if (newest !== undefined && newest.isMarker !== true) return E.right(newest)
    const missing = { ...awsError('NoSuchKey', 'The specified key does not exist.', 404), members: { Key: key } }
    return newest === undefined ? E.left(missing) : deleteMarkerError(missing, newest)
  }
  const found = versionIn(versions, versionId)
  if (found === undefined) return noSuchVersion(key, versionId)
  return found.isMarker === true ? deleteMarkerError(IS_MARKER, found) : E.right(found)
}
