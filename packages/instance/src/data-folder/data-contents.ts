import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { composeCommandOf, GIT_IGNORE, isOfContainers, runMarkerName } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'
import { REGION_LOGS } from '@hsmlab/region/services'
import { contentsOf, FOLDER_MARKER, namesIn, removeOwnFiles } from './own-files.ts'

/** `reset` holds this file while it clears the folder, so that no instance starts meanwhile. */
export const PID_FILE = 'pid'

/** An instance can start without the other names. NATS's feeds are rebuilt from the logs. */
const STATE: ReadonlySet<string> = new Set([
  ...'audit audit-log clusters controller etc hardware heads hsm key-uses keys operator'.split(' '),
  ...'customerCA.crt customerCA.key ready-made resets.json'.split(' '),
  ...REGION_LOGS,
])

/** The logs whose newest records wait in memory. */
export const BUFFERED_LOGS = ['key-uses', 'cloudtrail-events']
const RUN_MARKERS: ReadonlySet<string> = new Set(BUFFERED_LOGS.map(runMarkerName))

/** For a stopped instance: the logs whose services stopped without writing all their records. */
export const unwrittenLogs = (root: string): ReadonlyArray<string> =>
  BUFFERED_LOGS.filter((log) => existsSync(join(root, runMarkerName(log))))

/** Whether this name in a data folder belongs to a saved state. */
export const isState = (name: string): boolean => STATE.has(name) || RUN_MARKERS.has(name)

/** Whether a reset replaces this name. The record of resets outlasts them, and a checkpoint must not look like a crash. */
export const isResetState = (name: string): boolean => isState(name) && !RUN_MARKERS.has(name) && name !== 'resets.json'

/** The first name of a relative path. */
export const topOf = (path: string): string => path.split('/')[0] ?? ''

/** The relative paths in a data folder that hsmlab did not create. Throws the system's error. */
export const userFilesIn = (dataDirectory: string): ReadonlyArray<string> => contentsOf(dataDirectory).foreign

const NAMED_MAX = 10

/** A list for a message. */
export const pathsText = (paths: ReadonlyArray<string>): string =>
  paths.toSorted().slice(0, NAMED_MAX).join(', ') +
  (paths.length > NAMED_MAX ? ` and ${paths.length - NAMED_MAX} more` : '')

/** The refusal of a command that would remove or move these files of the user. `undefined`: there are none. */
export const userFilesProblem = (dataDirectory: string, paths: ReadonlyArray<string>): Problem | undefined =>
  paths.length === 0
    ? undefined
    : {
        code: 'ForeignFile',
        message: `${dataDirectory} has files that hsmlab did not create, and that this command cannot leave in place: ${pathsText(paths)}. Move them away first. Nothing was changed.`,
      }

/** Why the state in a data folder cannot be removed or replaced. A link in place of `etc` hides only settings. */
export const resetProblem = (dataDirectory: string): Problem | undefined =>
  userFilesProblem(
    dataDirectory,
    contentsOf(dataDirectory).obstacles.filter((path) => isState(topOf(path)) && path !== 'etc'),
  )

export { isOfContainers }

/** Whether the folder is the operator's volume of a composition, whose services have volumes of their own. */
export const isOperatorVolume = (dataDirectory: string): boolean =>
  isOfContainers(dataDirectory) &&
  existsSync(join(dataDirectory, 'keys', 'elsewhere')) &&
  !existsSync(join(dataDirectory, 'services', 'controller'))

/** The command that starts the instance or the containers of this data folder. */
export const startCommand = (dataDirectory: string): string => {
  const has = (name: string): boolean => existsSync(join(dataDirectory, name))
  if (has('services/joined.json')) return 'hsmlab join'
  return isOfContainers(dataDirectory) || !has('keys/controller.json')
    ? composeCommandOf(dataDirectory, 'up')
    : 'hsmlab up'
}

export type ClearResult = Readonly<{
  /** Names in the data folder that were removed. */
  removed: ReadonlyArray<string>
  /** Names that are files of the user, or folders with such files. */
  kept: ReadonlyArray<string>
}>

/** Removes hsmlab's own files from a data folder. It keeps `spared`, `.gitignore`, and `nats`, which identifies a folder for containers. */
export const clearDataFolder = async (
  dataDirectory: string,
  spared: ReadonlyArray<string> = [],
): Promise<ClearResult> => {
  const names = namesIn(dataDirectory)
    .filter((name) => ![PID_FILE, GIT_IGNORE, FOLDER_MARKER, ...spared].includes(name))
    .sort()
  for (const name of names) await removeOwnFiles(dataDirectory, name)
  const left = new Set(namesIn(dataDirectory))
  return { removed: names.filter((name) => !left.has(name)), kept: names.filter((name) => left.has(name)) }
}
