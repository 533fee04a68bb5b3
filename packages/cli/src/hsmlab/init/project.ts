import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join, posix, relative, resolve, sep } from 'node:path'
import { findAbove } from '@hsmlab/adapter-node/local'
import { foldersFrom } from '../program/find-settings.ts'

export type NewFile = Readonly<{ path: string; text: string }>

/** The user's project. Paths are relative to its folder, with forward slashes. */
export interface Project {
  readonly folder: string
  /** The top folder of its git repository, or else its own folder. */
  readonly repository: string
  readonly isInRepository: (path: string) => boolean
  /** Its files near the top, the shallow ones first. */
  readonly files: ReadonlyArray<string>
  /** The text of all files whose paths match, for a search in it. Throws the system's error. */
  readonly read: (paths: RegExp) => string
  /** The nearest folder, from the project's upwards, that has this path. */
  readonly folderWith: (path: string) => string | undefined
  /** The text of the file that `folderWith` finds. It is empty if there is no such file. */
  readonly readNearest: (path: string) => string
  /** The text of this file in the project's folder and all above it in its repository, the nearest first. */
  readonly readAbove: (path: string) => string
}

const FOLDERS_MAX = 500
const NOT_OF_THE_USER = /^(?:\..*|node_modules|venv|site-packages|vendor|dist|build|target|coverage|__pycache__)$/

const isLinkToFile = (path: string): boolean => existsSync(path) && statSync(path).isFile()

const filesIn = (root: string): ReadonlyArray<string> => {
  const [folders, files] = [['.'], [] as string[]]
  for (const folder of folders) {
    try {
      for (const entry of readdirSync(join(root, folder), { withFileTypes: true })) {
        const path = posix.join(folder, entry.name)
        if (entry.isFile() || isLinkToFile(join(root, path))) files.push(path)
        else if (entry.isDirectory() && !NOT_OF_THE_USER.test(entry.name) && folders.length < FOLDERS_MAX)
          folders.push(path)
      }
    } catch {
      // A folder that the user cannot read, such as a container's volume, has none of their tests.
    }
  }
  return files
}

export const openProject = (folder: string): Project => {
  const files = filesIn(folder)
  const folderWith: Project['folderWith'] = (path) => foldersFrom(folder).find((each) => existsSync(join(each, path)))
  const repository = folderWith('.git') ?? folder
  return {
    folder,
    repository,
    isInRepository: (path) => resolve(folder, path).startsWith(repository + sep),
    files,
    read: (paths) =>
      files
        .filter((path) => paths.test(path))
        // Without its zero bytes, UTF-16 can be searched too.
        .map((path) => readFileSync(join(folder, path), 'utf8').replaceAll('\0', ''))
        .join('\n'),
    folderWith,
    readNearest: (path) => {
      const owner = folderWith(path)
      return owner === undefined ? '' : readFileSync(join(owner, path), 'utf8')
    },
    readAbove: (path) =>
      foldersFrom(folder)
        .filter((each) => each.startsWith(repository) && isLinkToFile(join(each, path)))
        .map((each) => readFileSync(join(each, path), 'utf8'))
        .join('\n'),
  }
}

/** The path from the project to its own hsmlab, or else to the one that is running. */
export const hsmlabIn = ({ folder, folderWith }: Project): string => {
  const owner = folderWith('node_modules/hsmlab')
  const path =
    owner === undefined
      ? join(findAbove(import.meta.url, 'examples/init'), '../..')
      : join(owner, 'node_modules/hsmlab')
  return relative(folder, path).replaceAll('\\', '/')
}

/** The runner's configuration finds the existing tests, so the new one goes beside one of them. A second `init` finds its own file. */
export const neighbourIn = ({ files }: Project, pattern: RegExp): string | undefined => {
  const tests = files.filter((path) => pattern.test(path) && !/e2e|cypress|playwright/.test(path))
  return tests.find((path) => /hsmlab\.[^/]*$/.test(path)) ?? tests[0]
}

export const template = (name: string): string =>
  readFileSync(findAbove(import.meta.url, `examples/init/${name}`), 'utf8')
