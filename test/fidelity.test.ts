import test from 'ava'
import { enforcedRules, STRICT_ONLY } from '@hsmlab/ports'
import { byPackageName, filesUnder, read } from './support/repository.ts'

/** A row that accepts what AWS refuses needs a leniency, or a cause in the list "What strict mode cannot catch". */

const INDEX = 'docs/reference/fidelity/README.md'
const CAUSES_MAX = 8
const DIRECTION = /(?:^| )(?:Stricter|Neutral|(?:Rule|Lenient|Uncaught): [^.]+)\.$/
/** Typical wording of a row that accepts more than AWS. */
const ACCEPTS_MORE =
  /\b(?:which AWS refuses|(?:is|are) (?:not checked|ignored|also accepted)|accepted too|need not exist)\b/

/** The cells of all table rows in the text, without the headers. */
const tableRows = (text: string): ReadonlyArray<ReadonlyArray<string>> =>
  text
    .replaceAll(/^\|.*\n\| -[ |-]*$/gm, '')
    .split('\n')
    .filter((line) => line.startsWith('|'))
    .map((line) =>
      line
        .split(/(?<!\\)\|/)
        .slice(1, -1)
        .map((cell) => cell.trim()),
    )

const namesAfter = (mark: string, text: string): ReadonlyArray<string> =>
  new RegExp(`${mark}: ([^.]+)\\.`).exec(text)?.[1]?.replaceAll('`', '').split(', ') ?? []

const rows = filesUnder('docs/reference/fidelity')
  .flatMap((page) => read(page).split('\n\n'))
  .filter((block) => /^\|.*\| Source +\|.*\| hsmlab +\|\n/.test(block))
  .flatMap(tableRows)
  // A comment at the end of a row names its tests: in test/ or chaos/, or else after the name of their package.
  .map((cells) => cells.flatMap((cell) => cell.split(' <!-- ')))
  .map(([aws = '', source = '', sign = '', hsmlab = '', tests = '']) => ({
    aws,
    source,
    sign,
    hsmlab,
    tests,
    rules: namesAfter('Rule', hsmlab),
    leniencies: namesAfter('Lenient', hsmlab),
    causes: namesAfter('Uncaught', hsmlab),
  }))

const rowsWhere = (matches: (row: (typeof rows)[number]) => boolean): ReadonlyArray<string> =>
  rows.filter(matches).map(({ aws }) => aws)

test('every row has a sign, and every line with a sign is checked as a row', (t) => {
  const lines = filesUnder('docs/reference/fidelity').flatMap((page) => read(page).match(/ \| [=≈≠?] +\|/g) ?? [])
  t.is(rows.length, lines.length)
})

test('every row that claims the same behaviour as AWS names its source', (t) => {
  t.deepEqual(
    rowsWhere(({ sign, source }) => sign === '=' && source.length < 2),
    [],
  )
})

test('every difference from AWS ends with its direction', (t) => {
  t.deepEqual(
    rowsWhere(({ sign, hsmlab }) => /[≠≈]/.test(sign) && !DIRECTION.test(hsmlab)),
    [],
  )
})

test('every page begins with the differences that can change a result, grouped by their direction', (t) => {
  const marks = ['Uncaught: ', 'Rule: ', 'Lenient: ', 'Stricter.']
  const headings = [
    'Differences that strict mode does not catch',
    'Rules that hold by default',
    'Differences that strict mode removes',
    'What hsmlab refuses or lacks',
  ]
  const misplaced = filesUnder('docs/reference/fidelity')
    .filter((page) => page !== INDEX)
    .flatMap((page) => read(page).split('\n## '))
    .flatMap((section) =>
      tableRows(section).filter(
        (cells) =>
          marks.findIndex((mark) => cells[3]?.includes(mark)) !==
          headings.findIndex((heading) => section.startsWith(heading)),
      ),
    )
  t.deepEqual(misplaced, [])
})

test('no row is marked as harmless although its text says that hsmlab accepts more', (t) => {
  t.deepEqual(
    rowsWhere(({ hsmlab }) => /(?:Stricter|Neutral)\.$/.test(hsmlab) && ACCEPTS_MORE.test(hsmlab)),
    [],
  )
})

test('the rows name exactly the default rules, and those of strict mode', (t) => {
  t.deepEqual([...new Set(rows.flatMap(({ rules }) => rules))].sort(), enforcedRules({}).toSorted())
  t.deepEqual([...new Set(rows.flatMap(({ leniencies }) => leniencies))].sort(), STRICT_ONLY.toSorted())
})

test('the rows name exactly the causes in the short list of what strict mode cannot catch', (t) => {
  const [section = ''] = /### What strict mode cannot catch\n[^]*?(?=\n#|$)/.exec(read(INDEX)) ?? []
  const listed = tableRows(section).map(([cause = '']) => cause)
  t.deepEqual([...new Set(rows.flatMap(({ causes }) => causes))].sort(), listed.toSorted())
  t.true(listed.length <= CAUSES_MAX)
})

test('a row with a leniency states the effect of --strict, and cites a test in strict mode', (t) => {
  const files = ['test', 'packages', 'services'].flatMap(filesUnder).filter((path) => /\.(test|long)\.ts$/.test(path))
  const runsStrict = (name: string): boolean =>
    files.some(
      (file) => byPackageName(file).includes(`${name}.`) && /'--strict'|in strict mode|\bSTRICT\b/.test(read(file)),
    )
  const isTested = (tests: string): boolean =>
    [...tests.matchAll(/`([^`]+)`/g)].some(([, name = '']) => runsStrict(name))
  t.deepEqual(
    rowsWhere(
      ({ leniencies, hsmlab, tests }) => leniencies.length > 0 && !(hsmlab.includes('`--strict`') && isTested(tests)),
    ),
    [],
  )
})
