import { type SortedMap, sortedMap } from './sorted-map.ts'

/** Ids in groups, such as the keys of each account and Region. Each group is ordered by a sort key. No group is empty. */
export type Index = Map<string, SortedMap<string, string>>

/** The position of an id in an index. The sort key defaults to the id. */
export type IndexEntry = readonly [index: Index, group: string, id: string, sortKey?: string]

const NO_IDS = sortedMap<string, string>()

/** The ids of a group by their sort keys. Do not modify the result. */
export const groupOf = (index: Index, group: string): SortedMap<string, string> => index.get(group) ?? NO_IDS

/** The group of an account in a Region. */
export const scopeOf = ({ account, region }: Readonly<{ account: string; region: string }>): string =>
  `${account} ${region}`

const addToIndexes = (entries: ReadonlyArray<IndexEntry>): void => {
  for (const [index, group, id, sortKey = id] of entries) {
    index.getOrInsertComputed(group, () => sortedMap()).set(sortKey, id)
  }
}

const removeFromIndexes = (entries: ReadonlyArray<IndexEntry>): void => {
  for (const [index, group, id, sortKey = id] of entries) {
    const ids = index.get(group)
    ids?.delete(sortKey)
    if (ids?.size === 0) index.delete(group)
  }
}

/**
 * Stores `item` under `id`, or deletes the id if `item` is `undefined`, and updates the indexes. `entriesOf` returns an item's index
 * entries.
 */
export const putIndexed = <Item>(
  items: Map<string, Item> | SortedMap<string, Item>,
  id: string,
  item: Item | undefined,
  entriesOf: (item: Item) => ReadonlyArray<IndexEntry>,
): void => {
  const before = items.get(id)
  if (before !== undefined) removeFromIndexes(entriesOf(before))
  if (item === undefined) return void items.delete(id)
  items.set(id, item)
  addToIndexes(entriesOf(item))
}

/** All items of a group, in the order of their sort keys. */
export const itemsIn = <Item>(
  index: Index,
  group: string,
  items: Pick<ReadonlyMap<string, Item>, 'get'>,
): ReadonlyArray<Item> => Array.from(groupOf(index, group).values()).flatMap((id) => items.get(id) ?? [])
