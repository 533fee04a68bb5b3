import stringWidth from 'fast-string-width'
import { ownCode, withoutCodes } from '../colour.ts'
import { COMMAND_GROUPS } from '../program/command-groups.ts'

/** Marks the start of a command that runs to the end of its line. */
export const COMMAND_MARK = ownCode('w')

/** The columns that a text takes on a terminal. */
export const widthOf = (text: string): number => stringWidth(withoutCodes(text))

const PROGRAM = [
  String.raw`hsmlab (?:(?:${Object.values(COMMAND_GROUPS).flat().join('|')})\b|--)`,
  '(?:cloudhsm-cli|configure-[a-z1]+|aws|docker|docker-compose|openssl|eval|npm|apt-get) ',
  'export [A-Z]|(?:kill|rm) -',
].join('|')
const QUOTED = String.raw`"[^"]*"|'[^']*'`

/** Messages come from many packages as plain text. A command in them follows a colon or a gap, and ends with its sentence. */
const COMMAND = String.raw`(?<=^|: |  )(?:[A-Z_\d]+=\S* )*(?:${PROGRAM})(?:${QUOTED}|[^.,;]|[.,;](?! )|(?<= )\.)*`
const DATE_AND_TIME = String.raw`\d{4}-\d\d-\d\d \d\d:\d\d`

/** Spaces, and then a word, or several words that people copy together. */
const PIECE = new RegExp(
  `( *)(${COMMAND_MARK}.*|(?:${COMMAND}|"(?:${PROGRAM})[^"]*"|${DATE_AND_TIME})[^ ]*|[^ ]+)`,
  'g',
)

/** The width of the widest part of `text` that cannot be broken. */
export const leastWidthOf = (text: string): number =>
  [...text.matchAll(PIECE)].reduce((most, [, , piece = '']) => Math.max(most, widthOf(piece)), 0)

/**
 * Breaks a line at spaces into lines of at most `width` columns, of which the later ones are indented by `indent`. A word or command that
 * is too long for that gets a line of its own, with a smaller indent. If it is wider than `width`, it stays whole.
 */
export const brokenLines = (text: string, width: number, indent = 0): ReadonlyArray<string> => {
  const lines: string[] = []
  let [line, used] = ['', 0]
  for (const [, spaces = '', piece = ''] of text.matchAll(PIECE)) {
    const size = widthOf(piece)
    // A command that no line can hold stays in its column.
    if (used > 0 && (used + spaces.length + size <= width || (size > width && spaces.length > 1))) {
      line += spaces + piece
      used += spaces.length + size
      continue
    }
    if (used > 0) lines.push(line)
    const wanted = used > 0 ? indent : spaces.length
    const lead = size > width ? wanted : Math.min(wanted, width - size)
    line = ' '.repeat(lead) + piece
    used = lead + size
  }
  return [...lines, line]
}

/** The start of a line that its later lines leave free: columns, the number of an item, or an indented label. */
const HANGING = [/^.{0,38}\S {2,}(?=\S)/, /^ *(?:\d+\.|[|*+~-]) /, /^ +[A-Z][a-z]+: /]

const hangingIndent = (line: string): number => {
  const plain = withoutCodes(line)
  const [start] = HANGING.flatMap((pattern) => pattern.exec(plain)?.[0] ?? [])
  const indent = plain.length - plain.trimStart().length
  // The lines that belong under an indented line are indented by two more.
  return start === undefined ? indent + (indent === 0 ? 2 : 4) : stringWidth(start)
}

/** Breaks a line that is wider than `width` columns. Its later lines start below its text. */
export const wrapLine = (line: string, width: number): string =>
  widthOf(line) <= width ? line : brokenLines(line, width, hangingIndent(line)).join('\n')
