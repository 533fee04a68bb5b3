import { useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import { hasWords, searchWords } from '@hsmlab/operator-api'
import { filter } from '../route.ts'
import { kindAmong, type ListItem, ListFrame, type ListTexts } from './list-frame.tsx'

/** `text` is the searchable text. */
export type SearchableItem = ListItem & Readonly<{ text: string }>

/** A long list of items held by the page, with a search field and a pane for the selected item. */
export const SearchList = <Item extends SearchableItem, Kind extends string>({
  items,
  isOf,
  ...texts
}: ListTexts<Item, Kind> &
  Readonly<{ items: ReadonlyArray<Item>; isOf: (item: Item, kind: Kind) => boolean }>): JSX.Element => {
  const kind = kindAmong(texts.kinds)
  const chosenId = useSignal('')
  const words = searchWords(filter('search'))
  const found = items.filter(
    (item) =>
      (kind === texts.kinds[0]?.value || isOf(item, kind)) && (words.length === 0 || hasWords(item.text, words)),
  )
  return (
    <ListFrame
      {...texts}
      slice={{ items: found, from: 0, total: found.length }}
      chosen={found.find(({ id }) => id === chosenId.value) ?? found[0]}
      choose={(id) => (chosenId.value = id)}
    />
  )
}
