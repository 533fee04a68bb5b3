import { canonicalText } from '@hsmlab/aws-kit'
import type { S3State } from './state.ts'
import { isHistory, versionsOf } from './versions.ts'

const byName = <A extends Readonly<{ name: string }>>(a: A, b: A): number => (a.name < b.name ? -1 : 1)

/** The state as text. Two states are equal if and only if their texts are. */
export const canonicalS3 = ({ buckets, uploads }: S3State): string =>
  canonicalText({
    buckets: [...buckets.values()].sort(byName).map(({ visible: _visible, uploadIds: _uploadIds, ...bucket }) => ({
      ...bucket,
      objects: bucket.objects
        .toArray()
        .map(([key, versions]) => [key, isHistory(versions) ? versionsOf(versions) : versions]),
    })),
    uploads: [...uploads]
      .map(([name, upload]) => ({
        name,
        ...upload,
        parts: upload.parts.valuesArray(),
      }))
      .sort(byName),
  })
