import type { Signal } from '@preact/signals'
import type { ComponentChildren, JSX } from 'preact'
import { Choice, type Option } from '../components/choice.tsx'
import { LongList, type Slice } from '../components/long-list.tsx'
import { Loaded } from '../components/loaded.tsx'
import type { Loadable } from '../loadable.ts'

export type ListItem = Readonly<{ id: string }>

/** The texts that a view supplies for its list. */
export type ListTexts<Item, Kind> = Readonly<{
  heads: Parameters<typeof LongList>[0]['heads']
  cells: (item: Item, choose: () => void) => ComponentChildren
  pane: (item: Item) => ComponentChildren
  hint: string
  label: string
  besideSearch?: ComponentChildren
  /** The list and its counts appear only when this is loaded. */
  state: Loadable<unknown>
  /** The items in a sentence, such as `the alarms`. */
  name: string
  /** Whether more items are still loading. */
  isReading?: boolean
  /** The first option must show all items. */
  kinds: ReadonlyArray<Option<Kind>>
}>

const emptyText = (state: Loadable<unknown>, count: number): string => {
  if (count > 0) return 'Nothing matches.'
  return state._tag === 'loaded' && state.problem !== undefined ? 'Unknown.' : 'None.'
}

/** A search field above a long list, next to a pane for the selected item. */
export const ListFrame = <Item extends ListItem, Kind extends string>({
  slice,
  chosen,
  choose,
  search,
  kind,
  see,
  heads,
  cells,
  pane,
  hint,
  label,
  kinds,
  besideSearch,
  state,
  name,
  isReading = false,
}: ListTexts<Item, Kind> &
  Readonly<{
    slice: Slice<Item>
    chosen: Item | undefined
    choose: (id: string) => void
    search: Signal<string>
    kind: Signal<Kind>
    see?: (first: number, count: number) => void
  }>): JSX.Element => (
  <div class="split">
    <div>
      <div class="bar">
        <input
          type="search"
          placeholder={hint}
          aria-label={`Search: ${label}`}
          value={search.value}
          onInput={({ currentTarget }) => (search.value = currentTarget.value)}
        />
        {kinds.length > 1 && (
          <Choice
            options={state._tag === 'loaded' ? kinds : kinds.map(({ value, text }) => ({ value, text }))}
            chosen={kind.value}
            choose={(to) => (kind.value = to)}
            label="Which"
          />
        )}
        {besideSearch}
      </div>
      <Loaded state={state} name={name}>
        {() => (
          <LongList
            slice={slice}
            heads={heads}
            row={(item) => (
              <tr key={item.id} class={item.id === chosen?.id ? 'on' : ''} onClick={() => choose(item.id)}>
                {cells(item, () => choose(item.id))}
              </tr>
            )}
            empty={isReading ? 'Reading …' : emptyText(state, kinds[0]?.count ?? 0)}
            label={label}
            {...(see && { see })}
          />
        )}
      </Loaded>
    </div>
    <div class="panes">{state._tag === 'loaded' && chosen && pane(chosen)}</div>
  </div>
)
