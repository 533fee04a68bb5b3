/**
 * Names such as `keys`, `log` or `pid` do not show whose folder this is. So a first start refuses a folder that has one, and otherwise
 * writes a marker before any other file. The marker stays as long as the folder has such a name, so that hsmlab can start again after a
 * killed first start, or after a reset that kept the user's `keys/app.pem`.
 */

import { existsSync } from 'node:fs'
import { rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { isOfContainers, systemReason, usableFolder } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'
import { isResetUnfinished } from './checkpoint-stages.ts'
import { composeBackupProblem } from './compose-backup.ts'
import { pathsText } from './data-contents.ts'
import { withSpaceNeeded } from './disk-usage.ts'
import { contentsOf, FOLDER_MARKER, isOwnName, namesIn, RESTORE_DRAFT } from './own-files.ts'

/** The client tools, and commands that do not hold the folder, write these before a first start. */
const BEFORE_START = /^(etc|run|cloudhsm-cli\.history|\.gitignore|\.hsmlab-folder|up-\d+\..+|pid\..+)$/

/** Earlier releases wrote no marker, and the volume of a service has none. `hsmlab.log` proves nothing: a refused start left it too. */
const PROOFS = [
  FOLDER_MARKER,
  'keys/audit-sink.json',
  'hardware/AWS_CloudHSM_Root-G1.key',
  'services/joined.json',
  `${RESTORE_DRAFT}/complete`,
]

const takenNames = (root: string): ReadonlyArray<string> =>
  namesIn(root).filter((name) => isOwnName(name) && !BEFORE_START.test(name))

/** Whether a service has got its credentials in this folder. */
export const hasCredentials = (root: string): boolean =>
  namesIn(join(root, 'services')).some((name) => contentsOf(root, `services/${name}/credentials.json`).own.length > 0)

const wasStarted = (root: string): boolean =>
  PROOFS.some((path) => existsSync(join(root, path))) || hasCredentials(root) || isResetUnfinished(root)

/** Whether hsmlab or its containers were ever started with this folder, or it is prepared for containers. */
export const isDataFolder = (root: string): boolean =>
  wasStarted(root) || (isOfContainers(root) && takenNames(root).length === 0)

/** Rejects with the system's error. */
export const markDataFolder = async (root: string): Promise<void> => {
  if (!existsSync(join(root, FOLDER_MARKER))) await writeFile(join(root, FOLDER_MARKER), '')
}

/** Removes the marker, unless the folder has one of hsmlab's names. Rejects with the system's error. */
export const releaseDataFolder = async (root: string): Promise<void> => {
  if (takenNames(root).length === 0) await rm(join(root, FOLDER_MARKER), { force: true })
}

export const unusableFolder = (root: string, why: string): Problem => {
  const fix = /\((?:ENOSPC|EDQUOT)\)$/.test(why)
    ? 'Make room, or name another folder with --data.'
    : 'Name another folder with --data, or HSMLAB_DATA.'
  const cause = `The data folder ${root} cannot be used: ${why}.`
  return { code: 'DataFolderUnusable', message: withSpaceNeeded(cause, root, fix) }
}

/** Creates the data folder, and marks it if `isClaimed`. Resolves to a problem when it cannot be used. */
export const dataFolderProblem = async (root: string, isClaimed = true): Promise<Problem | undefined> => {
  const ofBackup = composeBackupProblem(root)
  if (ofBackup !== undefined) return ofBackup
  try {
    // The names are read first, because a start that runs at the same time writes its marker before them.
    const taken = takenNames(root)
    const isStarted = wasStarted(root)
    if (taken.length > 0 && !isStarted) {
      const option = isOfContainers(root) ? 'HSMLAB_COMPOSE_DATA' : '--data'
      const message = `${root} is not a data folder of hsmlab, and has names that hsmlab needs for its own files: ${pathsText(taken)}. Nothing was changed. Name a new or empty folder with ${option}.`
      return { code: 'ForeignFile', message }
    }
    const usable = await usableFolder(root)
    if (E.isLeft(usable)) return unusableFolder(root, usable.left)
    if (isClaimed && !isStarted) await markDataFolder(root)
    return undefined
  } catch (cause) {
    const usable = await usableFolder(root)
    return unusableFolder(root, E.isLeft(usable) ? usable.left : systemReason(cause))
  }
}
