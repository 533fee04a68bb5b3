import { visible } from '@hsmlab/base'
import { verbatim } from './colour.ts'
import { CELL_MARK, COLUMN_GAP, TABLE_MARK, TITLES_MARK } from './layout/fit-table.ts'
import { widthOf, wrapLine } from './layout/wrap-line.ts'

type Rows = ReadonlyArray<ReadonlyArray<string>>

/** The width of the narrowest terminal that hsmlab's text is made for. */
export const LINE_WIDTH = 80

const alignedRows = (rows: Rows, indent: string, firstMark: string): string => {
  const columns: number[] = []
  const measured = rows.map((row) =>
    row.map((cell, column) => {
      const text = verbatim(visible(cell))
      const width = widthOf(text)
      columns[column] = Math.max(columns[column] ?? 0, width)
      return { text, width }
    }),
  )
  const isWide = columns.reduce((sum, each) => sum + each + COLUMN_GAP, indent.length - COLUMN_GAP) > LINE_WIDTH
  const lineOf = (row: (typeof measured)[number], at: number): string => {
    const cells = row
      .slice(0, Math.max(1, row.findLastIndex(({ width }) => width > 0) + 1))
      .map(({ text, width }, column) => text + ' '.repeat((columns[column] ?? 0) - width + COLUMN_GAP))
    const line = isWide ? [at === 0 ? firstMark : '', ...cells].join(CELL_MARK) : cells.join('')
    return (indent + line).trimEnd()
  }
  return measured.map(lineOf).join('\n')
}

/**
 * Formats rows in aligned columns, with control characters escaped. Colour codes have no width. Cells are data, and hold no hints. A wide
 * table has marks for `fitText`.
 */
export const textTable = (rows: Rows, indent = ''): string => alignedRows(rows, indent, TABLE_MARK)

/** Like `textTable`, with a first row of titles. */
export const titledTable = (rows: Rows, indent = ''): string => alignedRows(rows, indent, TABLE_MARK + TITLES_MARK)

/** Breaks a line for the narrowest terminal, also in a pipe. */
export const wrapped = (line: string): string => wrapLine(line, LINE_WIDTH)

/** Like `textTable`, but leaves out the last columns as far as that is needed to fit a narrow terminal. */
export const narrowTable = (rows: Rows, indent: string): string => {
  const text = textTable(rows, indent)
  return text.includes(TABLE_MARK)
    ? narrowTable(
        rows.map((row) => row.slice(0, -1)),
        indent,
      )
    : text
}
