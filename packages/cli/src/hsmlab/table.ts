import stringWidth from 'fast-string-width'
import { visible } from '@hsmlab/user-files'
import { withRealCodes } from './colour.ts'

const COLUMN_GAP = '  '

/** Formats rows in aligned columns, with control characters escaped. Colour codes do not count towards the width. */
export const textTable = (rows: ReadonlyArray<ReadonlyArray<string>>, indent = ''): string => {
  const columns: number[] = []
  const measured = rows.map((row) =>
    row.map((cell, column) => {
      const text = visible(cell)
      const width = stringWidth(withRealCodes(text))
      columns[column] = Math.max(columns[column] ?? 0, width)
      return { text, width }
    }),
  )
  const lineOf = (row: (typeof measured)[number]): string =>
    row.map(({ text, width }, column) => text + ' '.repeat((columns[column] ?? 0) - width)).join(COLUMN_GAP)
  return measured.map((row) => `${indent}${lineOf(row)}`.trimEnd()).join('\n')
}
