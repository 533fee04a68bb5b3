import * as E from 'fp-ts/lib/Either.js'
import { takePage } from '@hsmlab/aws-kit'
import { canonicalIdOf } from '../buckets/owner-id.ts'
import { askAboutBucket } from '../buckets/ask-about-bucket.ts'
import { findBucket } from '../buckets/find-bucket.ts'
import { abortMembers } from '../lifecycle/date-members.ts'
import { encoderFor, ownerOf, pageSize } from '../listing/list-members.ts'
import { type Walk, walk } from '../listing/walk.ts'
import { partEntry } from '../objects/attribute-rows.ts'
import { quoted } from '../objects/conditions.ts'
import { invalidArgument } from '../refusals.ts'
import { type Rows, type S3, settled } from '../s3.ts'
import { type Bucket, checksumTypeOf, type S3State, type Upload } from '../state/state.ts'
import { findUpload } from './find-upload.ts'
import { checkKmsKey } from './upload-access.ts'
import { wholeSeconds } from '../whole-seconds.ts'

const checksumTypeMembers = (upload: Upload) => ({
  ChecksumAlgorithm: upload.checksumKind,
  ChecksumType: checksumTypeOf(upload),
})

const storageClassOf = ({ headers }: Upload): string => headers?.['StorageClass'] ?? 'STANDARD'

type Entry = Readonly<{ upload: Upload }> | Readonly<{ commonPrefix: string }>

/** The uploads after the markers, by key, and oldest first within a key. */
function* entriesOf({ uploads }: S3State, { uploadIds }: Bucket, requested: Walk, idMarker: string): Generator<Entry> {
  for (const found of walk(uploadIds, { ...requested, includesAfter: idMarker !== '' })) {
    if ('commonPrefix' in found) {
      yield found
      continue
    }
    let isSkipping = found.key === requested.after && found.value.has(idMarker)
    for (const id of found.value) {
      const upload = isSkipping ? undefined : uploads.get(id)
      if (upload !== undefined) yield { upload }
      if (id === idMarker) isSkipping = false
    }
  }
}

export const uploadListRows = (s3: S3): Rows<'ListParts' | 'ListMultipartUploads'> => ({
  ListParts: {
    asks: ({ Bucket, Key }) => askAboutBucket(s3, 'ListMultipartUploadParts', Bucket, Key),
    hides: ['SSECustomerKey'],
    run: async (input, call) => {
      const found = findUpload(s3.log.state(), input)
      if (E.isLeft(found)) return settled(s3, found)
      const usable = await checkKmsKey(s3, found.right, call)
      if (E.isLeft(usable)) return usable
      const size = pageSize(input.MaxParts, 'max-parts')
      if (E.isLeft(size)) return size
      const { bucket, key, uploadId, parts, checksumKind } = found.right
      const marker = input.PartNumberMarker ?? 0
      const { items: listed } = takePage(parts.values(marker + 1), size.right)
      const lastListed = listed.at(-1)?.number
      const home = s3.log.state().buckets.get(bucket)
      const owner = { ID: canonicalIdOf(home?.owner ?? '') }
      return settled(
        s3,
        E.right({
          Bucket: bucket,
          Key: key,
          UploadId: uploadId,
          PartNumberMarker: marker,
          NextPartNumberMarker: lastListed ?? 0,
          MaxParts: size.right,
          IsTruncated: parts.nextHigherKey(lastListed ?? marker) !== undefined,
          StorageClass: storageClassOf(found.right),
          Initiator: owner,
          Owner: owner,
          ...checksumTypeMembers(found.right),
          ...abortMembers(home, found.right),
          Parts: listed.map(({ checksum, ...part }) => ({
            ...partEntry({ ...part, ...(checksumKind && checksum && { checksum }) }),
            LastModified: wholeSeconds(part.at),
            ETag: quoted(part.etag),
          })),
        }),
      )
    },
  },
  ListMultipartUploads: {
    asks: ({ Bucket }) => askAboutBucket(s3, 'ListBucketMultipartUploads', Bucket),
    run: (input) => {
      const found = findBucket(s3.log.state(), input)
      if (E.isLeft(found)) return settled(s3, found)
      const size = pageSize(input.MaxUploads, 'max-uploads')
      if (E.isLeft(size)) return size
      const { Prefix: prefix = '', Delimiter: delimiter = '', KeyMarker: keyMarker = '', EncodingType: type } = input
      const idMarker = keyMarker === '' ? '' : (input.UploadIdMarker ?? '')
      const marked = s3.log.state().uploads.get(idMarker)
      if (marked !== undefined && marked.key !== keyMarker)
        return invalidArgument('Invalid uploadId marker', 'upload-id-marker', idMarker)
      const asked = { prefix, delimiter, after: keyMarker }
      const { items: listed, last } = takePage(entriesOf(s3.log.state(), found.right, asked, idMarker), size.right)
      const encoded = encoderFor(type)
      const owner = ownerOf(found.right)
      // The last page has next markers too.
      const next = listed.at(-1) ?? { commonPrefix: '' }
      return settled(
        s3,
        E.right({
          Bucket: input.Bucket,
          ...(prefix !== '' && { Prefix: encoded(prefix) }),
          KeyMarker: encoded(keyMarker),
          UploadIdMarker: idMarker,
          MaxUploads: size.right,
          IsTruncated: last !== undefined,
          ...(delimiter !== '' && { Delimiter: encoded(delimiter) }),
          ...(type && { EncodingType: type }),
          NextKeyMarker: encoded('commonPrefix' in next ? next.commonPrefix : next.upload.key),
          NextUploadIdMarker: 'commonPrefix' in next ? '' : next.upload.uploadId,
          Uploads: listed.flatMap((entry) =>
            'commonPrefix' in entry
              ? []
              : [
                  {
                    UploadId: entry.upload.uploadId,
                    Key: encoded(entry.upload.key),
                    Initiated: wholeSeconds(entry.upload.at),
                    StorageClass: storageClassOf(entry.upload),
                    Initiator: owner,
                    Owner: owner,
                    ...checksumTypeMembers(entry.upload),
                  },
                ],
          ),
          CommonPrefixes: listed.flatMap((entry) =>
            'commonPrefix' in entry ? [{ Prefix: encoded(entry.commonPrefix) }] : [],
          ),
        }),
      )
    },
  },
})
