import { isAbsolute, relative, sep } from 'node:path'
import { dataDirectory, type Environment, type InstanceAddress } from '@hsmlab/adapter-node/local'

/** npm runs a script in its package's folder, and keeps the folder of the user's shell in INIT_CWD. */
const isInShellFolder = ({ INIT_CWD: folder = process.cwd() }: Environment): boolean => folder === process.cwd()

/** The path as the user would type it: relative if it is inside the shell's folder. */
export const typedPath = (path: string, environment: Environment): string => {
  const inner = relative(process.cwd(), path)
  const isInside = inner.split(sep)[0] !== '..' && !isAbsolute(inner)
  return isInside && isInShellFolder(environment) ? inner || '.' : path
}

/**
 * The value of `--data` with which later commands reach `folder`, or `undefined` if they need none. `defaultInstance` is the instance that
 * this process selects without `--data`.
 */
export const typedDataFolder = (
  folder: string,
  defaultInstance: InstanceAddress,
  environment: Environment,
): string | undefined => {
  // HSMLAB_DATA may have been set for this one command.
  const needsVariable = (environment['HSMLAB_DATA'] ?? '') !== '' && dataDirectory(undefined, {}) !== folder
  const isFound = defaultInstance === folder && !needsVariable && isInShellFolder(environment)
  return isFound ? undefined : typedPath(folder, environment)
}
