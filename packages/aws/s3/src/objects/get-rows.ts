import * as E from 'fp-ts/lib/Either.js'
import type { Call } from '@hsmlab/aws-front'
import { askAboutBucket } from '../buckets/ask-about-bucket.ts'
import { CHUNK_BYTES } from '../bytes/chunk-form.ts'
import { filesFailed } from '../refusals.ts'
import { type Input, type Rows, type S3, settled } from '../s3.ts'
import { refusalIn } from '../settings/condition-values.ts'
import { refuseArchived } from './archive.ts'
import { askAboutObject } from './object-asks.ts'
import { headersOf, type ObjectToRead, locateObject } from './read-object.ts'

/** Headers that are returned only if the caller has an additional permission ("GetObject" and "HeadObject", Amazon S3 API Reference). */
const GUARDED = [
  ['GetObjectTagging', ['TagCount']],
  ['GetObjectRetention', ['ObjectLockMode', 'ObjectLockRetainUntilDate']],
  ['GetObjectLegalHold', ['ObjectLockLegalHoldStatus']],
] as const

const headersFor = (s3: S3, input: Input<'GetObject'>, located: ObjectToRead, call: Call) => {
  const headers = headersOf(input, located)
  for (const [action, members] of GUARDED) {
    if (headers[members[0]] === undefined) continue
    const asks =
      action === 'GetObjectTagging'
        ? askAboutObject(s3, action, input)
        : askAboutBucket(s3, action, input.Bucket, input.Key)
    if (refusalIn(s3, asks, input, call) !== undefined) for (const member of members) delete headers[member]
  }
  return headers
}

const wholeOf = async (bytes: AsyncIterable<Uint8Array>, size: number): Promise<Uint8Array> => {
  const whole = new Uint8Array(size)
  let end = 0
  for await (const part of bytes) {
    whole.set(part, end)
    end += part.length
  }
  return whole
}

export const getRows = (s3: S3): Rows<'GetObject' | 'HeadObject'> => ({
  GetObject: {
    asks: (input) => askAboutObject(s3, 'GetObject', input),
    hides: ['SSECustomerKey', 'Body'],
    about: ({ Bucket, Key }) => ({ bucket: Bucket, key: Key }),
    run: async (input, call) => {
      const located = await settled(s3, await locateObject(s3, input, call))
      if (E.isLeft(located)) return located
      const { version, dataKeys, range = { from: 0, to: version.size } } = located.right
      const readable = refuseArchived(s3, version)
      if (E.isLeft(readable)) return readable
      const headers = headersFor(s3, input, located.right, call)
      const bytes = await s3.files.read(version.parts ?? [version], dataKeys, range.from, range.to)
      if (E.isLeft(bytes)) return filesFailed(bytes.left)
      const size = range.to - range.from
      if (size > CHUNK_BYTES) return E.right({ ...headers, Body: bytes.right })
      // The front sends a buffered body in the same write as the headers.
      const Body = (await wholeOf(bytes.right, size)) as unknown as AsyncIterable<Uint8Array>
      return E.right({ ...headers, Body })
    },
  },
  HeadObject: {
    asks: (input) => askAboutObject(s3, 'GetObject', input),
    hides: ['SSECustomerKey'],
    about: ({ Bucket, Key }) => ({ bucket: Bucket, key: Key }),
    run: async (input, call) => {
      // "If you enable checksum mode and the object is encrypted with a KMS key, you must have permission to use the kms:Decrypt action."
      const asksKms = input.ChecksumMode === 'ENABLED'
      const located = await settled(s3, await locateObject(s3, input, call, asksKms))
      return E.isLeft(located) ? located : E.right(headersFor(s3, input, located.right, call))
    },
  },
})
