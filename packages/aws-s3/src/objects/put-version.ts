import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { toBase64 } from '@hsmlab/event-sourcing'
import { change, decided, type S3 } from '../s3.ts'
import type { S3Event, S3EventOf } from '../state/events.ts'
import { findBucket } from '../buckets/find-bucket.ts'
import { shownExpiration } from '../lifecycle/shown-dates.ts'
import { type Bucket, filesOf, type S3State } from '../state/state.ts'
import { newestOf, type Version, versionIn } from '../state/versions.ts'
import { versionsAt, shownVersionId } from './find-version.ts'

const ID_BYTES = 24

/** 32 characters that are safe in addresses. */
const drawVersionId = ({ env }: Pick<S3, 'env'>): string =>
  toBase64(env.random.bytes(ID_BYTES)).replaceAll('+', '.').replaceAll('/', '_')

/** The id of a version that is put now; `undefined`: the one that S3 calls `null`. */
export const nextVersionId = (s3: Pick<S3, 'env'>, { settings }: Bucket): string | undefined =>
  settings.versioning === 'Enabled' ? drawVersionId(s3) : undefined

type Stored = Omit<S3EventOf<'ObjectStored'>, 'type' | 'versionId'>
type Put = Readonly<{ VersionId?: string; Expiration?: string }>

/**
 * Names the stored bytes of an object in the log: from then on it is there, whole. `check` may refuse, on the newest state. Files
 * that nothing names afterwards are removed, those of a refused object among them.
 */
export const putVersion = async (
  s3: S3,
  stored: Stored,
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
    return decided([event], { ...shownVersionId(bucket, version), ...shownExpiration(bucket, stored.key, version) })
  })
  if (E.isRight(done)) s3.files.drop(replaced)
  // The parts of an upload that is not completed stay for the next attempt.
  else if (stored.uploadId === undefined) s3.dropFailed(done, stored, filesOf(stored))
  return done
}
