import * as E from 'fp-ts/lib/Either.js'
import { type Call, type Outcome, refuse } from '@hsmlab/aws-front'
import { findBucket } from '../buckets/find-bucket.ts'
import { isComposite, checksumMembers } from '../checksums/requested.ts'
import { readCustomerKey } from '../encryption/customer-key.ts'
import { encryptionMembers } from '../encryption/data-keys.ts'
import { expirationMembers } from '../lifecycle/date-members.ts'
import type { Input, S3 } from '../s3.ts'
import type { Bucket } from '../state/state.ts'
import type { ObjectVersion } from '../state/versions.ts'
import { checkRead, quoted } from './conditions.ts'
import { descriptionMembers } from './description.ts'
import { findVersion, versionIdMember } from './find-version.ts'
import { type ByteRange, rangeIn } from './range.ts'

type ReadRequest = Omit<Input<'GetObject'>, 'RequestPayer'>

export type ObjectToRead = Readonly<{
  bucket: Bucket
  version: ObjectVersion
  dataKeys: ReadonlyArray<Uint8Array>
  range: ByteRange | undefined
}>

/** The byte range of one part. An object that is not multipart has only part 1. */
const partRange = ({ parts, size }: ObjectVersion, number: number): Outcome<ByteRange | undefined> => {
  if (parts === undefined && number === 1) return E.right(size === 0 ? undefined : { from: 0, to: size })
  let from = 0
  for (const part of parts ?? []) {
    if (part.number === number) return E.right({ from, to: from + part.size })
    from += part.size
  }
  return refuse('InvalidPartNumber', 'The requested partnumber is not satisfiable', 416, {
    PartNumberRequested: number,
    ActualPartCount: parts?.length ?? 1,
  })
}

/**
 * Finds the object of a GET or HEAD request and its data keys, and checks the preconditions. If `asksKms` is false, keys that need a KMS
 * call are not fetched.
 */
export const locateObject = async (
  s3: S3,
  request: ReadRequest,
  call: Call,
  asksKms = true,
): Promise<Outcome<ObjectToRead>> => {
  const found = findBucket(s3.log.state(), request)
  if (E.isLeft(found)) return found
  const bucket = found.right
  const located = findVersion(bucket, request.Key, request.VersionId)
  if (E.isLeft(located)) return located
  const version = located.right
  const wanted = checkRead(request, version, s3.now())
  if (E.isLeft(wanted)) return wanted
  if (request.PartNumber !== undefined && request.Range !== undefined) {
    return refuse('InvalidRequest', 'Cannot specify both Range header and partNumber query parameter')
  }
  const range =
    request.PartNumber === undefined ? rangeIn(request.Range, version.size) : partRange(version, request.PartNumber)
  if (E.isLeft(range)) return range
  const customer = await readCustomerKey(s3.env, request)
  if (E.isLeft(customer)) return customer
  const isOfKms = version.seal !== undefined && version.seal.type !== 'customer'
  if (isOfKms && !asksKms) return E.right({ bucket, version, dataKeys: [], range: range.right })
  const keys = await s3.keys.find(version.seal, { bucket: bucket.name, key: request.Key }, customer.right, call)
  return E.isLeft(keys) ? keys : E.right({ bucket, version, dataKeys: keys.right, range: range.right })
}

/** The headers of an object. */
export const headersOf = (request: ReadRequest, { bucket, version, range }: Omit<ObjectToRead, 'dataKeys'>) => {
  const { size, etag, at, parts, checksum, seal } = version
  const isWhole = range === undefined || (range.from === 0 && range.to === size)
  const part = parts?.find(({ number }) => number === request.PartNumber)
  // A part's checksum is returned only if the object's checksum is composite.
  const members =
    part !== undefined && isComposite(checksum)
      ? { ...checksumMembers(part.checksum), ChecksumType: 'COMPOSITE' as const }
      : checksumMembers(isWhole ? checksum : undefined)
  return {
    AcceptRanges: 'bytes',
    LastModified: at,
    ContentLength: range === undefined ? size : range.to - range.from,
    ETag: quoted(etag),
    ...descriptionMembers(version),
    ...(range !== undefined && { ContentRange: `bytes ${range.from}-${range.to - 1}/${size}` }),
    ...(request.PartNumber !== undefined && parts !== undefined && { PartsCount: parts.length }),
    ...(request.ChecksumMode === 'ENABLED' && members),
    ...encryptionMembers(seal),
    ...versionIdMember(bucket, version),
    ...(request.VersionId === undefined && expirationMembers(bucket, request.Key, version)),
    ...(request.ResponseCacheControl !== undefined && { CacheControl: request.ResponseCacheControl }),
    ...(request.ResponseContentDisposition !== undefined && { ContentDisposition: request.ResponseContentDisposition }),
    ...(request.ResponseContentEncoding !== undefined && { ContentEncoding: request.ResponseContentEncoding }),
    ...(request.ResponseContentLanguage !== undefined && { ContentLanguage: request.ResponseContentLanguage }),
    ...(request.ResponseContentType !== undefined && { ContentType: request.ResponseContentType }),
    ...(request.ResponseExpires !== undefined && { Expires: request.ResponseExpires }),
  }
}
