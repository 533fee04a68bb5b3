import * as E from 'fp-ts/lib/Either.js'
import { awsError, type Call, type Outcome, refuse } from '@hsmlab/aws-front'
import { fromBase64, toBase64 } from '@hsmlab/base'
import { type ChecksumKind, closeBody } from '@hsmlab/ports'
import { ReadingFailed, type StoredBytes } from '../bytes/object-files.ts'
import { type ChecksumRequest, givenChecksum, isWellFormed, kindOf, trailingChecksum } from '../checksums/requested.ts'
import { startChecksums } from '../checksums/running.ts'
import type { ObjectKeys } from '../encryption/data-keys.ts'
import { filesFailed } from '../refusals.ts'
import type { S3 } from '../s3.ts'
import type { Checksum } from '../state/events.ts'
import { filesOf } from '../state/state.ts'

/** "The largest object that can be uploaded in a single PUT": 5 GB. */
const PUT_BYTES_MAX = 5 * 1024 ** 3
const MD5_BYTES = 16

/** A body that is on the disk, but not referenced by the log yet. */
export type StoredBody = StoredBytes & Readonly<{ etag: string; checksum: Checksum }>

/** Internal callers may pass the whole body as a buffer. */
export type Body = AsyncIterable<Uint8Array> | Uint8Array | undefined

async function* partsOf(body: Body): AsyncGenerator<Uint8Array> {
  if (body === undefined) return
  if (body instanceof Uint8Array) yield body
  else yield* body
}

type BodyRequest = ChecksumRequest &
  Readonly<{
    ContentLength?: number | undefined
    /** The algorithm of the stored checksum. The default is the algorithm that the client used. */
    keptKind?: ChecksumKind | undefined
  }>

const storeAndVerify = async (
  { env, files }: Pick<S3, 'env' | 'files'>,
  body: Body,
  { dataKeys, seal }: ObjectKeys,
  request: BodyRequest,
  call: Pick<Call, 'trailers'>,
): Promise<Outcome<StoredBody>> => {
  const { ContentMD5: wantedMd5, ContentLength: length = 0 } = request
  if (length > PUT_BYTES_MAX) {
    return E.left({
      ...awsError('EntityTooLarge', 'Your proposed upload exceeds the maximum allowed size', 400),
      members: { ProposedSize: length, MaxSizeAllowed: PUT_BYTES_MAX },
    })
  }
  if (wantedMd5 !== undefined && !isWellFormed({ kind: 'MD5', value: wantedMd5 })) {
    return refuse('InvalidDigest', 'The Content-MD5 you specified was invalid.', 400, { 'Content-MD5': wantedMd5 })
  }
  const given = givenChecksum(request)
  if (E.isLeft(given)) return given
  const kind = kindOf(request, given.right)
  if (given.right !== undefined && !isWellFormed(given.right)) {
    return refuse('InvalidRequest', `Value for x-amz-checksum-${kind.toLowerCase()} header is invalid.`)
  }
  const keptKind = request.keptKind ?? kind
  const hasMd5 = seal === undefined || wantedMd5 !== undefined
  const kinds = [kind, keptKind, ...(hasMd5 ? (['MD5'] as const) : [])]
  const checksums = await startChecksums(env, kinds, length)
  let stored: Awaited<ReturnType<typeof files.store>>
  try {
    stored = await files.store(partsOf(body), dataKeys, checksums.update)
  } catch (error) {
    checksums.drop()
    if (error instanceof ReadingFailed) return filesFailed(error.failure)
    throw error
  }
  if (E.isLeft(stored)) {
    checksums.drop()
    return filesFailed(stored.left)
  }
  const summed = await checksums.digests().catch(() => undefined)
  if (summed === undefined) {
    files.drop(filesOf(stored.right))
    return filesFailed({ _tag: 'StoreUnavailable', reason: 'the checksums could not be computed' })
  }
  const digests = new Map([...summed].map(([of, digest]) => [of, toBase64(digest)]))
  const wanted = given.right?.value ?? trailingChecksum(call, kind)
  if (wanted !== undefined && wanted !== digests.get(kind)) {
    files.drop(filesOf(stored.right))
    return refuse('BadDigest', `The ${kind} you specified did not match the calculated checksum.`)
  }
  if (wantedMd5 !== undefined && wantedMd5 !== digests.get('MD5')) {
    files.drop(filesOf(stored.right))
    const members = { ExpectedDigest: wantedMd5, CalculatedDigest: digests.get('MD5') }
    return refuse('BadDigest', 'The Content-MD5 you specified did not match what we received.', 400, members)
  }
  const md5 = seal === undefined ? digests.get('MD5') : undefined
  return E.right({
    ...stored.right,
    etag: (md5 === undefined ? env.random.bytes(MD5_BYTES) : fromBase64(md5)).toHex(),
    checksum: { kind: keptKind, value: digests.get(keptKind) ?? '' },
  })
}

/**
 * Stores a request's body, and verifies the checksums that the client sent. The ETag is the MD5 for SSE-S3 objects, and random for other
 * objects ("ETag", Amazon S3 API Reference). The body is closed also if it is refused unread, because the source of a copy holds its files.
 */
export const storeBody: typeof storeAndVerify = async (s3, body, ...rest) => {
  try {
    return await storeAndVerify(s3, body, ...rest)
  } finally {
    await closeBody(body)
  }
}
