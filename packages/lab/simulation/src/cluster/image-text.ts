import { fromBase64, isObject, toBase64 } from '@hsmlab/base'
import { orderedBytes } from '@hsmlab/ports/memory'
import { newStoreImage, type StoreImage } from '../disk/store-image.ts'
import { EVERYTHING } from '../disk/tamper.ts'
import type { ClusterImage } from './build-cluster.ts'

type EncodedValue =
  | Readonly<{ $bytes: string }>
  | Readonly<{ $map: ReadonlyArray<readonly [unknown, unknown]> }>
  | Readonly<{ $entries: ReadonlyArray<Readonly<{ key: Uint8Array; value: Uint8Array }>> }>

const isStoreImage = (value: unknown): value is StoreImage => isObject(value) && 'contents' in value
const isWritten = (value: unknown): value is EncodedValue =>
  isObject(value) && ('$bytes' in value || '$map' in value || '$entries' in value)

/** Serializes all disks of a cluster as JSON. */
export const writeImage = (image: ClusterImage): string =>
  JSON.stringify(image, (_key, value: unknown): unknown => {
    if (value instanceof Uint8Array) return { $bytes: toBase64(value) }
    if (value instanceof Map) return { $map: [...value] }
    return isStoreImage(value) ? { $entries: value.contents().range(EVERYTHING) } : value
  })

const storeImageOf = (entries: ReadonlyArray<Readonly<{ key: Uint8Array; value: Uint8Array }>>): StoreImage => {
  const bytes = orderedBytes()
  for (const { key, value } of entries) bytes.put(key, value)
  return newStoreImage(bytes)
}

/** Parses the output of `writeImage`. */
export const readImage = (text: string): ClusterImage =>
  JSON.parse(text, (_key, value: unknown): unknown => {
    if (!isWritten(value)) return value
    if ('$bytes' in value) return fromBase64(value.$bytes as Parameters<typeof fromBase64>[0])
    return '$map' in value ? new Map(value.$map) : storeImageOf(value.$entries)
  }) as ClusterImage
