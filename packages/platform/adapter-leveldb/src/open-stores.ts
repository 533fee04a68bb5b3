/** LevelDB writes to open files without an error after they were removed. The loss would show only at the next start. */

import { statSync } from 'node:fs'
import { join, relative, resolve, sep } from 'node:path'

const directories = new Set<string>()

/** Records that this process has the store in the absolute path `directory` open, until the result is called. */
export const noteOpenStore = (directory: string): (() => void) => {
  directories.add(directory)
  return () => void directories.delete(directory)
}

/** Other errors, such as a missing permission, do not show that the store is gone. */
const isRemoved = (directory: string): boolean => {
  try {
    return statSync(join(directory, 'log', 'LOCK'), { throwIfNoEntry: false }) === undefined
  } catch {
    return false
  }
}

/** The relative paths of the stores below `root` that this process has open, and whose files are gone. */
export const findRemovedStores = (root: string): ReadonlyArray<string> =>
  [...directories]
    .filter((directory) => directory.startsWith(resolve(root) + sep) && isRemoved(directory))
    .map((directory) => relative(root, directory))
    .sort()
