import { createHash } from 'node:crypto'
import { existsSync, readdirSync, statSync } from 'node:fs'
import { dirname, join, posix } from 'node:path'
import { fileURLToPath } from 'node:url'

/** What the build reads. Paths are relative to `root`, and have `/` on all systems. */

export const root = dirname(dirname(dirname(fileURLToPath(import.meta.url))))

/** The folders of the workspaces in `packages` or `services`. A folder that git has left behind has no package.json. */
export const workspacesIn = (/** @type {string} */ group) =>
  readdirSync(join(root, group)).filter((name) => existsSync(join(root, group, name, 'package.json')))

const FOLDERS = ['packages', 'services', 'test', 'scripts']
const SETTINGS = ['tsconfig.json', 'tsconfig.base.json', 'package-lock.json']
const NOT_SOURCES = new Set(['node_modules', 'dist', '.turbo', '__pycache__'])

/** @type {(folder: string) => string[]} */
export const sourcesIn = (folder) =>
  readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    if (NOT_SOURCES.has(entry.name)) return []
    const path = posix.join(folder, entry.name)
    return entry.isDirectory() ? sourcesIn(path) : [path]
  })

export const sources = () => [...FOLDERS.flatMap(sourcesIn), ...SETTINGS]

/** A digest of the names, times and sizes of files. */
export const stateOf = (paths) => {
  const hash = createHash('sha256')
  for (const path of paths) {
    // An editor's temporary file may have been deleted by now.
    const { mtimeMs, size } = statSync(join(root, path), { throwIfNoEntry: false }) ?? {}
    hash.update(`${path} ${mtimeMs} ${size}\n`)
  }
  return hash.digest('hex')
}

export const isTest = (path) => /^((packages|services)\/[^/]+\/)?test\//.test(path)

/** The JavaScript that a TypeScript file compiles to. */
export const compiledOf = (source) => source.replace(/^(test|[^/]+\/[^/]+)\//, '$1/dist/').replace(/tsx?$/, 'js')
