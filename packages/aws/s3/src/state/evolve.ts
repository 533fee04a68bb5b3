import { putIndexed, sortedMap } from '@hsmlab/aws-kit'
import { invariant } from '@hsmlab/base'
import type { Fact } from '@hsmlab/event-sourcing'
import type { Retention, S3Event, S3EventOf } from './events.ts'
import { inByteOrder } from './key-order.ts'
import type { Bucket, S3State, Upload } from './state.ts'
import {
  newestOf,
  type ObjectVersion,
  type Version,
  versionIn,
  type Versions,
  withChanged,
  withNewest,
  withoutVersion,
} from './versions.ts'

type VersionAddress = Readonly<{ bucket: string; key: string; versionId?: string }>

const bucketOf = ({ buckets }: S3State, name: string): Bucket => {
  const bucket = buckets.get(name)
  invariant(bucket !== undefined, 'the log has no object without its bucket')
  return bucket
}

const changeVersions = (
  state: S3State,
  place: VersionAddress,
  change: (versions: Versions | undefined) => Versions | undefined,
): void => {
  const { objects, visible } = bucketOf(state, place.bucket)
  const key = inByteOrder(place.key)
  const versions = change(objects.get(key))
  if (versions === undefined) objects.delete(key)
  else objects.set(key, versions)
  if (versions === undefined || newestOf(versions)?.isMarker === true) visible.delete(key)
  else visible.set(key, true)
}

const add = (state: S3State, place: VersionAddress, version: Version): void =>
  changeVersions(state, place, (versions) => withNewest(versions, version))

const changeVersion = (
  state: S3State,
  place: VersionAddress,
  change: (version: ObjectVersion) => ObjectVersion,
): void =>
  changeVersions(state, place, (versions) => {
    const version = versionIn(versions, place.versionId)
    return versions && version && version.isMarker !== true ? withChanged(versions, change(version)) : versions
  })

const putBucket = ({ buckets, bucketsByOwner }: S3State, name: string, bucket: Bucket | undefined): void =>
  putIndexed(buckets, name, bucket, ({ owner }) => [[bucketsByOwner, owner, name]])

const startUpload = (state: S3State, upload: Upload): void => {
  state.uploads.set(upload.uploadId, upload)
  const [uploadIds, key] = [state.buckets.get(upload.bucket)?.uploadIds, inByteOrder(upload.key)]
  uploadIds?.set(key, (uploadIds.get(key) ?? new Set<string>()).add(upload.uploadId))
}

const endUpload = ({ buckets, uploads }: S3State, uploadId: string): void => {
  const upload = uploads.get(uploadId)
  if (upload === undefined) return
  uploads.delete(uploadId)
  const [uploadIds, key] = [buckets.get(upload.bucket)?.uploadIds, inByteOrder(upload.key)]
  const ids = uploadIds?.get(key)
  ids?.delete(uploadId)
  if (ids?.size === 0) uploadIds?.delete(key)
}

const store = (state: S3State, event: S3EventOf<'ObjectStored'>, at: number): void => {
  const { type: _type, bucket, key, uploadId, ...version } = event
  if (uploadId !== undefined) endUpload(state, uploadId)
  add(state, { bucket, key }, { ...version, at })
}

const retained = (
  { retention: _before, ...version }: ObjectVersion,
  retention: Retention | undefined,
): ObjectVersion => (retention === undefined ? version : { ...version, retention })

/** Applies a fact to `state` in place. It never fails and never validates the fact. */
export const evolveS3 = (state: S3State, { at, event }: Fact<S3Event>): S3State => {
  switch (event.type) {
    case 'BucketCreated': {
      const { type: _type, bucket, ...rest } = event
      const locked = { versioning: 'Enabled', objectLock: { ObjectLockEnabled: 'Enabled' } }
      const settings = event.hasObjectLock === true ? locked : {}
      putBucket(state, bucket, {
        ...rest,
        name: bucket,
        createdAt: at,
        settings,
        objects: sortedMap(),
        visible: sortedMap(),
        uploadIds: sortedMap(),
      })
      break
    }
    case 'BucketDeleted':
      putBucket(state, event.bucket, undefined)
      break
    case 'BucketSet': {
      const bucket = bucketOf(state, event.bucket)
      const { [event.setting]: _before, ...others } = bucket.settings
      const settings = event.value === undefined ? others : { ...others, [event.setting]: event.value }
      state.buckets.set(event.bucket, { ...bucket, settings })
      break
    }
    case 'ObjectStored':
      store(state, event, at)
      break
    case 'DeleteMarkerPut': {
      const { versionId } = event
      add(state, event, { ...(versionId === undefined ? {} : { versionId }), at, isMarker: true })
      break
    }
    case 'VersionDeleted':
      changeVersions(state, event, (versions) => withoutVersion(versions, event.versionId))
      break
    case 'ObjectTagged':
      changeVersion(state, event, (version) => ({ ...version, tags: event.tags }))
      break
    case 'ObjectRetained':
      changeVersion(state, event, (version) => retained(version, event.retention))
      break
    case 'ObjectHeld':
      changeVersion(state, event, (version) => ({ ...version, isHeld: event.isHeld }))
      break
    case 'UploadStarted': {
      const { type: _type, ...upload } = event
      const wasTaken = state.buckets.get(event.bucket)?.visible.get(inByteOrder(event.key))
      startUpload(state, { ...upload, ...(wasTaken && { wasTaken }), at, parts: sortedMap() })
      break
    }
    case 'PartStored': {
      const { type: _type, uploadId, ...part } = event
      state.uploads.get(uploadId)?.parts.set(part.number, { ...part, at })
      break
    }
    case 'UploadAborted':
      endUpload(state, event.uploadId)
      break
  }
  return state
}
