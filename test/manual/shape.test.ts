import { dirname, join } from 'node:path'
import test from 'ava'
import { filesUnder, read } from '../support/repository.ts'

/** The manual stays short, and each answer stays two links from the README. Words are counted as by `wc -w`. */

const MANUAL_WORDS_MAX = 50_000
const PAGE_WORDS_MAX = 1200
const FIRST_PAGE_WORDS_MAX = 900
const README_WORDS_MAX = 800

const pages = filesUnder('docs').filter((path) => path.endsWith('.md'))
const handwritten = pages.filter((path) => !/^docs\/(appendix|recipes)\//.test(path))

const wordsIn = (page: string): number => read(page).match(/\S+/g)?.length ?? 0

const wordsMaxOf = (page: string): number => {
  if (page === 'README.md') return README_WORDS_MAX
  return page.endsWith('/README.md') ? FIRST_PAGE_WORDS_MAX : PAGE_WORDS_MAX
}

const linkedFrom = (page: string): ReadonlyArray<string> =>
  [...read(page).matchAll(/\]\((?!https?:)([^)#\s]+\.md)/g)].map(([, link = '']) => join(dirname(page), link))

test('the handwritten pages are short, each alone and all together', (t) => {
  const tooLong = ['README.md', 'CHANGELOG.md', ...handwritten].filter((page) => wordsIn(page) > wordsMaxOf(page))
  t.deepEqual(tooLong, [], 'leave facts out, or move them to --help or a comment')
  const words = handwritten.reduce((sum, page) => sum + wordsIn(page), 0)
  t.true(words <= MANUAL_WORDS_MAX, `the manual has ${words} words`)
})

test("the README links to each chapter, and a chapter's first page to every other page", (t) => {
  const chapters = linkedFrom('README.md').filter((page) => /^docs\/.*README\.md$/.test(page))
  const reached = new Set([...chapters, ...chapters.flatMap(linkedFrom)])
  t.deepEqual(
    pages.filter((page) => !reached.has(page)),
    [],
  )
})

test('the manual does not link to the pages of the maintainers, which the package lacks', (t) => {
  t.deepEqual(
    pages.filter((page) => linkedFrom(page).some((link) => /^(internals\/|CONTRIBUTING)/.test(link))),
    [],
  )
})

/** The test that types the walk-through of each chapter. */
const WALK_THROUGHS = {
  'docs/audit/README.md': 'test/audit/key-history.int.test.ts',
  'docs/aws/README.md': 'test/aws-api/manual.int.test.ts',
  'docs/chaos/README.md': 'test/compose/fresh-clone.long.ts',
  'docs/connect/README.md': 'test/client/guide-setup.ts',
  'docs/differences/README.md': 'test/manual/walk-throughs.int.test.ts',
  'docs/explore/README.md': 'test/install/start-pages.long.ts',
  'docs/operate/README.md': 'test/start/backups.long.ts',
  'docs/reference/README.md': 'test/manual/walk-throughs.int.test.ts',
  'docs/start/README.md': 'test/install/package-managers.long.ts',
  'docs/testing/README.md': 'test/kits/vitest.long.ts',
}

test("a test reads each chapter's first page", (t) => {
  t.deepEqual(handwritten.filter((page) => /^docs\/.+\/README/.test(page)).toSorted(), Object.keys(WALK_THROUGHS))
  for (const [page, file] of Object.entries(WALK_THROUGHS)) t.true(read(file).includes(`'${page}'`), page)
})
