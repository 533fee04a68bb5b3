import {
  accessTable,
  type Action,
  type ActionTotal,
  actionTable,
  countedText,
  custodyTable,
  dependantTable,
  emptyText,
  isChange,
  isHsmUser,
  type KeyHistory,
  keySummary,
  keyView,
  lackTexts,
  notesOf,
  periodText,
  type Table,
  timeNotes,
  totalTable,
  usableKeysTable,
  type UserHistory,
  userView,
  type View,
} from '@hsmlab/audit'
import { visible } from '@hsmlab/base'
import { verbatim } from '../colour.ts'
import { titledTable } from '../table.ts'

/** The maximum number of rows in a table, unless `--all` is given. */
const ROWS_MAX = 40

const tableText = ({ title, empty = 'nothing', columns, rows }: Table, leftOut = 0, which = ''): string => {
  if (rows.length === 0) return `${title}: ${empty}`
  const table = titledTable([columns.map((column) => column.toUpperCase()), ...rows], '  ')
  return `${title}\n${table}${leftOut > 0 ? `\n  and ${leftOut} more${which}: add --all` : ''}`
}

const limitedText = (table: Table | undefined, isWhole: boolean): string => {
  if (table === undefined) return ''
  const rows = isWhole ? table.rows : table.rows.slice(0, ROWS_MAX)
  return tableText({ ...table, rows }, table.rows.length - rows.length)
}

type ActionLines = Readonly<{ lines: ReadonlyArray<Action>; totals: ReadonlyArray<ActionTotal> }>

/** The changes and the totals, or with `isWhole` every action. A long table of changes is reduced to the first and the newest ones. */
const actionTexts = (
  { lines, totals }: ActionLines,
  view: View<Omit<Action, 'atMicros'>>,
  isWhole: boolean,
): ReadonlyArray<string> => {
  if (isWhole) return [tableText(actionTable('Records', lines, { ...view, allReferences: true }))]
  const changes = lines.filter(isChange)
  const listed = changes.length <= ROWS_MAX ? changes : [...changes.slice(0, 1), ...changes.slice(1 - ROWS_MAX)]
  const unlessEmpty = (table: Table): string => (table.rows.length === 0 ? '' : tableText(table))
  return [
    tableText(actionTable('Changes', listed, view), changes.length - listed.length, ' after the first'),
    unlessEmpty(totalTable('session', totals, view)),
    tableText(totalTable('use', totals, view)),
    tableText(totalTable('refusal', totals, view)),
    unlessEmpty(totalTable('failure', totals, view)),
    unlessEmpty(totalTable('login', totals, view)),
  ]
}

const limitedPeriod = (history: KeyHistory | UserHistory): string =>
  history.fromMicros === undefined && history.toMicros === undefined ? '' : periodText(history)

const joined = (sections: ReadonlyArray<string>): string => sections.filter((section) => section !== '').join('\n\n')

/** Each restore leaves a copy of a key in a deleted cluster. Only `--all` lists such copies, if an HSM still has the key. */
const keysText = (keys: KeyHistory['keys'], isWhole: boolean): string => {
  const held = new Set(keys.flatMap((key) => (key.kind === 'hsm' && key.hsms.length > 0 ? key.name : [])))
  const shown = keys.filter(
    (key) =>
      isWhole || key.kind !== 'hsm' || key.hsms.length > 0 || key.deletedAtMicros !== undefined || !held.has(key.name),
  )
  return shown.map((key) => keySummary(key).map(visible).map(verbatim).join('\n  ')).join('\n')
}

/** Formats a key's history for a terminal. `isWhole`: list every action in one table instead of the changes and totals. */
export const keyHistoryText = (history: KeyHistory, isWhole: boolean): string => {
  const { keys, dependants } = history
  return joined([
    keysText(keys, isWhole),
    tableText(custodyTable(history, isWhole)),
    limitedPeriod(history),
    notesOf(history).map(visible).join('\n'),
    limitedText(accessTable(history), isWhole),
    ...actionTexts(history, keyView(history), isWhole),
    limitedText(dependantTable(history, dependants), isWhole),
  ])
}

/** Formats a person's history like that of a key. */
export const userHistoryText = (history: UserHistory, isWhole: boolean): string => {
  const { users, lines, usesCountedSinceMicros } = history
  const inHsms = users.some(isHsmUser)
  const notes = [...timeNotes(history, lines), ...(inHsms ? [countedText(history)] : []), ...lackTexts(history)]
  return joined([
    users.map((by) => `${isHsmUser(by) ? 'HSM user' : 'AWS principal'} ${visible(by)}`).join('\n'),
    limitedPeriod(history),
    notes.map(visible).join('\n'),
    limitedText(history.access && usableKeysTable(history.access), isWhole),
    ...actionTexts(
      history,
      userView(lines, emptyText(history, inHsms && usesCountedSinceMicros === null), users),
      isWhole,
    ),
  ])
}

/** Yields the JSON one action at a time, because a long history can exceed the maximum length of a string. */
export function* historyJson({ lines, ...rest }: ActionLines): Generator<string> {
  yield `${JSON.stringify(rest, undefined, 2).slice(0, -2)},\n  "lines": [`
  for (const [at, line] of lines.entries()) yield `${at === 0 ? '' : ','}\n    ${JSON.stringify(line)}`
  yield '\n  ]\n}\n'
}

const CHUNK_CHARACTERS = 65_536

/** Joins small strings into chunks, to reduce the number of writes. */
export function* inChunks(texts: Iterable<string>): Generator<string> {
  let chunk = ''
  for (const text of texts) {
    chunk += text
    if (chunk.length < CHUNK_CHARACTERS) continue
    yield chunk
    chunk = ''
  }
  yield chunk
}
