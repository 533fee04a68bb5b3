import {
  changesOf,
  csvHead,
  csvLine,
  csvTime,
  dependantTable,
  type KeyHistory,
  keySummary,
  lineTable,
  notesOf,
  periodText,
  type Table,
  totalTable,
  visible,
} from '@hsmlab/inspect'
import { textTable } from '../../table.ts'

/** The maximum number of rows in a table, unless `--all` is given. */
const ROWS_MAX = 40

const tableText = ({ title, empty = 'nothing', columns, rows }: Table, leftOut = 0, which = ''): string => {
  if (rows.length === 0) return `${title}: ${empty}`
  const table = textTable([columns.map((column) => column.toUpperCase()), ...rows.map((row) => row.map(visible))], '  ')
  return `${title}\n${table}${leftOut > 0 ? `\n  and ${leftOut} more${which}: add --all` : ''}`
}

/** Formats the table of changes. A long table is reduced to the first change and the newest changes. */
const changesText = (history: KeyHistory): string => {
  const changes = changesOf(history)
  const listed = changes.length <= ROWS_MAX ? changes : [...changes.slice(0, 1), ...changes.slice(1 - ROWS_MAX)]
  return tableText(lineTable(history, 'Changes', listed), changes.length - listed.length, ' after the first')
}

/** Formats a key's history for a terminal. `isWhole`: list every record in one table instead of the changes and totals. */
export const keyHistoryText = (history: KeyHistory, isWhole: boolean): string => {
  const { keys, lines, dependants, fromMicros, toMicros } = history
  const listed = isWhole ? dependants : dependants.slice(0, ROWS_MAX)
  return [
    keys.map((key) => keySummary(key).map(visible).join('\n  ')).join('\n'),
    fromMicros === undefined && toMicros === undefined ? '' : periodText(history),
    notesOf(history).map(visible).join('\n'),
    ...(isWhole
      ? [tableText(lineTable(history, 'Records', lines))]
      : [changesText(history), tableText(totalTable(history, 'use')), tableText(totalTable(history, 'refusal'))]),
    tableText(dependantTable(history, listed), dependants.length - listed.length),
  ]
    .filter((section) => section !== '')
    .join('\n\n')
}

/** Yields a CSV row for each record of the history, and then for each resource that depends on the key. */
export function* keyHistoryCsv({
  lines,
  dependants = [],
}: Pick<KeyHistory, 'lines'> & Partial<KeyHistory>): Generator<string> {
  yield csvHead(['time (UTC)', 'reference', 'kind', 'key', 'who', 'through', 'what', 'count', 'detail'])
  for (const { atMicros, reference, kind, key, by, through, what, count, detail } of lines) {
    yield csvLine([csvTime(atMicros), reference, kind, key, by, through, what, count, detail])
  }
  for (const { kind, name, reference = '' } of dependants)
    yield csvLine(['', reference, 'dependant', '', '', '', kind, 1, name])
}

/** Yields the JSON one record at a time, because a long history can exceed the maximum length of a string. */
export function* keyHistoryJson({ lines, ...rest }: KeyHistory): Generator<string> {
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
