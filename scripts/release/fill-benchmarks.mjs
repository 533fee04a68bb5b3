import { readFileSync, writeFileSync } from 'node:fs'
import { format, resolveConfig } from 'prettier'

/**
 * `node scripts/release/fill-benchmarks.mjs FILE...`: puts runs into docs/reference/benchmarks.md. Each FILE is the standard output of
 * `hsmlab bench`, with any sections. A row of the page gets the range of the runs that have this row, and stays if none has it.
 */

const PAGE = new URL('../../docs/reference/benchmarks.md', import.meta.url).pathname
const TABLE = /^(\|.*\n)(\|.*\n)((?:\|.*\n)*)/gm

/** The page shows only these columns of the wide tables, which are named by their first heading. */
const COLUMNS = { 'CALLS PER SECOND': [0, 1, 8, 11, 5, 13], KEYS: [0, 1, 2, 4, 7, 8] }
/** A figure, and not the digits of a name such as p50. */
const FIGURE = /(?<![\w.,-])(\d+(?:,\d{3})*(?:\.\d+)?)/
/** The difference of two latencies is smaller than their change between runs. */
const DIFFERENCE = /: [\d,]+ µs (?:less|more)/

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
        .map((line) => line.replace(DIFFERENCE, '').split(/ {2,}/))
        .map((cells, _index, [[title]]) => COLUMNS[title]?.map((column) => cells[column]) ?? cells),
    )

/** Runs agree in two digits at best. */
const rounded = (value) => value.toLocaleString('en', { maximumSignificantDigits: 2 })

/** Merges the texts that several runs have in one cell. */
const rangeOf = (cells) => {
  const parts = cells.map((cell) => cell.split(FIGURE))
  if (parts.some(({ length }) => length !== parts[0].length))
    fail(`the runs differ in more than figures: ${cells.join(' | ')}`)
  const range = (at) => {
    const values = parts.map((each) => Number(each[at].replaceAll(',', '')))
    return [...new Set([Math.min(...values), Math.max(...values)].map(rounded))].join('–')
  }
  return parts[0].map((text, at) => (at % 2 === 0 ? text : range(at))).join('')
}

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
    const runs = measured.filter((cells) => nameOf(cells) === nameOf(row))
    const cells = row.map((cell, at) =>
      at < nameCount || runs.length === 0 ? cell : rangeOf(runs.map((run) => run[at])),
    )
    return `| ${cells.join(' | ')} |\n`
  })
  return titles + alignment + lines.join('')
})
writeFileSync(PAGE, await format(filled, { ...(await resolveConfig(PAGE)), filepath: PAGE }))
