import { existsSync, readdirSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { type Environment, instancePaths, NOT_RUNNING } from '@hsmlab/adapter-node/local'
import { closest, visible } from '@hsmlab/base'
import type { Problem } from '@hsmlab/operator-api'
import { ownShell } from './own-shell.ts'
import { typedPath } from './start/typed-paths.ts'

/** Most of these errors advise starting hsmlab, which would create an empty instance under the misspelt name. */
const WITHOUT_INSTANCE = [NOT_RUNNING, 'NoHistory', 'NoLogs', 'NoDataFolder']

const isMissing = (folder: string): boolean => {
  try {
    return statSync(folder, { throwIfNoEntry: false }) === undefined
  } catch {
    // The folder may exist behind one that this user cannot enter.
    return false
  }
}

const isDataFolder = (folder: string): boolean => existsSync(instancePaths(folder).controllerKeys)

const namesIn = (folder: string): ReadonlyArray<string> => {
  try {
    return readdirSync(folder)
  } catch {
    // A folder that cannot be listed gives no suggestion.
    return []
  }
}

/** Finds a data folder whose path differs slightly in the first name that does not exist. `rest` follows that name. */
const nearFolder = (path: string, rest = ''): string | undefined => {
  const parent = dirname(path)
  if (parent !== path && !existsSync(parent)) return nearFolder(parent, join(basename(path), rest))
  const names = namesIn(parent).filter((name) => isDataFolder(join(parent, name, rest)))
  const near = closest(basename(path), names)
  return near === undefined ? undefined : join(parent, near, rest)
}

const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile()

/** Returns the message for a problem whose cause is that `folder`, the value of `--data`, is missing, a file, or the project's folder. */
export const missingFolderText = ({ code }: Problem, folder: string, environment: Environment): string | undefined => {
  if (![...WITHOUT_INSTANCE, 'ENOTDIR'].includes(code)) return undefined
  const typed = (path: string): string => visible(ownShell().word(typedPath(path, environment)))
  // The commands that report `NoHistory` also read a saved state.
  if (isFile(folder) && code !== 'NoHistory')
    return `${visible(folder)} is a file, and this command needs a data folder. A saved state can be started with: hsmlab up --data NEW_FOLDER --from ${typed(folder)}`
  const inner = join(folder, '.hsmlab')
  if (!isDataFolder(folder) && isDataFolder(inner))
    return `${visible(folder)} is not a data folder. Did you mean --data ${typed(inner)}?`
  if (!isMissing(folder)) return undefined
  const near = nearFolder(folder)
  const hint = near === undefined ? 'Check the value of --data.' : `Did you mean --data ${typed(near)}?`
  return `The data folder ${visible(folder)} does not exist. ${hint}`
}

/** Returns the message for a command that names no data folder, and is typed where none exists. `folder` is the default one. */
export const otherFolderText = ({ code }: Problem, folder: string): string | undefined =>
  code === NOT_RUNNING && isMissing(folder)
    ? `hsmlab is not running here: there is no data folder .hsmlab in ${visible(dirname(folder))} or above it.
If you started hsmlab in another folder, go there, or add --data FOLDER/.hsmlab.
To start a new instance here: hsmlab up`
    : undefined
