import { existsSync, readFileSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { instancePaths } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'

/** Whether each service's volume in `backup` is the whole data folder, as with `HSMLAB_COMPOSE_DATA`. */
export const isOfOneFolder = (backup: string): boolean =>
  existsSync(instancePaths(join(backup, 'services', 'controller')).controllerKeys)

/** The first client proxy leaves the operator's folder only for a volume. An unreadable list is reported by the command itself. */
const hasOwnVolumes = (backup: string): boolean => {
  const list = E.tryCatch(() => readFileSync(join(backup, 'data', 'keys', 'elsewhere'), 'utf8'), String)
  return E.isRight(list) && /^client-proxy$/m.test(list.right)
}

/** The container `instance` has the live volumes in the same layout, at the root of its file system. A live operator has no `services` beside it. */
const isBackup = (folder: string): boolean =>
  dirname(folder) !== folder &&
  ['data', 'services'].every((name) => existsSync(join(folder, name))) &&
  (isOfOneFolder(folder) || hasOwnVolumes(folder))

/** The unpacked archive of a composition that `path` is, or of which `path` is a volume: `data` or `services/NAME`. */
export const composeBackupAt = (path: string): string | undefined => {
  const [folder, parent] = [resolve(path), dirname(resolve(path))]
  return [
    folder,
    ...(basename(folder) === 'data' ? [parent] : []),
    ...(basename(parent) === 'services' ? [dirname(parent)] : []),
  ].find(isBackup)
}

/** The refusal of a command that writes to its data folder, or needs a running instance. `what` says what that folder is. */
export const onlyReadProblem = (what: string): Problem => ({
  code: 'BackupOnlyRead',
  message: `${what}. Only events, replay, audit, and backup list and show read a Compose backup, and no command starts or changes it. To restore it, see docs/operate/backups.md#restore-under-compose`,
})

export const composeBackupProblem = (path: string): Problem | undefined => {
  const backup = composeBackupAt(path)
  return backup === undefined ? undefined : onlyReadProblem(`${backup} is an unpacked Compose backup`)
}
