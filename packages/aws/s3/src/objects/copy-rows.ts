import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { findBucket } from '../buckets/find-bucket.ts'
import { checksumMembers } from '../checksums/requested.ts'
import { encryptionMembers } from '../encryption/data-keys.ts'
import { chooseEncryption } from '../encryption/requested.ts'
import type { Input, Rows, S3 } from '../s3.ts'
import type { Description } from '../state/events.ts'
import type { Bucket } from '../state/state.ts'
import { versionIn } from '../state/versions.ts'
import { wholeSeconds } from '../whole-seconds.ts'
import { checkWrite, quoted } from './conditions.ts'
import { asksToCopy, type CopySource, openCopySource } from './copy-source.ts'
import { descriptionIn } from './description.ts'
import { versionsAt } from './find-version.ts'
import { asksToWrite } from './object-asks.ts'
import { putVersion } from './put-version.ts'
import { storeBody } from './store-body.ts'

type CopyRequest = Input<'CopyObject'>

/** A copy gets the source's headers, metadata and tags, unless the request replaces them. */
const descriptionOfCopy = (
  bucket: Bucket,
  { version }: CopySource,
  request: CopyRequest,
  now: number,
): Outcome<Description> => {
  const given = descriptionIn(bucket, request, now)
  if (E.isLeft(given)) return given
  const {
    headers: givenHeaders,
    expires: givenExpires,
    metadata: givenMetadata,
    tags: givenTags,
    ...lock
  } = given.right
  const replaces = request.MetadataDirective === 'REPLACE'
  // The storage class and the redirect are never copied.
  const { StorageClass: _class, WebsiteRedirectLocation: _redirect, ...copied } = version.headers ?? {}
  const own = Object.entries(givenHeaders ?? {}).filter(
    ([name]) => replaces || name === 'StorageClass' || name === 'WebsiteRedirectLocation',
  )
  const headers = { ...(replaces ? {} : copied), ...Object.fromEntries(own) }
  const expires = replaces ? givenExpires : version.expires
  const metadata = replaces ? givenMetadata : version.metadata
  const tags = request.TaggingDirective === 'REPLACE' ? givenTags : version.tags
  return E.right({
    ...(Object.keys(headers).length > 0 && { headers }),
    ...(expires !== undefined && { expires }),
    ...(metadata && { metadata }),
    ...(tags && { tags }),
    ...lock,
  })
}

/** An object may be copied to itself only to change something. Any encryption but S3's own default counts as a change. */
const changesNothing = (request: CopyRequest, { bucket, key, version }: CopySource): boolean =>
  bucket.name === request.Bucket &&
  key === request.Key &&
  bucket.settings.encryption === undefined &&
  version.seal === undefined &&
  !/[?]versionId=/.test(request.CopySource) &&
  request.MetadataDirective !== 'REPLACE' &&
  [
    request.StorageClass,
    request.WebsiteRedirectLocation,
    request.ServerSideEncryption,
    request.SSECustomerAlgorithm,
  ].every((each) => each === undefined)

export const copyRows = (s3: S3): Rows<'CopyObject'> => ({
  CopyObject: {
    asks: (input, call) => {
      const replacesTags = input.TaggingDirective === 'REPLACE'
      const source = asksToCopy(s3, input, !replacesTags)
      const copiesTags = source.some(({ action }) => action.endsWith('Tagging'))
      return [...source, ...asksToWrite(s3, replacesTags ? input : { ...input, Tagging: '' }, call, { copiesTags })]
    },
    hides: ['SSECustomerKey', 'CopySourceSSECustomerKey', 'SSEKMSEncryptionContext'],
    about: ({ Bucket, Key, CopySource }) => ({ bucket: Bucket, key: Key, source: CopySource }),
    run: async (input, call) => {
      const { Bucket: name, Key: key } = input
      const found = findBucket(s3.log.state(), input)
      if (E.isLeft(found)) return found
      const opened = await openCopySource(s3, input, call)
      if (E.isLeft(opened)) return opened
      const source = opened.right
      if (changesNothing(input, source)) {
        return refuse(
          'InvalidRequest',
          "This copy request is illegal because it is trying to copy an object to itself without changing the object's metadata, storage class, website redirect location or encryption attributes.",
        )
      }
      const described = descriptionOfCopy(found.right, source, input, s3.now())
      if (E.isLeft(described)) return described
      const wanted = await chooseEncryption(s3.env, found.right, input)
      if (E.isLeft(wanted)) return wanted
      const sealed = await s3.keys.make(wanted.right, { bucket: name, key }, call)
      if (E.isLeft(sealed)) return sealed
      const bytes = await source.read({ from: 0, to: source.version.size })
      if (E.isLeft(bytes)) return bytes
      const kind = input.ChecksumAlgorithm ?? source.version.checksum?.kind
      const stored = await storeBody(
        s3,
        bytes.right,
        sealed.right,
        { ChecksumAlgorithm: kind, ContentLength: source.version.size },
        {},
      )
      if (E.isLeft(stored)) return stored
      const { seal } = sealed.right
      const version = { bucket: name, key, ...described.right, ...(seal && { seal }), ...stored.right }
      const put = await putVersion(s3, version, (_bucket, newest) => checkWrite(input, newest))
      if (E.isLeft(put)) return put
      const { etag, checksum } = stored.right
      const at = versionIn(versionsAt(found.right, key), put.right.VersionId)?.at ?? s3.now()
      return E.right({
        CopyObjectResult: { ETag: quoted(etag), LastModified: wholeSeconds(at), ...checksumMembers(checksum) },
        ...source.sourceMembers,
        ...encryptionMembers(seal),
        ...put.right,
      })
    },
  },
})
