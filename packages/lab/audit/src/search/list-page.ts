import { hasWords, LIST_ROWS_MAX, type ListQuery, searchWords } from '@hsmlab/operator-api'

/**
 * One page of a list. `total` is the number of matches. `counts` has the matches of the search for each kind. `chosen` is the requested
 * item if it matches, and otherwise the first match.
 */
export type ListPage<Row, Kind extends string = string> = Readonly<{
  total: number
  counts: Readonly<Record<Kind, number>>
  from: number
  rows: ReadonlyArray<Row>
  chosen?: Row
}>

type Listing<Item, Row, Kind extends string> = Readonly<{
  /** The searchable text. */
  textOf: (item: Item) => string
  idOf: (item: Item) => string
  isOf: Readonly<Record<Kind, (item: Item) => boolean>>
  /** The number of calls that an item stands for in `counts`. */
  countOf?: (item: Item) => number
  rowOf: (item: Item) => Row
}>

/** Serves pages of a list of any length. The matches are cached, so scrolling does not repeat the search. */
export const listPages = <Item, Row, Kind extends string>(listing: Listing<Item, Row, Kind>) => {
  const { textOf, idOf, isOf, countOf = () => 1, rowOf } = listing
  const kinds = new Map(Object.entries<(item: Item) => boolean>(isOf))

  const find = (items: ReadonlyArray<Item>, which: string, search: string) => {
    const words = searchWords(search)
    const matches = words.length === 0 ? items : items.filter((item) => hasWords(textOf(item), words))
    const counts = kinds
      .entries()
      .map(([kind, is]) => [kind, matches.reduce((sum, item) => sum + (is(item) ? countOf(item) : 0), 0)])
    const found = matches.filter(kinds.get(which) ?? (() => true))
    return { items, which, search, found, counts: Object.fromEntries(counts) as Record<Kind, number> }
  }

  let kept: ReturnType<typeof find> | undefined
  return (items: ReadonlyArray<Item>, query: ListQuery): ListPage<Row, Kind> => {
    const { search = '', which = '', from = 0, count = LIST_ROWS_MAX, chosen } = query
    if (kept?.items !== items || kept.which !== which || kept.search !== search) kept = find(items, which, search)
    const { found, counts } = kept
    const open = (chosen ? found.find((item) => idOf(item) === chosen) : undefined) ?? found[0]
    return {
      total: found.length,
      counts,
      from,
      rows: found.slice(from, from + count).map(rowOf),
      ...(open !== undefined && { chosen: rowOf(open) }),
    }
  }
}
