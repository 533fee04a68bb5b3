import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { canonicalIdOf } from '../buckets/owner-id.ts'
import { isComposite } from '../checksums/requested.ts'
import { quoted } from '../objects/conditions.ts'
import { invalidArgument } from '../refusals.ts'
import type { Bucket } from '../state/state.ts'
import type { ObjectVersion } from '../state/versions.ts'
import { wholeSeconds } from '../whole-seconds.ts'

const PAGE_MAX = 1000

/** A page has at most 1,000 entries, even if the client requests more. */
export const pageSize = (requested: number | undefined, name: string): Outcome<number> => {
  const most = requested ?? PAGE_MAX
  return most < 0
    ? invalidArgument(`Argument ${name} must be an integer between 0 and 2147483647`, name, String(most))
    : E.right(Math.min(most, PAGE_MAX))
}

/** `encoding-type=url` encodes keys, so that XML can carry any character. S3 does not encode `/`. */
export const encoderFor =
  (type: 'url' | undefined) =>
  (text: string): string =>
    type === undefined ? text : encodeURIComponent(text).replaceAll('%2F', '/')

export const ownerOf = ({ owner }: Bucket) => ({ ID: canonicalIdOf(owner) })

/** The list entry of an object. */
export const objectEntry = ({ at, etag, size, headers, checksum }: ObjectVersion) => ({
  LastModified: wholeSeconds(at),
  ETag: quoted(etag),
  Size: size,
  StorageClass: headers?.['StorageClass'] ?? 'STANDARD',
  ...(checksum !== undefined && {
    ChecksumAlgorithm: [checksum.kind],
    ChecksumType: isComposite(checksum) ? ('COMPOSITE' as const) : ('FULL_OBJECT' as const),
  }),
})
