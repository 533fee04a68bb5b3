import test from 'ava'
import { enforcedRules, STRICT_ONLY } from '@hsmlab/ports'
import { byPackageName, filesUnder, read } from '../support/repository.ts'
import { BY_SUBJECT } from './differences.ts'

/** A row that accepts what AWS refuses needs a leniency, or a cause in the list "What strict mode cannot catch". */

const RULES = 'docs/differences/rules.md'
const CAUSES_MAX = 8
const DIRECTION = /(?:^| )(?:Stricter|Neutral|(?:Rule|Lenient|Uncaught): [^.]+)\.$/
/** Typical wording of a row that accepts more than AWS. */
const ACCEPTS_MORE =
  /\b(?:which AWS refuses|(?:is|are) (?:not checked|ignored|also accepted)|accepted too|need not exist)\b/

const namesAfter = (mark: string, text: string): ReadonlyArray<string> =>
  new RegExp(`${mark}: ([^.]+)\\.`).exec(text)?.[1]?.replaceAll('`', '').split(', ') ?? []

const rows = Object.values(BY_SUBJECT)
  .flat()
  .map(({ tests = [], ...row }) => ({
    ...row,
    tests,
    rules: namesAfter('Rule', row.hsmlab),
    leniencies: namesAfter('Lenient', row.hsmlab),
    causes: namesAfter('Uncaught', row.hsmlab),
  }))

const rowsWhere = (matches: (row: (typeof rows)[number]) => boolean): ReadonlyArray<string> =>
  rows.filter(matches).map(({ aws }) => aws)

test('every row has a sign', (t) => {
  t.deepEqual(
    rowsWhere(({ sign }) => !/^[=≈≠?]$/.test(sign)),
    [],
  )
})

test('every test that a row names exists', (t) => {
  const files = ['test', 'chaos', 'packages', 'services']
    .flatMap(filesUnder)
    .flatMap((file) => [file, byPackageName(file)])
  const exists = (name: string): boolean =>
    files.some((file) => file.startsWith(name) && /^($|[./])/.test(file.slice(name.length)))
  t.deepEqual(
    rows.flatMap(({ tests }) => tests).filter((name) => !exists(name)),
    [],
  )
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
  const [section = ''] = /## What strict mode cannot catch\n[^]*?(?=\n#|$)/.exec(read(RULES)) ?? []
  const listed = section.match(/(?<=^\| )[a-z]+/gm) ?? []
  t.deepEqual([...new Set(rows.flatMap(({ causes }) => causes))].sort(), listed.toSorted())
  t.true(listed.length <= CAUSES_MAX)
})

test('a row with a leniency states the effect of --strict, and cites a test in strict mode', (t) => {
  const files = ['test', 'packages', 'services'].flatMap(filesUnder).filter((path) => /\.(test|long)\.ts$/.test(path))
  const runsStrict = (name: string): boolean =>
    files.some(
      (file) => byPackageName(file).includes(`${name}.`) && /'--strict'|in strict mode|\bSTRICT\b/.test(read(file)),
    )
  t.deepEqual(
    rowsWhere(
      ({ leniencies, hsmlab, tests }) =>
        leniencies.length > 0 && !(hsmlab.includes('`--strict`') && tests.some(runsStrict)),
    ),
    [],
  )
})
