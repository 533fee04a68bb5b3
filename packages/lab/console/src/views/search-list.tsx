import { useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import { type ListItem, ListFrame, type ListTexts } from './list-frame.tsx'

/** `text` is the searchable text, in lower case. */
export type SearchableItem = ListItem & Readonly<{ text: string }>

/** A long list of items held by the page, with a search field and a pane for the selected item. */
export const SearchList = <Item extends SearchableItem, Kind extends string>({
  items,
  isOf,
  seeEnd,
  ...words
}: ListTexts<Item, Kind> &
  Readonly<{
    items: ReadonlyArray<Item>
    isOf: (item: Item, kind: Kind) => boolean
    /** Called with whether the end of the list is visible. */
    seeEnd?: (isSeen: boolean) => void
  }>): JSX.Element => {
  const all = words.kinds[0]?.value
  const search = useSignal('')
  const kind = useSignal(all ?? ('' as Kind))
  const chosenId = useSignal('')
  const wanted = search.value.toLowerCase().split(/\s+/)
  const found = items.filter(
    (item) => (kind.value === all || isOf(item, kind.value)) && wanted.every((word) => item.text.includes(word)),
  )
  return (
    <ListFrame
      {...words}
      slice={{ items: found, from: 0, total: found.length }}
      chosen={items.find(({ id }) => id === chosenId.value) ?? found[0]}
      choose={(id) => (chosenId.value = id)}
      search={search}
      kind={kind}
      see={(first, count) => seeEnd?.(first + count >= found.length)}
    />
  )
}
