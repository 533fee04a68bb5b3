import { readdirSync, readFileSync } from 'node:fs'
import { basename, join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { ownerOf, WORKSPACES } from '../../scripts/build/sources.mjs'

/** The root folder of the repository. */
export const root = join(import.meta.dirname, '../..')

const NOT_OURS: ReadonlySet<string> = new Set(['node_modules', 'dist', '.turbo', '.git', '.hsmlab'])

/** All source files under `folder`, as paths from the root. */
export const filesUnder = (folder: string): ReadonlyArray<string> =>
  readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name)
    if (NOT_OURS.has(entry.name)) return []
    return entry.isDirectory() ? filesUnder(path) : [relative('.', path)]
  })

export const read = (path: string): string => readFileSync(join(root, path), 'utf8')

/** The folder of each package and service. */
export const packages: ReadonlyArray<string> = WORKSPACES

/** The folder of each service. */
export const services: ReadonlyArray<string> = packages.filter((folder) => folder.startsWith('services/'))

/** The arguments of Node that run one of our TypeScript files, with the compile cache of the tests. */
export const sourceArguments = (file: URL): ReadonlyArray<string> => [
  `--import=${import.meta.resolve('../../scripts/test-runner/compile-cache.mjs')}`,
  fileURLToPath(file),
]

type Manifest = Readonly<{
  name: string
  dependencies?: Readonly<Record<string, string>>
  devDependencies?: Readonly<Record<string, string>>
}>

const manifestOf = (folder: string): Manifest => JSON.parse(read(join(folder, 'package.json'))) as Manifest

const folderOf = new Map(packages.map((folder) => [manifestOf(folder).name, folder]))

const nameOf = new Map([...folderOf].map(([name, folder]) => [folder, basename(name)]))

/** A path in which the name of its package replaces the package's folder, as pages cite tests: `aws-kms/test/aliases.test.ts`. */
export const byPackageName = (path: string): string => {
  const folder = ownerOf(path)
  return (nameOf.get(folder) ?? folder) + path.slice(folder.length)
}

const ours = (names: Readonly<Record<string, string>> | undefined): ReadonlyArray<string> =>
  Object.keys(names ?? {}).flatMap((name) => folderOf.get(name) ?? [])

/** The folders of the workspace packages that the package in `folder` depends on, and of its additional test dependencies. */
export const dependenciesOf = (
  folder: string,
): Readonly<{ source: ReadonlyArray<string>; test: ReadonlyArray<string> }> => {
  const { dependencies, devDependencies } = manifestOf(folder)
  const source = ours(dependencies)
  return { source, test: [...source, ...ours(devDependencies)] }
}
