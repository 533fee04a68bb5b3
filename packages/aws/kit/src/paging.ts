import type { SortedMap } from './sorted-map.ts'
import { decodeToken, encodeToken } from './tokens.ts'

type Entry<Item> = readonly [sortKey: string, item: Item]

/** Lazily yields the entries of a list after a sort key, or all entries. */
export type Listing<Item> = (after: string | undefined) => Iterable<Entry<Item>>

/** Lists a sorted map. `pick` converts a value to an item, or returns `undefined` to skip it. */
export const listingOf = <Value, Item>(
  map: SortedMap<string, Value>,
  pick: (value: Value, key: string) => Item | undefined,
): Listing<Item> =>
  function* (after) {
    for (const [key, value] of map.entries(after)) {
      const item = key === after ? undefined : pick(value, key)
      if (item !== undefined) yield [key, item]
    }
  }

/** Lists a collection that a small quota bounds. Each page sorts all items. Sort keys must be unique. */
export const smallListing =
  <Item>(
    items: ReadonlyArray<Item>,
    sortKeyOf: (item: Item, index: number) => string,
    isDescending = false,
  ): Listing<Item> =>
  (after) => {
    const follows = (one: string, other: string): boolean => (isDescending ? one < other : one > other)
    return items
      .map((item, index): Entry<Item> => [sortKeyOf(item, index), item])
      .filter(([key]) => after === undefined || follows(key, after))
      .sort(([one], [other]) => (follows(one, other) ? 1 : -1))
  }

/** Merges two ascending listings. */
export const mergedListing = <Item>(one: Listing<Item>, other: Listing<Item>): Listing<Item> =>
  function* (after) {
    const others = other(after)[Symbol.iterator]()
    let next = others.next()
    for (const entry of one(after)) {
      for (; next.done !== true && next.value[0] < entry[0]; next = others.next()) yield next.value
      yield entry
    }
    for (; next.done !== true; next = others.next()) yield next.value
  }

export const filteredListing = <Item>(listing: Listing<Item>, isWanted: (item: Item) => boolean): Listing<Item> =>
  function* (after) {
    for (const entry of listing(after)) if (isWanted(entry[1])) yield entry
  }

/** Converts a non-negative integer, such as a time, to a sort key. */
export const numberKey = (value: number): string => String(value).padStart(16, '0')

/** The first `size` items. `last` is the page's last item if more items follow. Reads one item beyond the page. */
export const takePage = <Item>(
  all: Iterable<Item>,
  size: number,
): Readonly<{ items: ReadonlyArray<Item>; last: Item | undefined }> => {
  const items: Item[] = []
  for (const item of all) {
    if (items.length >= size) return { items, last: items.at(-1) }
    items.push(item)
  }
  return { items, last: undefined }
}

export type Page<Item> = Readonly<{ items: ReadonlyArray<Item>; nextToken: string | undefined }>

/**
 * The page after `token`. A token contains the name of its `list` and the last sort key, so it stays valid if that item is deleted. Returns
 * `undefined` if the token does not belong to this list.
 */
export const pageOf = <Item>(
  listing: Listing<Item>,
  { list, token, size }: Readonly<{ list: string; token: string | undefined; size: number }>,
): Page<Item> | undefined => {
  const text = token === undefined ? undefined : decodeToken(token)
  if (token !== undefined && text?.startsWith(`${list} `) !== true) return undefined
  const { items, last } = takePage(listing(text?.slice(list.length + 1)), size)
  return { items: items.map(([, item]) => item), nextToken: last && encodeToken(`${list} ${last[0]}`) }
}
