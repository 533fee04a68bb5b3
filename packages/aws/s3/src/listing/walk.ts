import type { SortedMap } from '@hsmlab/aws-kit'
import { afterPrefix, inByteOrder, textOf } from '../state/key-order.ts'

export type Walk = Readonly<{
  prefix: string
  /** Keys that contain the delimiter after the prefix are grouped into a common prefix. An empty delimiter disables grouping. */
  delimiter: string
  /** The listing starts after this key or common prefix. */
  after: string
  /** Also lists `after` itself, because some of its versions were not listed yet. */
  includesAfter?: boolean
}>

export type ListEntry<Value> = Readonly<{ key: string; value: Value }> | Readonly<{ commonPrefix: string }>

/**
 * Iterates over a bucket's keys in the order of S3's listings. A common prefix costs one step, however many keys it has. The function works
 * on the `inByteOrder` form of keys. Prefixes and delimiters match correctly in that form, because UTF-8 is self-synchronizing.
 */
export function* walk<Value>(
  tree: SortedMap<string, Value>,
  { after, includesAfter = false, ...asked }: Walk,
): Generator<ListEntry<Value>> {
  const [prefix, delimiter, last] = [inByteOrder(asked.prefix), inByteOrder(asked.delimiter), inByteOrder(after)]
  const commonOf = (key: string): string | undefined => {
    const at = delimiter === '' ? -1 : key.indexOf(delimiter, prefix.length)
    return at < 0 ? undefined : key.slice(0, at + delimiter.length)
  }
  // A common prefix is listed only if it sorts after the marker, so the prefix that contains the marker is skipped.
  const passed = last.startsWith(prefix) ? commonOf(last) : undefined
  const start = passed === undefined ? last : afterPrefix(passed)
  let next =
    start < prefix
      ? tree.getPairOrNextHigher(prefix)
      : includesAfter || start === ''
        ? tree.getPairOrNextHigher(start)
        : tree.nextHigherPair(start)
  while (next !== undefined && next[0].startsWith(prefix)) {
    const [key, value] = next
    const common = commonOf(key)
    if (common === undefined) {
      yield { key: textOf(key), value }
      next = tree.nextHigherPair(key)
    } else {
      yield { commonPrefix: textOf(common) }
      next = tree.getPairOrNextHigher(afterPrefix(common))
    }
  }
}
