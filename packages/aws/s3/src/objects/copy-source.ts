import * as E from 'fp-ts/lib/Either.js'
import { type Ask, type Call, type Outcome, refuse } from '@hsmlab/aws-front'
import { readCustomerKey } from '../encryption/customer-key.ts'
import { because, filesFailed, invalidArgument } from '../refusals.ts'
import type { Input, S3 } from '../s3.ts'
import type { Bucket } from '../state/state.ts'
import type { ObjectVersion } from '../state/versions.ts'
import { refuseArchived } from './archive.ts'
import { locateVersion } from './change-version.ts'
import { checkCopy } from './conditions.ts'
import { IS_MARKER } from './find-version.ts'
import { askAboutObject, type ObjectReference, tagsAt } from './object-asks.ts'
import type { ByteRange } from './range.ts'

/** "You can copy up to 5 GB in a single operation." */
const COPY_BYTES_MAX = 5 * 1024 ** 3
/** The slashes may be encoded too. */
const SOURCE = /^(?:\/|%2[fF])?([^/?%]+)(?:\/|%2[fF])([^?]+)(?:\?versionId=(.+))?$/s

type CopySourceRequest = Omit<Input<'UploadPartCopy'>, 'PartNumber' | 'UploadId' | 'RequestPayer' | 'CopySourceRange'>

export type CopySource = Readonly<{
  bucket: Bucket
  key: string
  version: ObjectVersion
  /** The response headers that identify the copied version. */
  sourceMembers: Readonly<{ CopySourceVersionId?: string }>
  read: (range: ByteRange) => Promise<Outcome<AsyncIterable<Uint8Array>>>
}>

/** Parses a URL-encoded `bucket/key` with an optional `?versionId=`. A `+` in the key is a space. */
export const placeOf = (text: string): Outcome<ObjectReference> => {
  const [, bucket, key, versionId] = SOURCE.exec(text) ?? []
  try {
    if (bucket !== undefined && key !== undefined) {
      const place = { Bucket: decodeURIComponent(bucket), Key: decodeURIComponent(key.replaceAll('+', ' ')) }
      return E.right(versionId === undefined ? place : { ...place, VersionId: decodeURIComponent(versionId) })
    }
  } catch {
    // The text has an invalid percent escape.
  }
  return because(
    invalidArgument('Invalid copy source object key', 'x-amz-copy-source', 'x-amz-copy-source'),
    'The copy source must be BUCKET/KEY, URL-encoded.',
  )
}

/** The permissions needed on the source of a copy. `withTags`: the source's tags are copied too, if it has any. */
export const asksToCopy = (s3: S3, { CopySource }: CopySourceRequest, withTags = false): ReadonlyArray<Ask> => {
  const place = placeOf(CopySource)
  // The operation itself rejects a malformed source.
  if (E.isLeft(place)) return []
  const actions = withTags && tagsAt(s3, place.right).length > 0 ? ['GetObject', 'GetObjectTagging'] : ['GetObject']
  return actions.flatMap((action) => askAboutObject(s3, action, place.right))
}

/** Finds the object that a request copies, if its conditions hold. */
export const openCopySource = async (s3: S3, request: CopySourceRequest, call: Call): Promise<Outcome<CopySource>> => {
  const place = placeOf(request.CopySource)
  if (E.isLeft(place)) return place
  const located = locateVersion(s3.log.state(), {
    ...place.right,
    ExpectedBucketOwner: request.ExpectedSourceBucketOwner,
  })
  if (E.isLeft(located) && located.left.code === IS_MARKER.code) {
    return refuse(
      'InvalidRequest',
      'The source of a copy request may not specifically refer to a delete marker by version id.',
    )
  }
  if (E.isLeft(located)) return located
  const { bucket, version } = located.right
  const readable = refuseArchived(s3, version)
  if (E.isLeft(readable)) return readable
  const conditions = {
    IfMatch: request.CopySourceIfMatch,
    IfNoneMatch: request.CopySourceIfNoneMatch,
    IfModifiedSince: request.CopySourceIfModifiedSince,
    IfUnmodifiedSince: request.CopySourceIfUnmodifiedSince,
  }
  const wanted = checkCopy(conditions, version, s3.now())
  if (E.isLeft(wanted)) return wanted
  const customer = await readCustomerKey(s3.env, {
    SSECustomerAlgorithm: request.CopySourceSSECustomerAlgorithm,
    SSECustomerKey: request.CopySourceSSECustomerKey,
    SSECustomerKeyMD5: request.CopySourceSSECustomerKeyMD5,
  })
  if (E.isLeft(customer)) return customer
  const { Key: key } = place.right
  const keys = await s3.keys.find(version.seal, { bucket: bucket.name, key }, customer.right, call)
  if (E.isLeft(keys)) return keys
  return E.right({
    bucket,
    key,
    version,
    sourceMembers: version.versionId === undefined ? {} : { CopySourceVersionId: version.versionId },
    read: async ({ from, to }) => {
      if (to - from > COPY_BYTES_MAX) {
        return refuse(
          'InvalidRequest',
          `The specified copy source is larger than the maximum allowable size for a copy source: ${COPY_BYTES_MAX}`,
        )
      }
      const bytes = await s3.files.read(version.parts ?? [version], keys.right, from, to)
      return E.isLeft(bytes) ? filesFailed(bytes.left) : bytes
    },
  })
}
