type Row = ReadonlyArray<string>

/** A table without alignment spaces. */
export const markdownTable = (headings: Row, rows: ReadonlyArray<Row>): string =>
  [headings, headings.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|').replaceAll('\n', ' ')).join(' | ')} |`)
    .join('\n')

/** Converts the plain text of a help or a message. Options, variables and quoted commands become code, and special characters are escaped. */
export const markdownOf = (text: string): string =>
  text
    .split(/("[^"]+"|(?<![\w-])--[a-z][\w-]*|\$?HSMLAB_\w+)/)
    .map((piece, index) => (index % 2 === 1 ? `\`${piece.replaceAll('"', '')}\`` : piece.replaceAll(/[*<\\]/g, '\\$&')))
    .join('')
