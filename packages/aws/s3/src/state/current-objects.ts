import { textOf } from './key-order.ts'
import type { S3State } from './state.ts'
import { newestOf, type ObjectVersion } from './versions.ts'

export type CurrentObject = ObjectVersion & Readonly<{ bucket: string; key: string }>

/** The newest version of every object that no delete marker hides, in all buckets. */
export const currentObjects = ({ buckets }: S3State): ReadonlyArray<CurrentObject> =>
  [...buckets.values()].flatMap(({ name: bucket, objects, visible }) =>
    visible.keysArray().flatMap((key) => {
      const newest = newestOf(objects.get(key))
      return newest === undefined || newest.isMarker === true ? [] : [{ ...newest, bucket, key: textOf(key) }]
    }),
  )
