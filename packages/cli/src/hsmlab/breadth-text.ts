import { BREADTH_OPERATIONS, type BreadthRow, CALLER_NAMES } from '@hsmlab/bench'
import { textTable } from './table.ts'

const HEADER = 'BREADTH, WORST FIRST|SIZE|CLIENT|BASELINE|µs|BASELINE µs|COST RATIO'.split('|')
const GAPS_HEADER = 'NOT MEASURED|SIZE|CLIENT|REASON'.split('|')

const sizeText = ({ operation, size }: BreadthRow): string => {
  if (operation === 'list') return `${size} keys`
  if (size % 2 ** 20 === 0) return `${size / 2 ** 20} MiB`
  return size % 1024 === 0 ? `${size / 1024} KiB` : `${size.toLocaleString('en-US')} B`
}

/** Three digits, so that a short time is never printed as 0. */
const figureText = (figure: number | undefined): string =>
  figure?.toLocaleString('en-US', { maximumSignificantDigits: 3 }) ?? '-'

const nameCells = (row: BreadthRow): ReadonlyArray<string> => [
  BREADTH_OPERATIONS[row.operation],
  sizeText(row),
  CALLER_NAMES[row.client],
]

/** Formats the rows that have a time, and then the reasons for all missing figures. */
export const breadthTables = (rows: ReadonlyArray<BreadthRow>): ReadonlyArray<string> => {
  const timed = rows
    .filter(({ micros }) => micros !== undefined)
    .map((row) => [
      ...nameCells(row),
      row.baseline === undefined ? '-' : CALLER_NAMES[row.baseline],
      ...[row.micros, row.baselineMicros, row.costRatio].map(figureText),
    ])
  const gaps = rows.flatMap((row) => (row.notMeasured === undefined ? [] : [[...nameCells(row), row.notMeasured]]))
  return [
    [HEADER, ...timed],
    [GAPS_HEADER, ...gaps],
  ]
    .filter((table) => table.length > 1)
    .map((table) => textTable(table))
}
