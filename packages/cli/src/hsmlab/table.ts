import stringWidth from 'fast-string-width'

const COLUMN_GAP = '  '

/** Escapes control characters, so that a label cannot move the cursor or end a line. */
export const printable = (text: string): string =>
  text.replaceAll(/\p{Cc}/gu, (character) => `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`)

/** Formats rows in aligned columns. Colour codes do not count towards the width. */
export const textTable = (rows: ReadonlyArray<ReadonlyArray<string>>, indent = ''): string => {
  const columns: number[] = []
  const measured = rows.map((row) =>
    row.map((text, column) => {
      const width = stringWidth(text)
      columns[column] = Math.max(columns[column] ?? 0, width)
      return { text, width }
    }),
  )
  const lineOf = (row: (typeof measured)[number]): string =>
    row.map(({ text, width }, column) => text + ' '.repeat((columns[column] ?? 0) - width)).join(COLUMN_GAP)
  return measured.map((row) => `${indent}${lineOf(row)}`.trimEnd()).join('\n')
}
