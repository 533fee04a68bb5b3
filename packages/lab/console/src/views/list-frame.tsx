import type { ComponentChildren, JSX } from 'preact'
import { Choice, type Option } from '../components/choice.tsx'
import { LongList, type Slice } from '../components/long-list.tsx'
import { Loaded } from '../components/loaded.tsx'
import type { Loadable } from '../loadable.ts'
import { filter, setFilter } from '../route.ts'

export type ListItem = Readonly<{ id: string }>

/** The texts that a view supplies for its list. */
export type ListTexts<Item, Kind> = Readonly<{
  heads: Parameters<typeof LongList>[0]['heads']
  cells: (item: Item, choose: () => void) => ComponentChildren
  pane: (item: Item) => ComponentChildren
  hint: string
  label: string
  besideSearch?: ComponentChildren
  /** Notices between the search field and the list. */
  notes?: ComponentChildren
  /** The list and its counts appear only when this is loaded. */
  state: Loadable<unknown>
  /** The items in a sentence, such as `the alarms`. */
  name: string
  /** Whether more items are still loading. */
  isReading?: boolean
  /** The first option must show all items. */
  kinds: ReadonlyArray<Option<Kind>>
}>

/** The kind in the URL, or else the first. */
export const kindAmong = <Kind extends string>(kinds: ReadonlyArray<Option<Kind>>): Kind =>
  (kinds.find(({ value }) => value === filter('kind')) ?? kinds[0])?.value ?? ('' as Kind)

const emptyText = (state: Loadable<unknown>): string => {
  if (state._tag === 'loaded' && state.problem !== undefined) return 'Unknown.'
  return (['search', 'kind', 'user', 'key', 'from', 'to'] as const).some(filter) ? 'Nothing matches.' : 'None.'
}

/** A search field above a long list, next to a pane for the selected item. */
export const ListFrame = <Item extends ListItem, Kind extends string>({
  slice,
  chosen,
  choose,
  see,
  heads,
  cells,
  pane,
  hint,
  label,
  kinds,
  besideSearch,
  notes,
  state,
  name,
  isReading = false,
}: ListTexts<Item, Kind> &
  Readonly<{
    slice: Slice<Item>
    chosen: Item | undefined
    choose: (id: string) => void
    see?: (first: number, count: number) => void
  }>): JSX.Element => (
  <div class="split">
    <div>
      <div class="bar">
        <input
          type="search"
          placeholder={hint}
          aria-label={`Search: ${label}`}
          value={filter('search')}
          onInput={({ currentTarget }) => setFilter('search', currentTarget.value)}
        />
        {kinds.length > 1 && (
          <Choice
            options={state._tag === 'loaded' ? kinds : kinds.map(({ value, text }) => ({ value, text }))}
            chosen={kindAmong(kinds)}
            choose={(to) => setFilter('kind', to === kinds[0]?.value ? '' : to)}
            label="Which"
          />
        )}
        {besideSearch}
      </div>
      {notes}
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
            empty={isReading ? 'Reading …' : emptyText(state)}
            label={label}
            {...(see && { see })}
          />
        )}
      </Loaded>
    </div>
    <div class="panes">{state._tag === 'loaded' && chosen && pane(chosen)}</div>
  </div>
)
