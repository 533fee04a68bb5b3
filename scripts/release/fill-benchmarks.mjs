import { readFileSync, writeFileSync } from 'node:fs'
import { format, resolveConfig } from 'prettier'

/**
 * `node scripts/release/fill-benchmarks.mjs FILE`: puts one run into docs/reference/benchmarks.md. FILE is the standard output of `hsmlab bench`.
 * Its tables replace the rows of the page's tables, in order. Its last paragraph, the machine, replaces the quotations. The output
 * of `hsmlab bench --only nats` has one table, and replaces only the section "Over NATS".
 */

const PAGE = new URL('../../docs/reference/benchmarks.md', import.meta.url).pathname
const TABLE = /^(\|.*\n\|.*\n)(?:\|.*\n)*/gm

/** The page shows only these columns of the wide tables, which are named by their first heading. */
const COLUMNS = { 'CALLS PER SECOND': [0, 1, 8, 11, 5, 13], KEYS: [0, 1, 2, 4, 7, 8] }
/** The page leaves out the rows that are variants of others. */
const VARIANT = / {2}(4 threads|8 callers) {2}|^The same through the engine/

const fail = (why) => {
  console.error(`fill-benchmarks: ${why}`)
  process.exit(1)
}

const [file = fail('name a file with the output of hsmlab bench')] = process.argv.slice(2)
const paragraphs = readFileSync(file, 'utf8').trim().split('\n\n')
const machine = paragraphs.pop().replaceAll(/^/gm, '> ')
const whole = readFileSync(PAGE, 'utf8')
const isOnlyNats = paragraphs.length === 1 && paragraphs[0].startsWith('OVER NATS')
const page = isOnlyNats ? /^## Over NATS\n.*?(?=^## )/ms.exec(whole)[0] : whole
const tables = page.match(TABLE).length
if (tables !== paragraphs.length) fail(`${file} has ${paragraphs.length} tables, and the page has ${tables}`)

const filled = page
  .replaceAll(/^(> .*\n)+/gm, () => `${machine}\n`)
  .replaceAll(TABLE, (_table, header) => {
    const [names, ...rows] = paragraphs
      .shift()
      .split('\n')
      .filter((line) => !VARIANT.test(line))
      .map((line) => line.split(/ {2,}/))
      .map((cells, _index, [[title]]) => COLUMNS[title]?.map((column) => cells[column]) ?? cells)
    const columns = header.split('\n')[0].split('|').length - 2
    if (names.length !== columns)
      fail(`the table "${names[0]}" has ${names.length} columns, and the page's has ${columns}`)
    return header + rows.map((cells) => `| ${cells.join(' | ')} |\n`).join('')
  })
writeFileSync(
  PAGE,
  await format(
    whole.replace(page, () => filled),
    { ...(await resolveConfig(PAGE)), filepath: PAGE },
  ),
)
