import { readFileSync, writeFileSync } from 'node:fs'
import { format, resolveConfig } from 'prettier'

/**
 * `node scripts/release/fill-benchmarks.mjs FILE...`: puts one run into docs/reference/benchmarks.md. The files are the standard output of
 * `hsmlab bench`, and together they must have every row of the page, so that no older figure remains.
 */

const PAGE = new URL('../../docs/reference/benchmarks.md', import.meta.url).pathname
const TABLE = /^(\|.*\n)(\|.*\n)((?:\|.*\n)*)/gm

/** The page shows only these columns of the wide tables, which are named by their first heading. */
const COLUMNS = { 'CALLS PER SECOND': [0, 1, 8, 11, 15, 5, 13], KEYS: [0, 1, 2, 4, 7, 8] }
/** A figure, and not the digits of a name such as p50. */
const FIGURE = /(?<![\w.,-])\d+(?:,\d{3})*(?:\.\d+)?/g

const fail = (why) => {
  console.error(`fill-benchmarks: ${why}`)
  process.exit(1)
}

const rowsOf = (file) =>
  readFileSync(file, 'utf8')
    .split('\n\n')
    .flatMap((paragraph) =>
      paragraph
        .split('\n')
        .map((line) => line.split(/ {2,}/))
        .map((cells, _index, [[title]]) => COLUMNS[title]?.map((column) => cells[column]) ?? cells),
    )

/** Runs agree in two digits at best. */
const rounded = (cell) =>
  cell.replaceAll(FIGURE, (figure) =>
    Number(figure.replaceAll(',', '')).toLocaleString('en', { maximumSignificantDigits: 2 }),
  )

const cellsOf = (line) =>
  line
    .split('|')
    .slice(1, -1)
    .map((cell) => cell.trim())

const files = process.argv.slice(2)
if (files.length === 0) fail('name the files with the output of hsmlab bench')
const measured = files.flatMap(rowsOf)

const filled = readFileSync(PAGE, 'utf8').replaceAll(TABLE, (_table, titles, alignment, body) => {
  // The columns up to the last left-aligned one name a row, except the last column.
  const nameCount = Math.max(
    1,
    cellsOf(alignment)
      .slice(0, -1)
      .findLastIndex((cell) => !cell.endsWith(':')) + 1,
  )
  const nameOf = (cells) => `${cells.length} ${cells.slice(0, nameCount).join('|')}`
  const rows = body.trimEnd().split('\n').map(cellsOf)
  const lines = rows.map((row) => {
    const run = measured.find((cells) => nameOf(cells) === nameOf(row)) ?? fail(`the run lacks the row ${row[0]}`)
    return `| ${run.map((cell, at) => (at < nameCount ? cell : rounded(cell))).join(' | ')} |\n`
  })
  return titles + alignment + lines.join('')
})
writeFileSync(PAGE, await format(filled, { ...(await resolveConfig(PAGE)), filepath: PAGE }))
