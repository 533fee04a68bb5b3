import { visible } from '@hsmlab/base'

/** Spreadsheets treat a cell that starts with one of these characters as a formula (OWASP, "CSV Injection"). */
const BEGINS_FORMULA = /^\s*[=+\-@＝＋－＠]/u

/** Printable ASCII that has no quotation mark and starts no formula. Most cells match, and need no escaping. */
const PLAIN = /^(?:\w[ !#-~]*)?$/

const cellText = (cell: string | number): string => {
  if (typeof cell === 'number' || PLAIN.test(cell)) return String(cell)
  const escaped = visible(cell)
  return `${BEGINS_FORMULA.test(escaped) ? "'" : ''}${escaped.replaceAll('"', '""')}`
}

/** One RFC 4180 line with every cell quoted. A leading apostrophe prevents a text from being treated as a formula. */
export const csvLine = (cells: ReadonlyArray<string | number>): string =>
  `${cells.map((cell) => `"${cellText(cell)}"`).join(',')}\r\n`

/** The first line. Its byte order mark tells Excel that the file is UTF-8. */
export const csvHead = (columns: ReadonlyArray<string>): string => `\u{feff}${csvLine(columns)}`
