import { type Signal, useSignal, useSignalEffect } from '@preact/signals'
import { useMemo } from 'preact/hooks'
import type { JSX } from 'preact'
import { news, reading } from '../history/past.ts'
import type { ListQuery, Page } from '../history/page.ts'
import { inTurns } from '../in-turns.ts'
import type { Option } from '../components/choice.tsx'
import { moment } from '../time.ts'
import { type Identified, ListFrame, type ListTexts } from './list-frame.tsx'

/** Rows that one page has. Those beside the ones that can be seen are there when somebody scrolls. */
const ROWS = 200

/** A list of any length that a worker keeps: the page has only the visible rows and their neighbours. */
export const PageList = <Row extends Identified, Kind extends string, More>({
  ask,
  page,
  chosen: given,
  kinds,
  ...words
}: Omit<ListTexts<Row, Kind>, 'kinds'> &
  Readonly<{
    ask: (query: ListQuery<Kind> & Readonly<{ atMicros?: number }>) => Promise<(Page<Row, Kind> & More) | undefined>
    /** Has the last answer, for other parts of the view too. */
    page: Signal<(Page<Row, Kind> & More) | undefined>
    /** The first one shows all. */
    kinds: ReadonlyArray<Omit<Option<Kind>, 'count'>>
    /** Keeps the id of the chosen item, for a list that an address can lead into. */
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
          ...(atMicros !== undefined && { atMicros }),
        })
      }),
    [],
  )
  useSignalEffect(() => {
    void [search.value, kind.value, from.value, chosenId.value, moment.value, news.value]
    // Without an answer, this part of the past was not read yet.
    if (page.value === undefined) void reading.value.read
    refresh()
  })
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
