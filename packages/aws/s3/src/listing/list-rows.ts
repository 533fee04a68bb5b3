import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { decodeToken, encodeToken, takePage } from '@hsmlab/aws-kit'
import { askAboutBucket } from '../buckets/ask-about-bucket.ts'
import { findBucket } from '../buckets/find-bucket.ts'
import { invalidArgument } from '../refusals.ts'
import { type Rows, type S3, settled } from '../s3.ts'
import { inByteOrder } from '../state/key-order.ts'
import type { Bucket } from '../state/state.ts'
import { newestOf, type ObjectVersion } from '../state/versions.ts'
import { encoderFor, ownerOf, pageSize, objectEntry } from './list-members.ts'
import { walk, type Walk } from './walk.ts'

type Page = Readonly<{
  objects: ReadonlyArray<Readonly<{ key: string; version: ObjectVersion }>>
  commonPrefixes: ReadonlyArray<string>
  /** The last entry of the page, if the list is truncated. */
  next: string | undefined
}>

const objectPage = ({ objects, visible }: Bucket, requested: Walk, size: number): Page => {
  const { items, last } = takePage(walk(visible, requested), size)
  return {
    objects: items.flatMap((found) => {
      if (!('key' in found)) return []
      const version = newestOf(objects.get(inByteOrder(found.key)))
      return version === undefined || version.isMarker === true ? [] : [{ key: found.key, version }]
    }),
    commonPrefixes: items.flatMap((found) => ('key' in found ? [] : [found.commonPrefix])),
    next: last && ('key' in last ? last.key : last.commonPrefix),
  }
}

/** A token names the last entry of its page. */
const entryOf = (token: string): Outcome<string> => {
  const text = decodeToken(token)
  return text === undefined
    ? invalidArgument('The continuation token provided is incorrect', 'continuation-token')
    : E.right(text)
}

const page = (s3: S3, requested: Parameters<typeof findBucket>[1], most: number | undefined, walked: Walk) => {
  const found = findBucket(s3.log.state(), requested)
  if (E.isLeft(found)) return found
  const size = pageSize(most, 'max-keys')
  if (E.isLeft(size)) return size
  return E.right({ bucket: found.right, size: size.right, ...objectPage(found.right, walked, size.right) })
}

export const listRows = (s3: S3): Rows<'ListObjects' | 'ListObjectsV2'> => ({
  ListObjects: {
    asks: ({ Bucket }) => askAboutBucket(s3, 'ListBucket', Bucket),
    run: (input) => {
      const { Bucket, Prefix = '', Delimiter = '', Marker = '', EncodingType } = input
      const listed = page(s3, input, input.MaxKeys, { prefix: Prefix, delimiter: Delimiter, after: Marker })
      if (E.isLeft(listed)) return settled(s3, listed)
      const { bucket, size, objects, commonPrefixes, next } = listed.right
      const encoded = encoderFor(EncodingType)
      return settled(
        s3,
        E.right({
          Name: Bucket,
          Prefix: encoded(Prefix),
          Marker: encoded(Marker),
          MaxKeys: size,
          IsTruncated: next !== undefined,
          ...(Delimiter !== '' && { Delimiter: encoded(Delimiter) }),
          // Without a delimiter the last key is the marker ("ListObjects", Amazon S3 API Reference).
          ...(next !== undefined && Delimiter !== '' && { NextMarker: encoded(next) }),
          ...(EncodingType && { EncodingType }),
          Contents: objects.map(({ key, version }) => ({
            Key: encoded(key),
            ...objectEntry(version),
            Owner: ownerOf(bucket),
          })),
          CommonPrefixes: commonPrefixes.map((prefix) => ({ Prefix: encoded(prefix) })),
        }),
      )
    },
  },
  ListObjectsV2: {
    asks: ({ Bucket }) => askAboutBucket(s3, 'ListBucket', Bucket),
    run: (input) => {
      const { Bucket, Prefix = '', Delimiter = '', StartAfter, ContinuationToken, EncodingType, FetchOwner } = input
      const after = ContinuationToken === undefined ? E.right(StartAfter ?? '') : entryOf(ContinuationToken)
      if (E.isLeft(after)) return after
      const listed = page(s3, input, input.MaxKeys, { prefix: Prefix, delimiter: Delimiter, after: after.right })
      if (E.isLeft(listed)) return settled(s3, listed)
      const { bucket, size, objects, commonPrefixes, next } = listed.right
      const encoded = encoderFor(EncodingType)
      return settled(
        s3,
        E.right({
          Name: Bucket,
          Prefix: encoded(Prefix),
          MaxKeys: size,
          KeyCount: objects.length + commonPrefixes.length,
          IsTruncated: next !== undefined,
          ...(Delimiter !== '' && { Delimiter: encoded(Delimiter) }),
          ...(StartAfter !== undefined && ContinuationToken === undefined && { StartAfter: encoded(StartAfter) }),
          ...(ContinuationToken !== undefined && { ContinuationToken }),
          ...(next !== undefined && { NextContinuationToken: encodeToken(next) }),
          ...(EncodingType && { EncodingType }),
          Contents: objects.map(({ key, version }) => ({
            Key: encoded(key),
            ...objectEntry(version),
            ...(FetchOwner === true && { Owner: ownerOf(bucket) }),
          })),
          CommonPrefixes: commonPrefixes.map((prefix) => ({ Prefix: encoded(prefix) })),
        }),
      )
    },
  },
})
