import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse } from '@hsmlab/aws-front'
import { askAboutBucket } from '../buckets/ask-about-bucket.ts'
import { findBucket } from '../buckets/find-bucket.ts'
import { isCrc } from '../checksums/of-parts.ts'
import { checksumMembers } from '../checksums/requested.ts'
import { encryptionMembers } from '../encryption/data-keys.ts'
import { chooseEncryption } from '../encryption/requested.ts'
import { abortMembers } from '../lifecycle/date-members.ts'
import { locateVersion } from '../objects/change-version.ts'
import { checkWrite, quoted, unquoted } from '../objects/conditions.ts'
import { descriptionIn } from '../objects/description.ts'
import { asksToCompare, asksToWrite } from '../objects/object-asks.ts'
import { putVersion } from '../objects/put-version.ts'
import { noSuchUpload } from '../refusals.ts'
import { change, decided, type Input, type Output, type Rows, type S3 } from '../s3.ts'
import { filesOf, type Upload } from '../state/state.ts'
import type { ObjectVersion, Version } from '../state/versions.ts'
import { completeUpload } from './complete-upload.ts'
import { findUpload } from './find-upload.ts'
import { DEFAULT_KIND } from './part-rows.ts'
import { asksToContinue, checkKmsKey, withEncryptionHeaders, withoutEncryptionHeaders } from './upload-access.ts'

const ID_BYTES = 32

/** Whether the object's checksum is a checksum of its parts' checksums ("Checksum types", Amazon S3 User Guide). */
const isComposite = ({
  ChecksumAlgorithm: kind,
  ChecksumType: type,
}: Input<'CreateMultipartUpload'>): Outcome<boolean> => {
  if (kind === undefined) {
    return type === undefined
      ? E.right(false)
      : refuse(
          'InvalidRequest',
          'The x-amz-checksum-type header can only be used with the x-amz-checksum-algorithm header.',
        )
  }
  const possible = kind === DEFAULT_KIND ? ['FULL_OBJECT'] : isCrc(kind) ? ['COMPOSITE', 'FULL_OBJECT'] : ['COMPOSITE']
  const chosen = type ?? possible[0]
  return possible.includes(chosen ?? '')
    ? E.right(chosen === 'COMPOSITE')
    : refuse(
        'InvalidRequest',
        `The ${chosen} checksum type cannot be used with the ${kind.toLowerCase()} checksum algorithm.`,
      )
}

type Completion = Input<'CompleteMultipartUpload'>

/** A conditional upload fails if the object has changed since the upload started ("CompleteMultipartUpload", API Reference). */
const checkUndisturbed = (
  { at, wasTaken }: Upload,
  { IfMatch, IfNoneMatch }: Completion,
  newest: Version | undefined,
): Outcome<void> => {
  const isNewer = newest !== undefined && newest.at > at
  const isDisturbed = IfNoneMatch === undefined ? IfMatch !== undefined && isNewer : isNewer || wasTaken === true
  const message = 'The conditional request cannot succeed due to a conflicting operation against this resource.'
  const Condition = IfNoneMatch === undefined ? 'If-Match' : 'If-None-Match'
  return isDisturbed ? refuse('ConditionalRequestConflict', message, 409, { Condition }) : E.right(undefined)
}

const completionOutput = (
  { Bucket, Key }: Completion,
  { etag, checksum, seal }: Pick<ObjectVersion, 'etag' | 'checksum' | 'seal'>,
  idMember: Readonly<{ VersionId?: string }>,
): Output<'CompleteMultipartUpload'> => ({
  Location: `/${Bucket}/${encodeURIComponent(Key)}`,
  Bucket,
  Key,
  ETag: quoted(etag),
  ...checksumMembers(checksum),
  ...encryptionMembers(seal),
  ...idMember,
})

/** Handles the retry of a client that missed the response. Returns `undefined` if the newest version does not consist of these parts. */
const completedBefore = (s3: S3, requested: Completion): Outcome<Output<'CompleteMultipartUpload'>> | undefined => {
  const located = locateVersion(s3.log.state(), { Bucket: requested.Bucket, Key: requested.Key })
  if (E.isLeft(located)) return undefined
  const { version, idMember } = located.right
  const named = requested.MultipartUpload?.Parts ?? []
  const isSame =
    version.parts?.length === named.length &&
    version.parts.every(({ number, etag }, i) => {
      const one = named[i]
      return one?.PartNumber === number && unquoted(one.ETag ?? '') === etag
    })
  return isSame ? E.right(completionOutput(requested, version, idMember)) : undefined
}

