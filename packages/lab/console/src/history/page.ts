/** A request for one page of a long list: the items of a kind that match a search, from an offset. */
export type ListQuery<Kind extends string> = Readonly<{
  search: string
  which: Kind
  from: number
  count: number
  /** The id of the item whose details are open. */
  chosen: string
  /** Limits the list and its counts to one cluster. */
  clusterId?: string | undefined
}>

/** `total` is the number of matches, and `counts` the number of items of each kind. `chosen` is the requested item, or else the first. */
export type Page<Row, Kind extends string> = Readonly<{
  total: number
  counts: Readonly<Record<Kind, number>>
  from: number
  rows: ReadonlyArray<Row>
  chosen?: Row
}>

export type Listing<Item, Row, Kind extends string> = Readonly<{
  /** The searchable text, in lower case. */
  textOf: (item: Item) => string
  idOf: (item: Item) => string
  isOf: Readonly<Record<Kind, (item: Item) => boolean>>
  rowOf: (item: Item) => Row
}>

type MatchPage<Item, Kind extends string> = Readonly<{
  found: ReadonlyArray<Item>
  counts: Readonly<Record<Kind, number>>
}>

/** Serves pages of a list of any length. The search result is cached, so scrolling does not repeat the search. */
export const listPages = <Item, Row, Kind extends string>({ textOf, idOf, isOf, rowOf }: Listing<Item, Row, Kind>) => {
  let kept: (Readonly<{ items: ReadonlyArray<Item>; asked: string }> & MatchPage<Item, Kind>) | undefined

  const find = (items: ReadonlyArray<Item>, which: Kind, search: string): MatchPage<Item, Kind> => {
    const words = search
      .toLowerCase()
      .split(/\s+/)
      .filter((word) => word !== '')
    const isWanted = isOf[which]
    const kinds = Object.entries<(item: Item) => boolean>(isOf)
    return {
      found: items.filter((item) => isWanted(item) && words.every((word) => textOf(item).includes(word))),
      counts: Object.fromEntries(
        kinds.map(([kind, is]) => [kind, items.reduce((sum, item) => sum + (is(item) ? 1 : 0), 0)]),
      ) as Record<Kind, number>,
    }
  }

  return (items: ReadonlyArray<Item>, query: ListQuery<Kind>): Page<Row, Kind> => {
    const { search, which, from, count, chosen } = query
    const asked = `${which} ${search}`
    if (kept?.items !== items || kept.asked !== asked) kept = { items, asked, ...find(items, which, search) }
    const { found, counts } = kept
    const open = (chosen === '' ? undefined : items.find((item) => idOf(item) === chosen)) ?? found[0]
    return {
      total: found.length,
      counts,
      from,
      rows: found.slice(from, from + count).map(rowOf),
      ...(open !== undefined && { chosen: rowOf(open) }),
    }
  }
}
