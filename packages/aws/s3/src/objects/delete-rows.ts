import * as E from 'fp-ts/lib/Either.js'
import { type Ask, type Outcome, refuse } from '@hsmlab/aws-front'
import { utf8Bytes } from '@hsmlab/base'
import { namesAction } from '@hsmlab/policy'
import { alsoUnder, askAboutBucket } from '../buckets/ask-about-bucket.ts'
import { findBucket } from '../buckets/find-bucket.ts'
import { KEY_BYTES_MAX } from '../edge/s3-edge.ts'
import { headerNotImplemented, malformedXml, noSuchVersion } from '../refusals.ts'
import { change, decided, type Input, type Output, type Rows, type S3 } from '../s3.ts'
import { refusalIn } from '../settings/condition-values.ts'
import type { S3Event } from '../state/events.ts'
import { type Bucket, filesOf } from '../state/state.ts'
import { newestOf, type Version, versionIn, type Versions, versionsOf } from '../state/versions.ts'
import { checkMatch } from './conditions.ts'
import { versionsAt, checkVersionId } from './find-version.ts'
import { checkBypass, mayRemove } from './lock-rules.ts'
import { asksToCompare } from './object-asks.ts'
import { nextVersionId } from './put-version.ts'

const KEYS_MAX = 1000

type DeleteRequest = Omit<Input<'DeleteObject'>, 'RequestPayer' | 'MFA'>
type DeleteResponse = Omit<Output<'DeleteObject'>, 'RequestCharged'>
type DeleteDecision = Outcome<
  Readonly<{ events: ReadonlyArray<S3Event>; reply: DeleteResponse; removed: ReadonlyArray<Version> }>
>

const actionOf = ({ VersionId }: Readonly<{ VersionId?: string | undefined }>): string =>
  VersionId === undefined ? 'DeleteObject' : 'DeleteObjectVersion'

const idOf = (versionId: string | undefined) => (versionId === undefined || versionId === 'null' ? {} : { versionId })

/** Deletes one version permanently. */
const removeVersion = (
  found: Bucket,
  request: DeleteRequest,
  versions: Versions | undefined,
  now: number,
): DeleteDecision => {
  const { Bucket: bucket, Key: key, VersionId = 'null', BypassGovernanceRetention: mayBypass = false } = request
  const checked = checkVersionId(found, VersionId)
  if (E.isLeft(checked)) return checked
  const version = versionIn(versions, VersionId)
  if (version === undefined) return E.right({ events: [], reply: { VersionId }, removed: [] })
  const allowed = mayRemove(version, now, mayBypass)
  if (E.isLeft(allowed)) return allowed
  const event: S3Event = { type: 'VersionDeleted', bucket, key, ...idOf(VersionId) }
  const reply = { VersionId, ...(version.isMarker === true && { DeleteMarker: true }) }
  return E.right({ events: [event], reply, removed: [version] })
}

/** Deletes the object in an unversioned bucket, and adds a delete marker in a versioned bucket. */
const hideObject = (
  s3: S3,
  { settings, ...bucket }: Bucket,
  request: DeleteRequest,
  versions: Versions | undefined,
): DeleteDecision => {
  const place = { bucket: request.Bucket, key: request.Key }
  const nulls = versionsOf(versionIn(versions))
  if (settings.versioning === undefined) {
    return E.right({ events: nulls.map(() => ({ type: 'VersionDeleted', ...place })), reply: {}, removed: nulls })
  }
  const versionId = nextVersionId(s3, { ...bucket, settings })
  return E.right({
    events: [{ type: 'DeleteMarkerPut', ...place, ...idOf(versionId) }],
    reply: { DeleteMarker: true, VersionId: versionId ?? 'null' },
    removed: versionId === undefined ? nulls : [],
  })
}

/** Only directory buckets have conditions on time and size. */
const checkConditions = (request: DeleteRequest, newest: Version | undefined): Outcome<void> => {
  if (request.IfMatchLastModifiedTime !== undefined) return headerNotImplemented('x-amz-if-match-last-modified-time')
  if (request.IfMatchSize !== undefined) return headerNotImplemented('x-amz-if-match-size')
  return checkMatch(request.IfMatch, newest)
}