export const uploadRows = (
  s3: S3,
): Rows<'CreateMultipartUpload' | 'CompleteMultipartUpload' | 'AbortMultipartUpload'> => ({
  CreateMultipartUpload: {
    asks: (input, call) => asksToWrite(s3, input, call, { createsObject: false }),
    hides: ['SSECustomerKey', 'SSEKMSEncryptionContext'],
    about: ({ Bucket, Key }) => ({ bucket: Bucket, key: Key }),
    run: async (input, call) => {
      const { Bucket: name, Key: key, ChecksumAlgorithm: kind } = input
      const found = findBucket(s3.log.state(), input)
      if (E.isLeft(found)) return found
      const described = descriptionIn(found.right, input, s3.now())
      if (E.isLeft(described)) return described
      const composite = isComposite(input)
      if (E.isLeft(composite)) return composite
      const wanted = await chooseEncryption(s3.env, found.right, input)
      if (E.isLeft(wanted)) return wanted
      const sealed = await s3.keys.make(wanted.right, { bucket: name, key }, call)
      if (E.isLeft(sealed)) return sealed
      const { seal } = sealed.right
      const uploadId = s3.env.random.bytes(ID_BYTES).toHex()
      return change(s3, (state) => {
        const newest = findBucket(state, input)
        if (E.isLeft(newest)) return newest
        const event = {
          type: 'UploadStarted',
          uploadId,
          bucket: name,
          key,
          ...withEncryptionHeaders(described.right, input),
          ...(seal && { seal }),
          ...(kind && { checksumKind: kind }),
          ...(composite.right && { isComposite: composite.right }),
        } as const
        return decided([event], {
          Bucket: name,
          Key: key,
          UploadId: uploadId,
          ...abortMembers(newest.right, { key, at: s3.now() }),
          ...encryptionMembers(seal),
          ...(kind && { ChecksumAlgorithm: kind, ChecksumType: composite.right ? 'COMPOSITE' : 'FULL_OBJECT' }),
        })
      })
    },
  },
  CompleteMultipartUpload: {
    asks: (input) => [...asksToContinue(s3, input, true), ...asksToCompare(s3, input)],
    hides: ['SSECustomerKey'],
    about: ({ Bucket, Key }) => ({ bucket: Bucket, key: Key }),
    run: async (input, call) => {
      const found = findUpload(s3.log.state(), input)
      if (E.isLeft(found)) return completedBefore(s3, input) ?? found
      const usable = await checkKmsKey(s3, found.right, call)
      if (E.isLeft(usable)) return usable
      const completed = await completeUpload(s3, found.right, input)
      if (E.isLeft(completed)) return completed
      const { parts } = completed.right
      const {
        parts: _parts,
        at: _at,
        wasTaken: _taken,
        checksumKind: _kind,
        isComposite: _type,
        headers,
        ...described
      } = found.right
      const version = { ...described, ...withoutEncryptionHeaders(headers), ...completed.right }
      let leftOver: ReadonlyArray<string> = []
      const put = await putVersion(s3, version, (_bucket, newest, { uploads }) => {
        const uploaded = uploads.get(input.UploadId)?.parts
        // A part may have been replaced meanwhile.
        if (!parts.every(({ number, file }) => uploaded?.get(number)?.file === file)) return noSuchUpload
        const kept = new Set(filesOf({ parts }))
        leftOver = filesOf({ parts: uploaded?.values() ?? [] }).filter((file) => !kept.has(file))
        const wanted = checkWrite(input, newest)
        return E.isLeft(wanted) ? wanted : checkUndisturbed(found.right, input, newest)
      })
      if (E.isLeft(put)) return put
      s3.files.drop(leftOver)
      return E.right(completionOutput(input, version, put.right))
    },
  },
  AbortMultipartUpload: {
    asks: ({ Bucket, Key }) => askAboutBucket(s3, 'AbortMultipartUpload', Bucket, Key),
    about: ({ Bucket, Key }) => ({ bucket: Bucket, key: Key }),
    run: async (input) => {
      let dropped: ReadonlyArray<string> = []
      const done = await change(s3, (state) => {
        const found = findUpload(state, input)
        if (E.isLeft(found)) return found
        dropped = filesOf({ parts: found.right.parts.values() })
        return decided([{ type: 'UploadAborted', uploadId: input.UploadId }], {})
      })
      if (E.isRight(done)) s3.files.drop(dropped)
      return done
    },
  },
})
