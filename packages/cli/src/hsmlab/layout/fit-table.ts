import { ownCode, withoutCodes } from '../colour.ts'
import { brokenLines, leastWidthOf, widthOf } from './wrap-line.ts'

/** Marks the start of each cell. */
export const CELL_MARK = ownCode('t')
/** Marks the first row of a table. */
export const TABLE_MARK = ownCode('b')
/** Marks a row of titles. */
export const TITLES_MARK = ownCode('h')

export const COLUMN_GAP = 2
/** Text in a narrower column is hard to read. */
const TEXT_WIDTH_MIN = 22
/** A longer word in the first column gets a line above its row, so that it does not displace the other columns. */
const FIRST_WIDTH_MAX = 40
const BELOW_INDENT = 4

type Row = ReadonlyArray<string>
type Column = Readonly<{ at: number; least: number; most: number }>

const total = (widths: ReadonlyArray<number>): number =>
  widths.reduce((sum, each) => sum + each + COLUMN_GAP, -COLUMN_GAP)

const columnsOf = (rows: ReadonlyArray<Row>): ReadonlyArray<Column> => {
  const columns: Column[] = []
  for (const row of rows)
    for (const [at, cell] of row.entries()) {
      const { least = 0, most = 0 } = columns[at] ?? {}
      const width = widthOf(cell)
      const whole = width <= Math.max(least, TEXT_WIDTH_MIN) ? width : Math.max(TEXT_WIDTH_MIN, leastWidthOf(cell))
      const needed = at === 0 && whole > FIRST_WIDTH_MAX ? TEXT_WIDTH_MIN : whole
      columns[at] = { at, least: Math.max(least, needed), most: Math.max(most, width) }
    }
  return columns.filter(({ most }) => most > 0)
}

/** Leaves out the columns that need the most room, until the rest fits. The first column stays. */
const keptColumns = (columns: ReadonlyArray<Column>, room: number): ReadonlyArray<Column> => {
  if (columns.length <= 1 || total(columns.map(({ least }) => least)) <= room) return columns
  const widest = columns.slice(1).reduce((a, b) => ((b.least - a.least || b.most - a.most) >= 0 ? b : a))
  return keptColumns(
    columns.filter((each) => each !== widest),
    room,
  )
}

/** Shares the spare room evenly among the columns that can use it. */
const widthsOf = (columns: ReadonlyArray<Column>, room: number): ReadonlyArray<number> => {
  const upTo = (limit: number): ReadonlyArray<number> =>
    columns.map(({ least, most }) => Math.max(least, Math.min(most, limit)))
  let limit = room
  while (limit > 0 && total(upTo(limit)) > room) limit -= 1
  return upTo(limit)
}

/**
 * Fits the marked lines of one table into `width` columns. Long cells are broken inside their column. If that is not enough, the widest
 * columns move below each row, with their titles.
 */
export const fitTable = (lines: ReadonlyArray<string>, width: number): ReadonlyArray<string> => {
  if (lines.every((line) => widthOf(line) <= width)) return lines
  const start = lines[0]?.split(CELL_MARK)[0] ?? ''
  const indent = withoutCodes(start)
  const rows = lines.map((line) =>
    line
      .split(CELL_MARK)
      .slice(1)
      .map((cell) => cell.trimEnd()),
  )
  const titles = start.includes(TITLES_MARK) ? rows[0] : undefined
  const [columns, room] = [columnsOf(rows), width - indent.length]
  const kept = keptColumns(columns, room)
  const [widths, moved] = [widthsOf(kept, room), columns.filter((each) => !kept.includes(each))]

  const aligned = (row: Row): ReadonlyArray<string> => {
    const [first = '', ...others] = row
    if (first !== '' && kept[0]?.at === 0 && leastWidthOf(first) > (widths[0] ?? 0))
      return [...brokenLines(indent + first, width), ...aligned(['', ...others]).filter((line) => line !== '')]
    const cells = kept.map(({ at }, index) => brokenLines(row[at] ?? '', widths[index] ?? 0))
    return Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, line) => {
      const padded = cells.map(
        ({ [line]: text = '' }, index) => text + ' '.repeat((widths[index] ?? 0) - widthOf(text) + COLUMN_GAP),
      )
      return (indent + padded.join('')).trimEnd()
    })
  }
  const below = (row: Row): ReadonlyArray<string> => {
    const lead = ' '.repeat(indent.length + BELOW_INDENT)
    const packed: string[] = []
    for (const { at } of moved) {
      const [title, cell = '', last] = [withoutCodes(titles?.[at] ?? ''), row[at], packed.at(-1)]
      if (cell === '') continue
      const text = title === '' ? cell : `${title.slice(0, 1)}${title.slice(1).toLowerCase()}: ${cell}`
      if (last !== undefined && widthOf(`${last}  ${text}`) <= width) packed[packed.length - 1] = `${last}  ${text}`
      else packed.push(lead + text)
    }
    return packed.flatMap((line) => brokenLines(line, width, lead.length + 2))
  }
  return rows.flatMap((row) => [...aligned(row), ...(row === titles ? [] : below(row))])
}
