/** The items by name, in their original order. */
export const groupBy = <Item>(
  items: Iterable<Item>,
  nameOf: (item: Item) => string,
): ReadonlyMap<string, ReadonlyArray<Item>> => {
  const groups = new Map<string, Item[]>()
  for (const item of items) {
    const name = nameOf(item)
    if (groups.get(name)?.push(item) === undefined) groups.set(name, [item])
  }
  return groups
}
