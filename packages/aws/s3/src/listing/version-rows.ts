import * as E from 'fp-ts/lib/Either.js'
import { takePage } from '@hsmlab/aws-kit'
import { askAboutBucket } from '../buckets/ask-about-bucket.ts'
import { findBucket } from '../buckets/find-bucket.ts'
import { invalidArgument } from '../refusals.ts'
import { type Rows, type S3, settled } from '../s3.ts'
import type { Bucket } from '../state/state.ts'
import { newestOf, type ObjectVersion, type Version, versionsAfter } from '../state/versions.ts'
import { encoderFor, ownerOf, pageSize, objectEntry } from './list-members.ts'
import { walk } from './walk.ts'
import { wholeSeconds } from '../whole-seconds.ts'

type Entry = Readonly<{ key: string; version: Version; isLatest: boolean }> | Readonly<{ commonPrefix: string }>
type VersionQuery = Readonly<{ prefix: string; delimiter: string; keyMarker: string; idMarker: string }>

/** All versions after the markers, by key, and newest first within a key. */
function* entriesOf({ objects }: Bucket, { prefix, delimiter, keyMarker, idMarker }: VersionQuery): Generator<Entry> {
  const includesAfter = idMarker !== ''
  for (const found of walk(objects, { prefix, delimiter, after: keyMarker, includesAfter })) {
    if ('commonPrefix' in found) {
      yield found
      continue
    }
    const newest = newestOf(found.value)
    for (const version of versionsAfter(found.value, includesAfter && found.key === keyMarker ? idMarker : undefined)) {
      yield { key: found.key, version, isLatest: version === newest }
    }
  }
}

const versionEntry = (version: ObjectVersion) => {
  const { StorageClass, ...listed } = objectEntry(version)
  // The model allows only `STANDARD` here, but S3 returns every storage class.
  return { ...listed, StorageClass: StorageClass as 'STANDARD' }
}

export const versionRows = (s3: S3): Rows<'ListObjectVersions'> => ({
  ListObjectVersions: {
    asks: ({ Bucket }) => askAboutBucket(s3, 'ListBucketVersions', Bucket),
    run: (input) => {
      const { Prefix: prefix = '', Delimiter: delimiter = '', EncodingType: type } = input
      const { KeyMarker: keyMarker = '', VersionIdMarker: idMarker = '' } = input
      const found = findBucket(s3.log.state(), input)
      if (E.isLeft(found)) return settled(s3, found)
      const size = pageSize(input.MaxKeys, 'max-keys')
      if (E.isLeft(size)) return size
      if (idMarker !== '' && keyMarker === '') {
        return invalidArgument(
          'A version-id marker cannot be specified without a key marker.',
          'version-id-marker',
          idMarker,
        )
      }
      const bucket = found.right
      const { items: entries, last } = takePage(
        entriesOf(bucket, { prefix, delimiter, keyMarker, idMarker }),
        size.right,
      )
      const encoded = encoderFor(type)
      const listed = entries.flatMap((entry) => {
        if ('commonPrefix' in entry) return []
        const { key, version, isLatest } = entry
        const head = { Key: encoded(key), VersionId: version.versionId ?? 'null', IsLatest: isLatest }
        return [{ version, head: { ...head, Owner: ownerOf(bucket) } }]
      })
      return settled(
        s3,
        E.right({
          Name: bucket.name,
          Prefix: encoded(prefix),
          KeyMarker: encoded(keyMarker),
          VersionIdMarker: idMarker,
          MaxKeys: size.right,
          IsTruncated: last !== undefined,
          ...(delimiter !== '' && { Delimiter: encoded(delimiter) }),
          ...(type && { EncodingType: type }),
          ...(last !== undefined &&
            ('commonPrefix' in last
              ? { NextKeyMarker: encoded(last.commonPrefix) }
              : { NextKeyMarker: encoded(last.key), NextVersionIdMarker: last.version.versionId ?? 'null' })),
          Versions: listed.flatMap(({ version, head }) =>
            version.isMarker === true ? [] : [{ ...versionEntry(version), ...head }],
          ),
          DeleteMarkers: listed.flatMap(({ version, head }) =>
            version.isMarker === true ? [{ LastModified: wholeSeconds(version.at), ...head }] : [],
          ),
          CommonPrefixes: entries.flatMap((entry) =>
            'commonPrefix' in entry ? [{ Prefix: encoded(entry.commonPrefix) }] : [],
          ),
        }),
      )
    },
  },
})
