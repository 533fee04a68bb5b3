import { existsSync, readdirSync, statSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { type Environment, instancePaths, NOT_RUNNING } from '@hsmlab/adapter-node/local'
import { closest } from '@hsmlab/event-sourcing'
import type { Problem } from '@hsmlab/protocol/local'
import { visible } from '@hsmlab/user-files'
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
  const names = namesIn(parent).filter((name) => existsSync(instancePaths(join(parent, name, rest)).controllerKeys))
  const near = closest(basename(path), names)
  return near === undefined ? undefined : join(parent, near, rest)
}

/** Returns the message for a problem whose cause is that `folder`, the value of `--data`, does not exist. */
export const missingFolderText = ({ code }: Problem, folder: string, environment: Environment): string | undefined => {
  if (!WITHOUT_INSTANCE.includes(code) || !isMissing(folder)) return undefined
  const near = nearFolder(folder)
  const hint =
    near === undefined
      ? 'Check the value of --data.'
      : `Did you mean --data ${visible(ownShell().word(typedPath(near, environment)))}?`
  return `The data folder ${visible(folder)} does not exist. ${hint}`
}
