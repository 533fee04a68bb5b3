import * as E from 'fp-ts/lib/Either.js'
import { isComposite, memberOf, checksumMembers, withoutPartCount } from '../checksums/requested.ts'
import { pageSize } from '../listing/list-members.ts'
import { type Input, type Rows, type S3, settled } from '../s3.ts'
import type { Part } from '../state/events.ts'
import type { ObjectVersion } from '../state/versions.ts'
import { versionIdMember } from './find-version.ts'
import { askAboutObject } from './object-asks.ts'
import { locateObject } from './read-object.ts'

/** The list entry of a part. */
export const partEntry = ({ number, size, checksum }: Part) => ({
  PartNumber: number,
  Size: size,
  ...(checksum && { [memberOf(checksum.kind)]: checksum.value }),
})

const partsOf = ({ parts, checksum }: ObjectVersion, requested: Input<'GetObjectAttributes'>, most: number) => {
  if (parts === undefined) return {}
  // Individual parts are listed only if the object has a composite checksum.
  if (!isComposite(checksum)) return { ObjectParts: { TotalPartsCount: parts.length } }
  const marker = requested.PartNumberMarker ?? 0
  const following = parts.filter(({ number }) => number > marker)
  const listed = following.slice(0, most)
  return {
    ObjectParts: {
      TotalPartsCount: parts.length,
      PartNumberMarker: marker,
      NextPartNumberMarker: listed.at(-1)?.number ?? 0,
      MaxParts: most,
      IsTruncated: following.length > listed.length,
      Parts: listed.map(partEntry),
    },
  }
}

export const attributeRows = (s3: S3): Rows<'GetObjectAttributes'> => ({
  GetObjectAttributes: {
    asks: (input) => ['GetObject', 'GetObjectAttributes'].flatMap((action) => askAboutObject(s3, action, input)),
    hides: ['SSECustomerKey'],
    run: async (input, call) => {
      const located = await settled(s3, await locateObject(s3, input, call))
      if (E.isLeft(located)) return located
      const size = pageSize(input.MaxParts, 'max-parts')
      if (E.isLeft(size)) return size
      const { bucket, version } = located.right
      const wants = (name: Input<'GetObjectAttributes'>['ObjectAttributes'][number]): boolean =>
        input.ObjectAttributes.includes(name)
      return E.right({
        LastModified: version.at,
        ...versionIdMember(bucket, version),
        ...(wants('ETag') && { ETag: version.etag }),
        ...(wants('Checksum') &&
          version.checksum && {
            Checksum: {
              ...checksumMembers(version.checksum),
              [memberOf(version.checksum.kind)]: withoutPartCount(version.checksum).value,
            },
          }),
        ...(wants('ObjectParts') && partsOf(version, input, size.right)),
        ...(wants('StorageClass') && { StorageClass: version.headers?.['StorageClass'] ?? 'STANDARD' }),
        ...(wants('ObjectSize') && { ObjectSize: version.size }),
      })
    },
  },
})
