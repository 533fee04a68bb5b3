import { chmod, mkdir, stat } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { isSystemError } from '@hsmlab/adapter-node/local'
import { settingsHomeOf } from '@hsmlab/cloudhsm-cli'
import { LOG_FOLDER } from './tree-files.ts'

const isFolder = async (path: string): Promise<boolean> => {
  try {
    return (await stat(path)).isDirectory()
  } catch (cause) {
    if (isSystemError(cause) && cause.code === 'ENOENT') return false
    throw cause
  }
}

/** `path` and the folders above it that do not exist, outermost first. */
const missing = async (path: string): Promise<ReadonlyArray<string>> =>
  (await isFolder(path)) || dirname(path) === path ? [] : [...(await missing(dirname(path))), path]

/** Makes the folders of `files` below `prefix` for all users to read. Adds the new ones to `made`, outermost first. */
export const makeFolders = async (prefix: string, files: ReadonlyArray<string>, made: string[]): Promise<void> => {
  const logs = join(settingsHomeOf(prefix), LOG_FOLDER.path)
  for (const folder of new Set([...files.map((file) => dirname(resolve(prefix, file))), logs])) {
    for (const path of await missing(folder)) {
      await mkdir(path)
      made.push(path)
      // `mkdir` leaves out what the umask forbids.
      await chmod(path, path === logs ? LOG_FOLDER.mode : 0o755)
    }
  }
}
