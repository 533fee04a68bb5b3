import * as E from 'fp-ts/lib/Either.js'
import { refuse } from '@hsmlab/aws-front'
import { CHECKSUM_KINDS } from '@hsmlab/ports'
import { findBucket } from '../buckets/find-bucket.ts'
import { checksumMembers, memberOf } from '../checksums/requested.ts'
import { encryptionMembers } from '../encryption/data-keys.ts'
import { chooseEncryption } from '../encryption/requested.ts'
import type { Input, Rows, S3 } from '../s3.ts'
import { newestOf } from '../state/versions.ts'
import { checkWrite, quoted } from './conditions.ts'
import { descriptionIn } from './description.ts'
import { versionsAt } from './find-version.ts'
import { asksToWrite } from './object-asks.ts'
import { putVersion } from './put-version.ts'
import { storeBody } from './store-body.ts'

const NO_CHECKSUM = refuse(
  'InvalidRequest',
  'Content-MD5 OR x-amz-checksum- HTTP header is required for Put Object requests with Object Lock parameters',
)

/** An object with a retention period needs a checksum ("PutObject", Amazon S3 API Reference). */
const hasChecksum = (input: Input<'PutObject'>): boolean =>
  (input.ContentMD5 ?? input.ChecksumAlgorithm) !== undefined ||
  CHECKSUM_KINDS.some((kind) => input[memberOf(kind)] !== undefined)

export const putRows = (s3: S3): Rows<'PutObject'> => ({
  PutObject: {
    asks: (input, call) => asksToWrite(s3, input, call),
    hides: ['SSECustomerKey', 'SSEKMSEncryptionContext', 'Body'],
    about: ({ Bucket, Key }) => ({ bucket: Bucket, key: Key }),
    run: async (input, call) => {
      const { Bucket: name, Key: key, Body } = input
      const found = findBucket(s3.log.state(), input)
      if (E.isLeft(found)) return found
      const bucket = found.right
      // Check the preconditions early, to fail before the body is received.
      const early = checkWrite(input, newestOf(versionsAt(bucket, key)))
      if (E.isLeft(early)) return early
      const described = descriptionIn(bucket, input, s3.now())
      if (E.isLeft(described)) return described
      if (described.right.retention !== undefined && !hasChecksum(input)) return NO_CHECKSUM
      const wanted = await chooseEncryption(s3.env, bucket, input)
      if (E.isLeft(wanted)) return wanted
      const sealed = await s3.keys.make(wanted.right, { bucket: name, key }, call)
      if (E.isLeft(sealed)) return sealed
      const stored = await storeBody(s3, Body, sealed.right, input, call)
      if (E.isLeft(stored)) return stored
      const { seal } = sealed.right
      const version = { bucket: name, key, ...described.right, ...(seal && { seal }), ...stored.right }
      const put = await putVersion(s3, version, (_bucket, newest) => checkWrite(input, newest))
      if (E.isLeft(put)) return put
      // Unlike CopyObject, PutObject does not return the version id `null`.
      const { VersionId, ...members } = put.right
      return E.right({
        ETag: quoted(stored.right.etag),
        ...checksumMembers(stored.right.checksum),
        ...encryptionMembers(seal),
        ...members,
        ...(VersionId !== 'null' && { VersionId }),
      })
    },
  },
})
