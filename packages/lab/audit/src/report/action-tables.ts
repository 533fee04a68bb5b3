import { type Action, type ActionTotal, type Coverage, referencesOf, throughName } from '../actions/action.ts'
import { personText } from '../actions/person.ts'
import { clockNotes, knownTimeText, timeText } from '../format.ts'
import { gapNotes } from '../gap-notes.ts'
import { changesLogOf } from '../keys/reference.ts'
import { isUsesLog } from '../logs/log-identity.ts'
import { resetNotes } from '../open/resets.ts'
import { isOfKind, outcomePrefix } from './counts.ts'

/** Actions as tables of text, for the terminal and for the report. */

export type Table = Readonly<{
  title: string
  /** The text to show if there are no rows. */
  empty?: string
  /** Where to find the rows that a page leaves out, if the CSV file lacks them. */
  rest?: string
  columns: ReadonlyArray<string>
  rows: ReadonlyArray<ReadonlyArray<string>>
}>

type Subject = Omit<Action, 'atMicros'>

/** A column that only some views have. */
export type Column<A> = readonly [title: string, cell: (action: A) => string]

/** `columns` follow the column of the person. `what` may add to the verb. `allReferences`: list each one instead of their number. */
export type View<A> = Readonly<{
  empty: string
  columns?: ReadonlyArray<Column<A>>
  what?: (action: A) => string
  hasOnePerson?: boolean
  allReferences?: boolean
}>

const columnsOf = <A extends Subject>({ columns = [], hasOnePerson = false }: View<A>): ReadonlyArray<Column<A>> => [
  ...(hasOnePerson ? [] : [['Who', ({ by }: A) => personText(by)] as const]),
  ...columns,
]

/** Columns that are empty in every row are left out. */
const tableOf = <A>(title: string, empty: string, all: ReadonlyArray<Column<A>>, items: ReadonlyArray<A>): Table => {
  const columns = all.filter(([, cell]) => items.some((item) => cell(item) !== ''))
  return {
    title,
    empty,
    columns: columns.map(([name]) => name),
    rows: items.map((item) => columns.map(([, cell]) => cell(item))),
  }
}

const referenceText = (action: Action, isWhole = false): string => {
  const more = action.moreReferences?.length ?? 0
  return isWhole || more === 0 ? referencesOf(action).join(' ') : `${action.reference} +${more}`
}

/** An HSM is already named by the reference, and is only the first of those that recorded the action. */
const throughText = (action: Subject): string =>
  action.through.startsWith('hsm-') &&
  [action.through, changesLogOf(action.through)].some((log) => action.reference.startsWith(`${log}/`))
    ? 'HSM'
    : throughName(action)

/** One row for each action. */
export const actionTable = <A extends Subject>(
  title: string,
  actions: ReadonlyArray<A & Action>,
  view: View<A>,
): Table => {
  const { what = (action: A) => action.what } = view
  const verb = (action: A): string =>
    `${outcomePrefix(action)}${what(action)}${action.count > 1 ? ` ×${action.count}` : ''}`
  // A list of references is long, so it comes last.
  const reference: Column<Action> = ['Reference', (action) => referenceText(action, view.allReferences)]
  return tableOf<A & Action>(
    title,
    view.empty,
    [
      ['Time (UTC)', ({ atMicros, isMinute }) => knownTimeText(atMicros, isMinute)],
      ...(view.allReferences === true ? [] : [reference]),
      ...columnsOf(view),
      ['Through', throughText],
      ['What', verb],
      ['Detail', ({ detail }) => detail],
      ...(view.allReferences === true ? [reference] : []),
    ],
    actions,
  )
}

const TITLES = {
  use: 'Used',
  refusal: 'Refused',
  failure: 'Failed in an outage',
  login: 'Logins',
  session: 'Session keys',
} as const

/** One row for each total of this kind. */
export const totalTable = <A extends Subject>(
  kind: keyof typeof TITLES,
  totals: ReadonlyArray<A & ActionTotal>,
  view: View<A>,
): Table =>
  tableOf<A & ActionTotal>(
    TITLES[kind],
    view.empty,
    [
      ...columnsOf(view),
      ['Through', throughText],
      ['What', view.what ?? (({ what }) => what)],
      ...(kind === 'session' ? [['Detail', ({ detail }: Subject) => detail] as const] : []),
      ['Times', ({ count }) => String(count)],
      ['First', ({ firstMicros, isMinute }) => knownTimeText(firstMicros, isMinute)],
      ['Last', ({ lastMicros, isMinute }) => knownTimeText(lastMicros, isMinute)],
      ['Last reference', ({ reference }) => reference],
      ...(kind === 'refusal' || kind === 'failure' ? [['Why', ({ detail }: Subject) => detail] as const] : []),
    ],
    totals.filter((total) => total.kind === kind),
  )

export const isChange = (action: Pick<Action, 'kind'>): boolean => isOfKind(action, 'change')

/** The column of the cluster, if the actions took place in several. */
export const clusterColumns = (actions: ReadonlyArray<Subject>): ReadonlyArray<Column<Subject>> => {
  const first = actions.find(({ clusterId }) => clusterId !== undefined)?.clusterId
  const hasOthers = actions.some(({ clusterId = first }) => clusterId !== first)
  return hasOthers ? [['Cluster', ({ clusterId = '' }) => clusterId]] : []
}

export const countedText = ({ usesCountedSinceMicros: since, broken }: Coverage): string => {
  if (broken.some(({ log }) => isUsesLog(log))) return 'Uses by PKCS#11 are not all known: their log cannot be read.'
  return since === null
    ? 'Uses by PKCS#11 are not on record in this data folder. They are counted from the first start of 0.3.0 or later.'
    : `Uses by PKCS#11 are counted since ${timeText(since)}. Real CloudHSM does not log them.`
}

/** Warnings about gaps and unreadable logs. */
export const lackTexts = ({ gaps, broken }: Pick<Coverage, 'gaps' | 'broken'>): ReadonlyArray<string> => [
  ...gapNotes({ gaps }),
  ...broken.flatMap(({ message }) => `INCOMPLETE: ${message}`.split('\n')),
]

/** Notes on the clock, on resets, on what no log records, and on times that are known only by their minute. */
export const timeNotes = (coverage: Coverage, actions: ReadonlyArray<Action>): ReadonlyArray<string> => [
  ...clockNotes(coverage),
  ...resetNotes(coverage),
  ...(coverage.blindSpots ?? []),
  ...(actions.some(({ isMinute }) => isMinute)
    ? ['A time without seconds is a whole minute: release 0.3.0 counted uses by the minute.']
    : []),
]

/** If records are missing, an empty table does not mean that nothing happened. */
export const emptyText = (coverage: Coverage, isUncounted: boolean): string =>
  isUncounted || coverage.resets !== undefined || lackTexts(coverage).length > 0
    ? 'nothing in the available records'
    : 'nothing'
