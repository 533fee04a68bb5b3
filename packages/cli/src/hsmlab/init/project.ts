import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { findAbove } from '@hsmlab/adapter-node/local'
import { foldersFrom } from '../program/find-settings.ts'

/** The user's project. Paths are relative to its folder, with forward slashes. */
export interface Project {
  readonly folder: string
  /** Its files near the top, the shallow ones first. */
  readonly files: ReadonlyArray<string>
  /** The text of all files whose paths match, for a search in it. Throws the system's error. */
  readonly read: (paths: RegExp) => string
  /** The nearest folder, from the project's upwards, that has this path. */
  readonly folderWith: (path: string) => string | undefined
}

const FOLDERS_MAX = 500
const NOT_OF_THE_USER = /^(?:\..*|node_modules|venv|site-packages|vendor|dist|build|target|coverage|__pycache__)$/

const filesIn = (root: string): ReadonlyArray<string> => {
  const [folders, files] = [['.'], [] as string[]]
  for (const folder of folders) {
    try {
      for (const entry of readdirSync(join(root, folder), { withFileTypes: true })) {
        const path = posix.join(folder, entry.name)
        if (!entry.isDirectory()) files.push(path)
        else if (!NOT_OF_THE_USER.test(entry.name) && folders.length < FOLDERS_MAX) folders.push(path)
      }
    } catch {
      // A folder that the user cannot read, such as a container's volume, has none of their tests.
    }
  }
  return files
}

export const openProject = (folder: string): Project => {
  const files = filesIn(folder)
  return {
    folder,
    files,
    read: (paths) =>
      files
        .filter((path) => paths.test(path))
        // Without its zero bytes, UTF-16 can be searched too.
        .map((path) => readFileSync(join(folder, path), 'utf8').replaceAll('\0', ''))
        .join('\n'),
    folderWith: (path) => foldersFrom(folder).find((each) => existsSync(join(each, path))),
  }
}

export const template = (name: string): string =>
  readFileSync(findAbove(import.meta.url, `examples/init/${name}`), 'utf8')
