import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { toBase64 } from '@hsmlab/base'
import { change, decided, type S3 } from '../s3.ts'
import type { S3Event, S3EventOf } from '../state/events.ts'
import { findBucket } from '../buckets/find-bucket.ts'
import { expirationMembers } from '../lifecycle/date-members.ts'
import { type Bucket, filesOf, type S3State } from '../state/state.ts'
import { newestOf, type Version, versionIn } from '../state/versions.ts'
import { versionsAt, versionIdMember } from './find-version.ts'

const ID_BYTES = 24

/** 32 random URL-safe characters. */
const drawVersionId = ({ env }: Pick<S3, 'env'>): string =>
  toBase64(env.random.bytes(ID_BYTES)).replaceAll('+', '.').replaceAll('/', '_')

/** The id of a new version. `undefined` stands for S3's `null` version. */
export const nextVersionId = (s3: Pick<S3, 'env'>, { settings }: Bucket): string | undefined =>
  settings.versioning === 'Enabled' ? drawVersionId(s3) : undefined

type NewVersion = Omit<S3EventOf<'ObjectStored'>, 'type' | 'versionId'>
type Put = Readonly<{ VersionId?: string; Expiration?: string }>

/**
 * Commits an object's stored files to the log, which makes the object visible atomically. `check` can reject the change, based on the
 * latest state. Files that are unreferenced afterwards are removed, including those of a rejected object.
 */
export const putVersion = async (
  s3: S3,
  stored: NewVersion,
  check: (bucket: Bucket, newest: Version | undefined, state: S3State) => Outcome<void>,
): Promise<Outcome<Put>> => {
  let replaced: ReadonlyArray<string> = []
  const done = await change<Put>(s3, (state) => {
    const found = findBucket(state, { Bucket: stored.bucket })
    if (E.isLeft(found)) return found
    const bucket = found.right
    const versions = versionsAt(bucket, stored.key)
    const checked = check(bucket, newestOf(versions), state)
    if (E.isLeft(checked)) return checked
    const versionId = nextVersionId(s3, bucket)
    const before = versionId === undefined ? versionIn(versions) : undefined
    replaced = before === undefined || before.isMarker === true ? [] : filesOf(before)
    const event: S3Event = { type: 'ObjectStored', ...stored, ...(versionId !== undefined && { versionId }) }
    const version = { ...stored, ...(versionId !== undefined && { versionId }), at: s3.now() }
    return decided([event], { ...versionIdMember(bucket, version), ...expirationMembers(bucket, stored.key, version) })
  })
  if (E.isRight(done)) s3.files.drop(replaced)
  // If completing an upload fails, its parts are kept for the next attempt.
  else if (stored.uploadId === undefined) s3.dropFailed(done, stored, filesOf(stored))
  return done
}
