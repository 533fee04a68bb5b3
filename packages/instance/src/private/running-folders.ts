import { readdir } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { isRunning, readInstanceFile } from '@hsmlab/adapter-node/local'
import { dataIn, HOST_FOLDER_PREFIX } from './folder.ts'

/** The data folders of the temporary instances that this user can see running, such as that of a test suite. Use it only for hints. */
export const runningTemporaryFolders = async (): Promise<ReadonlyArray<string>> => {
  const names = await readdir(tmpdir()).catch(() => [])
  const folders = names
    .filter((name) => name.startsWith(HOST_FOLDER_PREFIX))
    .map((name) => dataIn(join(tmpdir(), name)))
  const files = await Promise.all(folders.map(readInstanceFile))
  return folders.filter((_, index) => files[index] !== undefined && isRunning(files[index].pid))
}
