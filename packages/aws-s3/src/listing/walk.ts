import type { SortedMap } from '@hsmlab/aws-kit'
import { afterPrefix, inByteOrder, textOf } from '../state/key-order.ts'

export type Walk = Readonly<{
  prefix: string
  /** Keys with it behind the prefix are shown as one common prefix. Empty: none are. */
  delimiter: string
  /** Shows what follows this key or common prefix. */
  after: string
  /** `after` itself is shown too: some of its versions are still to come. */
  isAfterShown?: boolean
}>

export type Found<Value> = Readonly<{ key: string; value: Value }> | Readonly<{ commonPrefix: string }>

/**
 * The keys of a bucket as S3 lists them. A common prefix costs one step, however many keys it stands for. Keys stay `inByteOrder`
 * within: prefixes and delimiters mean the same there, because no character of UTF-8 begins within another one.
 */
export function* walk<Value>(
  tree: SortedMap<string, Value>,
  { after, isAfterShown = false, ...asked }: Walk,
): Generator<Found<Value>> {
  const [prefix, delimiter, last] = [inByteOrder(asked.prefix), inByteOrder(asked.delimiter), inByteOrder(after)]
  const commonOf = (key: string): string | undefined => {
    const at = delimiter === '' ? -1 : key.indexOf(delimiter, prefix.length)
    return at < 0 ? undefined : key.slice(0, at + delimiter.length)
  }
  // A common prefix is shown only if it comes after the marker, so one that holds the marker is passed over.
  const passed = last.startsWith(prefix) ? commonOf(last) : undefined
  const start = passed === undefined ? last : afterPrefix(passed)
  let next =
    start < prefix
      ? tree.getPairOrNextHigher(prefix)
      : isAfterShown || start === ''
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
