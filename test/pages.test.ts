import { existsSync } from 'node:fs'
import { basename, dirname, join, normalize } from 'node:path'
import test from 'ava'
import { byPackageName, filesUnder, packages, read, root } from './support/repository.ts'

/** Checks the files, headings, tests and packages that the docs refer to, because these references go stale after a move. */

const pages = [
  'README.md',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  'SECURITY.md',
  ...['docs', 'examples', 'internals', 'packages', 'services', 'test']
    .flatMap(filesUnder)
    .filter((path) => path.endsWith('.md')),
]

const PROGRAMS = Object.keys((JSON.parse(read('package.json')) as Readonly<{ bin: object }>).bin)

const proseOf = (page: string): string => read(page).replaceAll(/^```.*?^```$/gms, '')

/** The anchor that GitHub generates for a heading. */
const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
    .trim()
    .replaceAll(' ', '-')

const anchorsOf = (page: string): ReadonlyArray<string> =>
  [...proseOf(page).matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) => anchorOf(heading))

const leadsNowhere = (page: string, link: string): boolean => {
  const [path = '', anchor] = link.split('#')
  const target = path === '' ? page : normalize(join(dirname(page), path))
  if (!existsSync(join(root, target))) return true
  return anchor !== undefined && target.endsWith('.md') && !anchorsOf(target).includes(anchor)
}

/** The links of a page to files of the repository. */
const linksOf = (page: string): ReadonlyArray<string> =>
  [...proseOf(page).matchAll(/\]\((?!https?:)([^)\s]+)\)/g)].map(([, link = '']) => link)

test('every link in the docs points to an existing file and heading', (t) => {
  const broken = pages.flatMap((page) =>
    linksOf(page)
      .filter((link) => leadsNowhere(page, link))
      .map((link) => `${page}: ${link}`),
  )
  t.deepEqual(broken, [])
})

test('every page and heading that the code or a message names exists', (t) => {
  const named = filesUnder('.')
    .filter((path) => !path.endsWith('.md'))
    .flatMap((path) =>
      [...read(path).matchAll(/(?<![\w/-])(?:\.\.\/)*((?:docs|internals)\/[\w/.-]+\.md(?:#[\w-]+)?)/g)].map(
        ([, link = '']) => ({
          path,
          link,
        }),
      ),
    )
  t.true(named.some(({ link }) => link.includes('#')))
  t.deepEqual(
    named.filter(({ link }) => leadsNowhere('README.md', link)),
    [],
  )
})

/** We do not own these names on the npm registry. A package runner would download them if the program is not installed. */
test('no page, message or script makes npm fetch the name of one of our programs', (t) => {
  const runner = /\b(npx|pnpx|bunx|(npm|pnpm|yarn|bun) (exec|x|dlx|install|i|add))/.source
  const names = [...PROGRAMS, '@hsmlab/[\\w-]+', 'configure-[$]'].join('|')
  const fetches = new RegExp(`${runner}(\\s+-[\\w-]*)*[\\s=]+(${names})(?!-)`)
  const found = filesUnder('.').filter((path) => fetches.test(read(path)))
  t.deepEqual(found, [], 'write the name of the program alone')
  for (const command of ['npx NAME up', 'npx --no NAME', 'npm exec -- NAME', 'npm install --global NAME@1']) {
    t.regex(command.replace('NAME', 'hsmlab'), fetches)
  }
})

/** The AWS CLI of Debian 12 ignores AWS_ENDPOINT_URL, and every version calls AWS if the option is empty. */
test('every AWS CLI command of a page sets an endpoint that cannot be empty, and no module path is unquoted', (t) => {
  const unsafe = pages.flatMap((page) =>
    (read(page).match(/^```.*?^```$/gms) ?? [])
      .flatMap((block) => block.replaceAll('\\\n', '').split('\n'))
      .filter((line) =>
        /(^|[$|({;&]|- ) *aws [a-z-]/.test(line)
          ? !/--endpoint-url ("?\$\{AWS_ENDPOINT_URL:\?\}|http:\/\/127|\$env:)/.test(line)
          : /--module \$(?!env:)/.test(line),
      )
      .map((line) => `${page}: ${line}`),
  )
  t.deepEqual(unsafe, [])
})

test('a page defines awslab before it uses that function', (t) => {
  const firstUses = pages.flatMap((page) => /awslab[ (].*/.exec(read(page))?.[0] ?? [])
  t.deepEqual([...new Set(firstUses)], ['awslab() { aws --endpoint-url "${AWS_ENDPOINT_URL:?}" "$@"; }'])
})

test('every test that a page names exists', (t) => {
  const files = ['test', 'packages', 'services'].flatMap(filesUnder).flatMap((file) => [file, byPackageName(file)])
  const exists = (name: string): boolean =>
    files.some((file) => file.startsWith(name) && /^($|[./])/.test(file.slice(name.length)))
  const missing = [
    'test/faults/README.md',
    'internals/reliability.md',
    'test/README.md',
    'packages/hsm/crypto/test/README.md',
  ].flatMap((page) =>
    [...read(page).matchAll(/`((?:[\w-]+\/)*(?:test|src\/contract)(?:\/[\w./-]+)?)`/g)]
      .map(([, path = '']) => path)
      .filter((path) => !exists(path))
      .map((path) => `${page}: ${path}`),
  )
  t.deepEqual(missing, [])
})

test("the manual shows no path of hsmlab's own tests", (t) => {
  const shown = pages
    .filter((page) => page.startsWith('docs/'))
    .flatMap(
      (page) =>
        proseOf(page)
          .replaceAll(/<!--.*?-->/gs, '')
          .match(/`(?:[\w-]+\/)*test\/[\w./-]+`/g) ?? [],
    )
  t.deepEqual(shown, [])
})

const unnamedIn = (page: string, names: ReadonlyArray<string>): ReadonlyArray<string> =>
  names.filter((name) => !read(page).includes(`\`${name}\``))

test('the README above a package links to it', (t) => {
  const isLinked = (folder: string): boolean =>
    read(`${dirname(folder)}/README.md`).includes(`](${basename(folder)}/README.md)`)
  t.deepEqual(
    packages.filter((folder) => !isLinked(folder)),
    [],
  )
})

test('CONTRIBUTING.md is short', (t) => {
  t.true(read('CONTRIBUTING.md').split(/\s+/).length < 1500, 'move the details to internals')
})

test('the index of tests names every folder', (t) => {
  const folders = filesUnder('test').flatMap((path) => /^test\/([^/]+)\//.exec(path)?.[1] ?? [])
  t.deepEqual(unnamedIn('test/README.md', [...new Set(folders)]), [])
})

test('the page of commands names every program', (t) => {
  t.deepEqual(unnamedIn('docs/reference/README.md', PROGRAMS), [])
})

test('the index of decisions links to every decision', (t) => {
  const index = read('internals/decisions/README.md')
  const decisions = filesUnder('internals/decisions')
    .map((path) => basename(path))
    .filter((name) => name !== 'README.md')
  t.deepEqual(
    decisions.filter((name) => !index.includes(`(${name})`)),
    [],
  )
})
