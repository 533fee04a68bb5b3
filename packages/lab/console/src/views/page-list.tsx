import { type Signal, useSignal, useSignalEffect } from '@preact/signals'
import { useEffect, useMemo } from 'preact/hooks'
import type { JSX } from 'preact'
import { news, reading } from '../history/past.ts'
import type { ListQuery, Page } from '../history/page.ts'
import { inTurns } from '../in-turns.ts'
import type { Option } from '../components/choice.tsx'
import { moment } from '../time.ts'
import { selectedCluster } from '../selected-cluster.ts'
import { type ListItem, ListFrame, type ListTexts } from './list-frame.tsx'

/** The number of rows per page. It includes rows outside the visible area, so that scrolling needs no wait. */
const ROWS = 200

/** A list of any length whose items stay in a worker. The page holds only the visible rows and their neighbours. */
export const PageList = <Row extends ListItem, Kind extends string, More>({
  ask,
  page,
  chosen: given,
  kinds,
  ...words
}: Omit<ListTexts<Row, Kind>, 'kinds'> &
  Readonly<{
    ask: (query: ListQuery<Kind> & Readonly<{ atMicros?: number }>) => Promise<(Page<Row, Kind> & More) | undefined>
    /** Holds the last response, so that the rest of the view can use it too. */
    page: Signal<(Page<Row, Kind> & More) | undefined>
    /** The first option must show all items. */
    kinds: ReadonlyArray<Omit<Option<Kind>, 'count'>>
    /** Holds the id of the selected item, for lists whose items can be opened by URL. */
    chosen?: Signal<string>
  }>): JSX.Element => {
  const search = useSignal('')
  const kind = useSignal(kinds[0]?.value ?? ('' as Kind))
  const own = useSignal('')
  const chosenId = given ?? own
  const from = useSignal(0)
  const refresh = useMemo(
    () =>
      inTurns(async () => {
        const atMicros = moment.peek()
        page.value = await ask({
          search: search.peek(),
          which: kind.peek(),
          from: from.peek(),
          count: ROWS,
          chosen: chosenId.peek(),
          clusterId: selectedCluster.peek(),
          ...(atMicros !== undefined && { atMicros }),
        })
      }),
    [],
  )
  useSignalEffect(() => {
    void [search.value, kind.value, from.value, chosenId.value, moment.value, selectedCluster.value, news.value]
    // An empty response means that this time is not loaded yet, so retry when more records are read.
    if (page.value === undefined) void reading.value.read
    refresh()
  })
  // The next visit must not start with the rows of another cluster or time.
  useEffect(() => () => void (page.value = undefined), [])
  const see = (first: number, count: number): void => {
    const isThere = first >= from.peek() && first + count <= from.peek() + ROWS
    if (!isThere) from.value = Math.max(0, Math.round(first + count / 2 - ROWS / 2))
  }
  const { rows = [], total = 0, counts, chosen, from: begin = 0 } = page.value ?? {}
  return (
    <ListFrame
      {...words}
      kinds={kinds.map((option) => ({ ...option, count: counts?.[option.value] ?? 0 }))}
      slice={{ items: rows, from: begin, total }}
      chosen={chosen}
      choose={(id) => (chosenId.value = id)}
      search={search}
      kind={kind}
      see={see}
    />
  )
}
