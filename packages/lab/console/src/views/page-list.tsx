import { type Signal, useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import type { ListPage } from '@hsmlab/audit/replay'
import type { AsyncResult, ListQuery } from '@hsmlab/operator-api'
import type { Option } from '../components/choice.tsx'
import { filter } from '../route.ts'
import { selectedCluster } from '../selected-cluster.ts'
import { type AnswerState, useAnswer } from '../use-answer.ts'
import { type ListItem, ListFrame, type ListTexts } from './list-frame.tsx'

/** The number of rows per page. It includes rows outside the visible area, so that scrolling seldom waits. */
const ROWS = 400
const ROWS_ABOVE = 100

type Pages<Page> = AnswerState<Page | undefined> &
  Readonly<{ chosenId: Signal<string>; see: (first: number, count: number) => void }>

type PageSource<Page> = Readonly<{
  /** Identifies the list, apart from the search, the kind and the cluster. */
  question?: unknown
  /** The page is fetched again when this changes. */
  version?: string
  /** Holds the id of the selected item, for lists whose items can be opened by URL. */
  chosen?: Signal<string>
  /** Gives `undefined` if the records are not loaded yet. */
  ask: (query: ListQuery, until: AbortSignal) => AsyncResult<Page | undefined>
}>

/** Fetches the visible part of a list of any length, with the search and the kind of the URL. */
export const usePages = <Page extends ListPage<ListItem>>(source: PageSource<Page>): Pages<Page> => {
  const own = useSignal('')
  const chosenId = source.chosen ?? own
  const clusterId = selectedCluster.value
  const query = { search: filter('search'), which: filter('kind'), ...(clusterId !== undefined && { clusterId }) }
  const question = JSON.stringify([query, source.question])
  const start = useSignal({ question, from: 0 })
  const from = start.value.question === question ? start.value.from : 0
  const pages = useAnswer(
    question,
    (until) => source.ask({ ...query, from, count: ROWS, chosen: chosenId.peek() }, until),
    `${from} ${source.version}`,
  )
  const see = (first: number, count: number): void => {
    const { rows = [], total = 0 } = pages.answer ?? {}
    const end = from + (pages.answer?.from === from ? rows.length : ROWS)
    if (first < from || Math.min(first + count, total) > end)
      start.value = { question, from: Math.max(0, first - ROWS_ABOVE) }
  }
  return { ...pages, chosenId, see }
}

/** A list whose items stay in the instance or the worker. The first of the `kinds` must show all items. */
export const PageList = <Row extends ListItem, Kind extends string>({
  pages: { answer, state, chosenId, see },
  kinds,
  ...texts
}: Omit<ListTexts<Row, Kind>, 'kinds' | 'state'> &
  Partial<Pick<ListTexts<Row, Kind>, 'state'>> &
  Readonly<{ pages: Pages<ListPage<Row, Kind>>; kinds: ReadonlyArray<Omit<Option<Kind>, 'count'>> }>): JSX.Element => {
  const { rows = [], total = 0, counts, chosen, from = 0 } = answer ?? {}
  return (
    <ListFrame
      state={state}
      {...texts}
      kinds={kinds.map((option) => ({ ...option, count: counts?.[option.value] ?? 0 }))}
      slice={{ items: rows, from, total }}
      chosen={rows.find(({ id }) => id === chosenId.value) ?? chosen}
      choose={(id) => (chosenId.value = id)}
      see={see}
    />
  )
}
