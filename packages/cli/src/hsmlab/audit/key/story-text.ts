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

/** Rows of a table, without `--all`. */
const ROWS_MAX = 40

const tableText = ({ title, empty = 'nothing', columns, rows }: Table, leftOut = 0, which = ''): string => {
  if (rows.length === 0) return `${title}: ${empty}`
  const table = textTable([columns.map((column) => column.toUpperCase()), ...rows.map((row) => row.map(visible))], '  ')
  return `${title}\n${table}${leftOut > 0 ? `\n  and ${leftOut} more${which}: add --all` : ''}`
}

/** The first change, and the newest ones. */
const changesText = (story: KeyHistory): string => {
  const changes = changesOf(story)
  const shown = changes.length <= ROWS_MAX ? changes : [...changes.slice(0, 1), ...changes.slice(1 - ROWS_MAX)]
  return tableText(lineTable(story, 'Changes', shown), changes.length - shown.length, ' after the first')
}

/** `isWhole`: every record in one table, in place of the changes and the totals. */
export const storyText = (story: KeyHistory, isWhole: boolean): string => {
  const { keys, lines, dependants, fromMicros, toMicros } = story
  const shown = isWhole ? dependants : dependants.slice(0, ROWS_MAX)
  return [
    keys.map((key) => keySummary(key).map(visible).join('\n  ')).join('\n'),
    fromMicros === undefined && toMicros === undefined ? '' : periodText(story),
    notesOf(story).map(visible).join('\n'),
    ...(isWhole
      ? [tableText(lineTable(story, 'Records', lines))]
      : [changesText(story), tableText(totalTable(story, 'use')), tableText(totalTable(story, 'refusal'))]),
    tableText(dependantTable(story, shown), dependants.length - shown.length),
  ]
    .filter((part) => part !== '')
    .join('\n\n')
}

/** A row for each line, then one for each dependant. */
export function* storyCsv({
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

/** JSON with a line of text for each record: a long story is more than one string can hold. */
export function* storyJson({ lines, ...rest }: KeyHistory): Generator<string> {
  yield `${JSON.stringify(rest, undefined, 2).slice(0, -2)},\n  "lines": [`
  for (const [at, line] of lines.entries()) yield `${at === 0 ? '' : ','}\n    ${JSON.stringify(line)}`
  yield '\n  ]\n}\n'
}

const CHUNK_CHARACTERS = 65_536

/** Joins small texts, so that each write is worth its call. */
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