/** Deletes an object with the semantics of DeleteObject. */
export const deleteObject = async (s3: S3, request: DeleteRequest): Promise<Outcome<DeleteResponse>> => {
  let removed: ReadonlyArray<Version> = []
  const done = await change(s3, (state) => {
    const found = findBucket(state, request)
    if (E.isLeft(found)) return found
    const bypass = checkBypass(found.right, request.BypassGovernanceRetention)
    if (E.isLeft(bypass)) return bypass
    const versions = versionsAt(found.right, request.Key)
    const wanted = checkConditions(request, newestOf(versions))
    if (E.isLeft(wanted)) return wanted
    const decision =
      request.VersionId === undefined
        ? hideObject(s3, found.right, request, versions)
        : removeVersion(found.right, request, versions, s3.now())
    if (E.isLeft(decision)) return decision
    removed = decision.right.removed
    return decided(decision.right.events, decision.right.reply)
  })
  if (E.isRight(done)) s3.files.drop(removed.flatMap((one) => (one.isMarker === true ? [] : filesOf(one))))
  return done
}

/** In an unversioned bucket, a bucket policy's Deny for either delete action applies ("DeleteObject", Amazon S3 API Reference). */
const underEitherDeny = ({ log }: S3, { Bucket }: DeleteRequest, ask: Ask): Ask =>
  log.state().buckets.get(Bucket)?.settings.versioning === undefined
    ? alsoUnder(
        ask,
        ({ effect, actions }) =>
          effect === 'Deny' &&
          ['s3:DeleteObject', 's3:DeleteObjectVersion'].some((action) => namesAction(actions, action)),
      )
    : ask

const asksToDelete = (s3: S3, request: DeleteRequest) => [
  ...askAboutBucket(s3, actionOf(request), request.Bucket, request.Key).map((ask) => underEitherDeny(s3, request, ask)),
  ...(request.BypassGovernanceRetention === true
    ? askAboutBucket(s3, 'BypassGovernanceRetention', request.Bucket, request.Key)
    : []),
  ...asksToCompare(s3, request),
]

export const deleteRows = (s3: S3): Rows<'DeleteObject' | 'DeleteObjects'> => ({
  DeleteObject: {
    asks: (input) => asksToDelete(s3, input),
    about: ({ Bucket, Key }) => ({ bucket: Bucket, key: Key }),
    run: (input) => deleteObject(s3, input),
  },
  DeleteObjects: {
    /** Permissions are checked, and errors reported, separately for each object. */
    asks: () => [],
    about: ({ Bucket, Delete }) => ({ bucket: Bucket, keys: Delete.Objects.length }),
    run: async (input, call) => {
      const { Bucket, Delete: asked, BypassGovernanceRetention, ExpectedBucketOwner } = input
      const found = findBucket(s3.log.state(), input)
      if (E.isLeft(found)) return found
      const bypass = checkBypass(found.right, BypassGovernanceRetention)
      if (E.isLeft(bypass)) return bypass
      if (asked.Objects.length === 0 || asked.Objects.length > KEYS_MAX) {
        return malformedXml
      }
      if (asked.Objects.some(({ Key }) => utf8Bytes(Key).length > KEY_BYTES_MAX)) {
        return refuse('KeyTooLongError', 'Your key is too long')
      }
      const each = asked.Objects.map(async ({ Key, VersionId, ETag, LastModifiedTime, Size }) => {
        const one = { Bucket, Key, VersionId, IfMatch: ETag, BypassGovernanceRetention, ExpectedBucketOwner }
        const named = { Key, ...(VersionId !== undefined && { VersionId }) }
        const refusal = refusalIn(s3, asksToDelete(s3, one), one, call)
        const conditions = { IfMatchLastModifiedTime: LastModifiedTime, IfMatchSize: Size }
        const isPossible = VersionId === undefined || E.isRight(checkVersionId(found.right, VersionId))
        const remove = async () =>
          isPossible ? deleteObject(s3, { ...one, ...conditions }) : noSuchVersion(Key, VersionId)
        const done = refusal === undefined ? await remove() : undefined
        if (done === undefined) return { error: { ...named, Code: 'AccessDenied', Message: refusal?.message ?? '' } }
        if (E.isLeft(done)) return { error: { ...named, Code: done.left.code, Message: done.left.message } }
        const { DeleteMarker, VersionId: markerId } = done.right
        const marker = DeleteMarker === true ? { DeleteMarker, DeleteMarkerVersionId: markerId } : {}
        return { deleted: { ...named, ...marker } }
      })
      const all = await Promise.all(each)
      return E.right({
        Deleted: asked.Quiet === true ? [] : all.flatMap(({ deleted }) => deleted ?? []),
        Errors: all.flatMap(({ error }) => error ?? []),
      })
    },
  },
})
