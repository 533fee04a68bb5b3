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

/** Lists the missing folders among `path` and its ancestors, outermost first. */
const missing = async (path: string): Promise<ReadonlyArray<string>> =>
  (await isFolder(path)) || dirname(path) === path ? [] : [...(await missing(dirname(path))), path]

/** Creates world-readable folders for `files` below `prefix`. Appends the new folders to `created`, outermost first. */
export const makeFolders = async (prefix: string, files: ReadonlyArray<string>, created: string[]): Promise<void> => {
  const logs = join(settingsHomeOf(prefix), LOG_FOLDER.path)
  for (const folder of new Set([...files.map((file) => dirname(resolve(prefix, file))), logs])) {
    for (const path of await missing(folder)) {
      await mkdir(path)
      created.push(path)
      // Sets the mode explicitly, because `mkdir` applies the umask.
      await chmod(path, path === logs ? LOG_FOLDER.mode : 0o755)
    }
  }
}
