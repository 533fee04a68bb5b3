import sortedBtree from 'sorted-btree'

/** A map whose keys are kept in order, so that a page of a list can start anywhere. */
export type SortedMap<Key extends string | number, Value> = sortedBtree.default<Key, Value>

/** The package is CommonJS: its class is the `default` of what Node imports. */
const Tree = sortedBtree.default

const compare = <Key>(a: Key, b: Key): number => (a < b ? -1 : a > b ? 1 : 0)

/** Strings are ordered by UTF-16 code unit, and numbers by value. */
export const sortedMap = <Key extends string | number, Value>(entries?: Array<[Key, Value]>): SortedMap<Key, Value> =>
  new Tree<Key, Value>(entries, compare)

export const isSortedMap = (value: unknown): value is SortedMap<string | number, unknown> => value instanceof Tree
