import { globSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { packages, read, root } from './support/repository.ts'

/** The tools ignore a pattern that matches nothing. After a move, its rule would stop applying without an error. */

const json = <Settings>(path: string): Settings => JSON.parse(read(path)) as Settings

/** Each alternative must match by itself: `{a,b}/src` is `a/src` and `b/src`. */
const alternativesOf = (pattern: string): ReadonlyArray<string> => {
  const [braces, list] = /\{([^{}]*)\}/.exec(pattern) ?? []
  if (braces === undefined || list === undefined) return [pattern]
  return list.split(',').flatMap((each) => alternativesOf(pattern.replace(braces, each)))
}

const unmatched = (patterns: ReadonlyArray<string>): ReadonlyArray<string> =>
  patterns
    .flatMap(alternativesOf)
    .filter((pattern) => globSync(pattern, { cwd: root, exclude: ['node_modules', 'dist'] }).length === 0)

const pathsIn = (file: string): ReadonlyArray<string> =>
  read(file).match(/(?<=^|")\{?(?:packages|services|test)\/[^\s"]+/gm) ?? []

test('an alternative that matches no file is found', (t) => {
  t.deepEqual(unmatched(['packages/{cli,domain}/src/**']), ['packages/domain/src/**'])
})

test('every pattern of the linter matches a file', (t) => {
  const { overrides } = json<{ overrides: { files: string[] }[] }>('.oxlintrc.json')
  t.deepEqual(unmatched(overrides.flatMap(({ files }) => files)), [])
})

for (const file of ['tsconfig.json', 'tsconfig.pure.json', '.prettierignore', '.gitattributes']) {
  test(`every path in ${file} matches a file`, (t) => {
    t.not(pathsIn(file).length, 0)
    t.deepEqual(unmatched(pathsIn(file)), [])
  })
}

test('every package is in one layer, and every layer of the boundaries has a package', (t) => {
  const { boundaries } = json<{ boundaries: { tags: Record<string, { dependencies: { allow: string[] } }> } }>(
    'turbo.json',
  )
  const layers = Object.keys(boundaries.tags)
  const allowed = Object.values(boundaries.tags).flatMap(({ dependencies }) => dependencies.allow)
  const used = packages.map((folder) => String(json<{ tags?: string[] }>(join(folder, 'turbo.json')).tags))
  t.deepEqual(
    [new Set(used), new Set(allowed)].map((names) => [...names].toSorted()),
    [layers.toSorted(), layers.toSorted()],
  )
})
