import * as E from 'fp-ts/lib/Either.js'
import { awsError, type Outcome, type Refusal, refuse } from '@hsmlab/aws-front'
import { CHECKSUM_KINDS } from '@hsmlab/ports'
import { checksumOfParts, digestOfDigests } from '../checksums/of-parts.ts'
import { givenChecksum, memberOf, withoutPartCount } from '../checksums/requested.ts'
import type { CompletedPart } from '../model.ts'
import { unquoted } from '../objects/conditions.ts'
import { malformedXml } from '../refusals.ts'
import type { Input, S3 } from '../s3.ts'
import type { Checksum, Part } from '../state/events.ts'
import { checksumTypeOf, type Upload } from '../state/state.ts'
import { DEFAULT_KIND } from './part-rows.ts'

/** The minimum size of every part except the last ("Amazon S3 multipart upload limits"). */
const PART_BYTES_MIN = 5 * 1024 ** 2

type Completion = Input<'CompleteMultipartUpload'>

const invalidPart = ({ PartNumber, ETag = '' }: CompletedPart): Refusal =>
  refuse(
    'InvalidPart',
    "One or more of the specified parts could not be found. The part may not have been uploaded, or the specified entity tag may not match the part's entity tag.",
    400,
    { PartNumber, ETag: unquoted(ETag) },
  )

const tooSmall = ({ number, size, etag }: Part): Refusal =>
  E.left({
    ...awsError('EntityTooSmall', 'Your proposed upload is smaller than the minimum allowed size', 400),
    members: { ProposedSize: size, MinSizeAllowed: PART_BYTES_MIN, PartNumber: number, ETag: etag },
  })

/** Fails if the request's entry does not match the uploaded part, or lacks the checksum that the upload requires. */
const checkPart = (
  { checksumKind, isComposite }: Upload,
  { number, etag, checksum }: Part,
  requested: CompletedPart,
): Outcome<void> => {
  if (unquoted(requested.ETag ?? '') !== etag) return invalidPart(requested)
  const own = checksum && requested[memberOf(checksum.kind)]
  if (own !== undefined) return own === checksum?.value ? E.right(undefined) : invalidPart(requested)
  const other = CHECKSUM_KINDS.find((kind) => requested[memberOf(kind)] !== undefined)
  if (checksumKind === undefined) return other === undefined ? E.right(undefined) : invalidPart(requested)
  if (isComposite !== true) return E.right(undefined)
  return other === undefined
    ? refuse(
        'InvalidRequest',
        `The upload was created using a ${checksumKind.toLowerCase()} checksum. The complete request must include the checksum for each part. It was missing for part ${number} in the request.`,
      )
    : refuse('BadDigest', `The ${other.toLowerCase()} you specified for part ${number} did not match what we received.`)
}

/**
 * Fails if the request's checksum differs from that of the full object. An upload without a checksum algorithm ignores the request's
 * checksum.
 */
const checkWhole = (
  { checksumKind: kind, isComposite }: Upload,
  requested: Completion,
  checksum: Checksum,
): Outcome<void> => {
  const given = givenChecksum(requested)
  if (E.isLeft(given)) return given
  if (given.right === undefined || (kind === undefined && given.right.kind !== checksum.kind)) return E.right(undefined)
  // Without a checksum type, S3 treats a CRC32 or CRC32C as composite. Clients may omit the number of parts.
  const isTypeMissing = isComposite !== true && checksum.kind !== DEFAULT_KIND && requested.ChecksumType === undefined
  const isSame =
    given.right.kind === checksum.kind && withoutPartCount(given.right).value === withoutPartCount(checksum).value
  if (isSame && !isTypeMissing) return E.right(undefined)
  const hint = isSame ? ' Set ChecksumType to FULL_OBJECT.' : ''
  return refuse(
    'BadDigest',
    `The ${checksum.kind.toLowerCase()} you specified did not match the calculated checksum.${hint}`,
  )
}

/** The uploaded parts that the request lists. */
const chosenParts = (upload: Upload, requested: ReadonlyArray<CompletedPart>): Outcome<ReadonlyArray<Part>> => {
  const chosen: Part[] = []
  for (const one of requested) {
    const number = one.PartNumber ?? 0
    if (number <= (chosen.at(-1)?.number ?? 0)) {
      return refuse(
        'InvalidPartOrder',
        'The list of parts was not in ascending order. Parts must be ordered by part number.',
      )
    }
    const found = upload.parts.get(number)
    if (found === undefined) return invalidPart(one)
    const meant = checkPart(upload, found, one)
    if (E.isLeft(meant)) return meant
    const { at: _at, ...part } = found
    chosen.push(part)
  }
  const small = chosen.slice(0, -1).find(({ size }) => size < PART_BYTES_MIN)
  return small === undefined ? E.right(chosen) : tooSmall(small)
}

export type AssembledObject = Readonly<{ parts: ReadonlyArray<Part>; size: number; etag: string; checksum: Checksum }>

/** Assembles the object from the parts of an upload. */
export const completeUpload = async (
  { env }: Pick<S3, 'env'>,
  upload: Upload,
  requested: Completion,
): Promise<Outcome<AssembledObject>> => {
  if (requested.MultipartUpload === undefined) return refuse('InvalidRequest', 'You must specify at least one part')
  const named = requested.MultipartUpload.Parts ?? []
  if (named.length === 0) return malformedXml
  const type = checksumTypeOf(upload)
  if (requested.ChecksumType !== undefined && requested.ChecksumType !== type) {
    return refuse(
      'InvalidRequest',
      `The upload was created using the ${type ?? 'null'} checksum mode. The complete request must use the same checksum mode.`,
    )
  }
  const chosen = chosenParts(upload, named)
  if (E.isLeft(chosen)) return chosen
  const parts = chosen.right
  const size = parts.reduce((sum, part) => sum + part.size, 0)
  if (requested.MpuObjectSize !== undefined && requested.MpuObjectSize !== size) {
    return refuse(
      'InvalidRequest',
      `The provided 'x-amz-mp-object-size' header value ${requested.MpuObjectSize} does not match what was computed: ${size}`,
    )
  }
  const { checksumKind = DEFAULT_KIND, isComposite = false } = upload
  const checksum = await checksumOfParts(env.startChecksum, checksumKind, isComposite, parts)
  const meant = checkWhole(upload, requested, checksum)
  if (E.isLeft(meant)) return meant
  const digests = parts.map(({ etag }) => Uint8Array.fromHex(etag))
  const etag = `${(await digestOfDigests(env.startChecksum, 'MD5', digests)).toHex()}-${parts.length}`
  return E.right({ parts, size, etag, checksum })
}
