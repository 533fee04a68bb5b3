import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { findBucket } from '../buckets/find-bucket.ts'
import { change, decided, type S3 } from '../s3.ts'
import type { S3Event } from '../state/events.ts'
import type { Bucket, S3State } from '../state/state.ts'
import type { ObjectVersion } from '../state/versions.ts'
import { findVersion, versionIdMember } from './find-version.ts'

type VersionRequest = Readonly<{
  Bucket: string
  Key: string
  VersionId?: string | undefined
  ExpectedBucketOwner?: string | undefined
}>
export type LocatedVersion = Readonly<{
  bucket: Bucket
  version: ObjectVersion
  idMember: Readonly<{ VersionId?: string }>
}>

/** Finds the version that a request refers to. */
export const locateVersion = (state: S3State, request: VersionRequest): Outcome<LocatedVersion> => {
  const found = findBucket(state, request)
  if (E.isLeft(found)) return found
  const bucket = found.right
  return E.map((version: ObjectVersion) => ({ bucket, version, idMember: versionIdMember(bucket, version) }))(
    findVersion(bucket, request.Key, request.VersionId),
  )
}

type VersionAddress = Readonly<{ bucket: string; key: string; versionId?: string }>

/** Changes the metadata of a version. `next` computes the change from the latest state. */
export const changeVersion = (
  s3: S3,
  request: VersionRequest,
  next: (place: VersionAddress, located: LocatedVersion) => Outcome<S3Event>,
): Promise<Outcome<LocatedVersion['idMember']>> =>
  change(s3, (state) => {
    const located = locateVersion(state, request)
    if (E.isLeft(located)) return located
    const { versionId } = located.right.version
    const place = { bucket: request.Bucket, key: request.Key, ...(versionId !== undefined && { versionId }) }
    const event = next(place, located.right)
    return E.isLeft(event) ? event : decided([event.right], located.right.idMember)
  })
