import * as E from 'fp-ts/lib/Either.js'
import { type Call, type Outcome, refuse } from '@hsmlab/aws-front'
import type { ChecksumKind } from '@hsmlab/ports'
import {
  type ChecksumRequest,
  type ChecksumMembers,
  givenChecksum,
  memberOf,
  trailingChecksum,
} from '../checksums/requested.ts'
import { type CustomerKeyRequest, isProven, readCustomerKey } from '../encryption/customer-key.ts'
import { type ObjectKeys, encryptionMembers } from '../encryption/data-keys.ts'
import { quoted } from '../objects/conditions.ts'
import { asksToCopy, openCopySource } from '../objects/copy-source.ts'
import { copiedRange } from '../objects/range.ts'
import { type Body, storeBody } from '../objects/store-body.ts'
import { invalidArgument } from '../refusals.ts'
import { change, decided, type Rows, type S3 } from '../s3.ts'
import type { Part } from '../state/events.ts'
import { filesOf, type Upload } from '../state/state.ts'
import { wholeSeconds } from '../whole-seconds.ts'
import { findUpload } from './find-upload.ts'
import { asksToContinue } from './upload-access.ts'

const PARTS_MAX = 10_000
/** Used if the client chose no algorithm for the upload. */
export const DEFAULT_KIND: ChecksumKind = 'CRC64NVME'

type PartRequest = Parameters<typeof findUpload>[1] &
  CustomerKeyRequest &
  Readonly<{ PartNumber: number; CopySource?: string }>

/** The data keys from the start of the upload. With SSE-C, each part must provide the same key again. */
const keysOf = async (s3: S3, upload: Upload, request: PartRequest, call: Call): Promise<Outcome<ObjectKeys>> => {
  const customer = await readCustomerKey(s3.env, request)
  if (E.isLeft(customer)) return customer
  const { seal, bucket, key } = upload
  if (seal?.type === 'customer' && customer.right === undefined) {
    return refuse(
      'InvalidRequest',
      'The multipart upload initiate requested encryption. Subsequent part requests must include the appropriate encryption parameters.',
    )
  }
  const isSame =
    customer.right === undefined || (seal?.type === 'customer' && isProven(s3.env, seal.proof, customer.right.key))
  if (!isSame) {
    return refuse('InvalidRequest', 'The provided encryption parameters did not match the ones used originally.')
  }
  const keys = await s3.keys.find(seal, { bucket, key }, customer.right, call)
  return E.isLeft(keys) ? keys : E.right({ dataKeys: keys.right, ...(seal && { seal }) })
}

/**
 * If the upload has a checksum algorithm, parts must not use another one. For a composite checksum, every uploaded part must provide its
 * checksum.
 */
const checkKind = ({ checksumKind, isComposite }: Upload, request: ChecksumRequest & PartRequest): Outcome<void> => {
  const given = givenChecksum(request)
  if (E.isLeft(given)) return given
  const kind = given.right?.kind ?? request.ChecksumAlgorithm
  const isOptional = isComposite !== true || request.CopySource !== undefined
  return checksumKind === undefined || kind === checksumKind || (kind === undefined && isOptional)
    ? E.right(undefined)
    : refuse(
        'InvalidRequest',
        `Checksum Type mismatch occurred, expected checksum Type: ${checksumKind.toLowerCase()}, actual checksum Type: ${kind?.toLowerCase() ?? 'null'}`,
      )
}

type StoredPart = Readonly<{ part: Part; upload: Upload }>

/** Stores one part. `open` provides its body, and is called after the upload has been found. */
const storePart = async (
  s3: S3,
  request: PartRequest & ChecksumRequest & Readonly<{ ContentLength?: number | undefined }>,
  call: Call,
  open: () => Promise<Outcome<Body>>,
): Promise<Outcome<StoredPart>> => {
  const { PartNumber: number, UploadId: uploadId } = request
  if (number < 1 || number > PARTS_MAX) {
    const message = `Part number must be an integer between 1 and ${PARTS_MAX}, inclusive`
    return invalidArgument(message, 'partNumber', String(number))
  }
  const found = findUpload(s3.log.state(), request)
  if (E.isLeft(found)) return found
  const upload = found.right
  const kind = checkKind(upload, request)
  if (E.isLeft(kind)) return kind
  const sealed = await keysOf(s3, upload, request, call)
  if (E.isLeft(sealed)) return sealed
  const body = await open()
  if (E.isLeft(body)) return body
  const keptKind = upload.checksumKind ?? DEFAULT_KIND
  const stored = await storeBody(s3, body.right, sealed.right, { ...request, keptKind }, call)
  if (E.isLeft(stored)) return stored
  const part: Part = { number, ...stored.right }
  let replaced: ReadonlyArray<string> = []
  const done = await change(s3, (state) => {
    const newest = findUpload(state, request)
    if (E.isLeft(newest)) return newest
    replaced = filesOf(newest.right.parts.get(number) ?? {})
    return decided([{ type: 'PartStored', uploadId, ...part }], { part, upload })
  })
  if (E.isRight(done)) s3.files.drop(replaced)
  else s3.dropFailed(done, upload, filesOf(part))
  return done
}

/**
 * The part's checksum in the upload's algorithm. If the upload has no algorithm, the response repeats the client's checksum, which is
 * verified but not stored.
 */
const partChecksumMembers = ({ part, upload }: StoredPart, request: ChecksumRequest, call: Call): ChecksumMembers => {
  if (upload.checksumKind !== undefined) return { [memberOf(upload.checksumKind)]: part.checksum?.value }
  const given = givenChecksum(request)
  if (E.isRight(given) && given.right !== undefined) return { [memberOf(given.right.kind)]: given.right.value }
  const { ChecksumAlgorithm: kind } = request
  return kind === undefined ? {} : { [memberOf(kind)]: trailingChecksum(call, kind) }
}

export const partRows = (s3: S3): Rows<'UploadPart' | 'UploadPartCopy'> => ({
  UploadPart: {
    asks: (input) => asksToContinue(s3, input),
    hides: ['SSECustomerKey', 'Body'],
    about: ({ Bucket, Key, PartNumber }) => ({ bucket: Bucket, key: Key, part: PartNumber }),
    run: async (input, call) => {
      const stored = await storePart(s3, input, call, async () => E.right(input.Body))
      if (E.isLeft(stored)) return stored
      const { part, upload } = stored.right
      return E.right({
        ETag: quoted(part.etag),
        ...partChecksumMembers(stored.right, input, call),
        ...encryptionMembers(upload.seal),
      })
    },
  },
  UploadPartCopy: {
    asks: (input) => [...asksToCopy(s3, input), ...asksToContinue(s3, input)],
    hides: ['SSECustomerKey', 'CopySourceSSECustomerKey'],
    about: ({ Bucket, Key, PartNumber }) => ({ bucket: Bucket, key: Key, part: PartNumber }),
    run: async (input, call) => {
      const opened = await openCopySource(s3, input, call)
      if (E.isLeft(opened)) return opened
      const { version, read, sourceMembers } = opened.right
      const range = copiedRange(input.CopySourceRange, version.size)
      if (E.isLeft(range)) return range
      const stored = await storePart(s3, input, call, () => read(range.right))
      if (E.isLeft(stored)) return stored
      const { part, upload } = stored.right
      return E.right({
        CopyPartResult: {
          ETag: quoted(part.etag),
          LastModified: wholeSeconds(upload.parts.get(part.number)?.at ?? s3.now()),
          ...partChecksumMembers(stored.right, {}, call),
        },
        ...sourceMembers,
        ...encryptionMembers(upload.seal),
      })
    },
  },
})
