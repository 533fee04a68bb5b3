import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { nearestDataDirectory } from './instance.ts'
import { namedPath } from './named-file.ts'

export type Environment = Readonly<Record<string, string | undefined>>

/** The data folder: `given` (`--data`), else `HSMLAB_DATA`, else `.hsmlab` in the current folder or a parent. */
export const dataDirectory = (given: string | undefined, environment: Environment): string => {
  const named = given ?? environment['HSMLAB_DATA']
  return named === undefined || named === '' ? nearestDataDirectory(process.cwd()) : namedPath(named)
}

/**
 * Whether the folder belongs to a running or stopped instance. Its settings then hold the simulated HSM addresses, where nothing listens.
 */
export const isDataFolder = (folder: string): boolean =>
  ['keys', 'instance.json', 'pkcs11.sock'].some((name) => existsSync(join(folder, name)))
