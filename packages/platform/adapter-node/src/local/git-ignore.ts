import { lstat } from 'node:fs/promises'
import { join } from 'node:path'
import { writeWholeFile } from './whole-file.ts'

export const GIT_IGNORE = '.gitignore'

const IGNORE_ALL = '# A data folder of hsmlab. It holds private keys, so git ignores all of it.\n*\n'

/** Adds a `.gitignore` that ignores the whole data folder. An existing file may be the user's, so it is not changed. */
export const keepOutOfGit = async (dataDirectory: string): Promise<void> => {
  const path = join(dataDirectory, GIT_IGNORE)
  if ((await lstat(path).catch(() => undefined)) === undefined) await writeWholeFile(path, IGNORE_ALL, 0o644)
}
