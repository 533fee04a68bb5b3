import stringWidth from 'fast-string-width'
import { visible } from '@hsmlab/user-files'
import { verbatim, withRealCodes } from './colour.ts'

const COLUMN_GAP = '  '

/** Formats rows in aligned columns, with control characters escaped. Colour codes have no width. Cells are data, and hold no hints. */
export const textTable = (rows: ReadonlyArray<ReadonlyArray<string>>, indent = ''): string => {
  const columns: number[] = []
  const measured = rows.map((row) =>
    row.map((cell, column) => {
      const text = verbatim(visible(cell))
      const width = stringWidth(withRealCodes(text))
      columns[column] = Math.max(columns[column] ?? 0, width)
      return { text, width }
    }),
  )
  const lineOf = (row: (typeof measured)[number]): string =>
    row.map(({ text, width }, column) => text + ' '.repeat((columns[column] ?? 0) - width)).join(COLUMN_GAP)
  return measured.map((row) => `${indent}${lineOf(row)}`.trimEnd()).join('\n')
}

export const LINE_WIDTH = 80

/** A space, unless it is inside the command of a hint. */
const BREAK = / (?<!: hsmlab(?: [\w-]+){0,4} )/

/** Breaks a line without colour codes at spaces, so that it fits a narrow terminal. Later lines are indented further. */
export const wrapped = (line: string): string => {
  const indent = line.slice(0, line.length - line.trimStart().length)
  const [first, ...words] = line.trimStart().split(BREAK)
  const lines = [`${indent}${first}`]
  for (const word of words) {
    const longer = `${lines.at(-1)} ${word}`
    if (stringWidth(longer) > LINE_WIDTH) lines.push(`${indent}  ${word}`)
    else lines[lines.length - 1] = longer
  }
  return lines.join('\n')
}

/** Like `textTable`, but leaves out the last columns as far as that is needed to fit a narrow terminal. */
export const narrowTable = (rows: ReadonlyArray<ReadonlyArray<string>>, indent: string): string => {
  const text = textTable(rows, indent)
  const fits = withRealCodes(text)
    .split('\n')
    .every((line) => stringWidth(line) <= LINE_WIDTH)
  return fits
    ? text
    : narrowTable(
        rows.map((row) => row.slice(0, -1)),
        indent,
      )
}
