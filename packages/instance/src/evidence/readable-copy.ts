import { existsSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { isSystemError, systemReason, withControl } from '@hsmlab/adapter-node/local'
import { registerCopy } from '@hsmlab/audit'
import type { AsyncResult, Problem } from '@hsmlab/operator-api'
import { CHECKPOINT_FOLDER, isResetUnfinished } from '../data-folder/checkpoint-stages.ts'
import { composeBackupAt } from '../data-folder/compose-backup.ts'
import { MANIFEST_NAME } from '../saved-state/manifest.ts'
import { mirrorOf, passesWhile } from '../saved-state/mirror.ts'
import { type ScratchFolder, scratchFolder } from './scratch-folder.ts'

/** Another command may complete the reset while the folder is copied. */
const PASSES_MAX = 50

const notCopied = (source: string, why: string): Problem => ({
  code: 'TemporaryCopyFailed',
  message: `hsmlab needs a temporary copy of ${source}, and cannot write it in ${tmpdir()}: ${why}. Make room there, or set ${process.platform === 'win32' ? 'TEMP' : 'TMPDIR'} to another folder.`,
})

const copyBackup = async (backup: string, copy: string, isFile: boolean): Promise<Problem | undefined> => {
  const { copyVolumes, unpackBackup } = await import('./unpack-backup.ts')
  const failure = await (isFile ? unpackBackup : copyVolumes)(backup, copy)
  if (failure === undefined) return undefined
  if (failure.isUnwritable === true) return notCopied(backup, failure.why)
  return {
    code: 'SavedStateUnusable',
    message: `hsmlab cannot read ${backup}: ${failure.why}. Name a data folder, a file that hsmlab save has written, or a Compose backup.`,
  }
}

const completeReset = async (folder: string, copy: string): Promise<Problem | undefined> => {
  // Imported lazily, because they load the definitions of all services.
  const { isState } = await import('../data-folder/data-contents.ts')
  const { dropCheckpoint } = await import('../reset/checkpoint-folder.ts')
  const mirror = mirrorOf(folder, copy, (name) => isState(name) || [CHECKPOINT_FOLDER, 'logs-in-memory'].includes(name))
  if (!(await passesWhile(mirror, (passes) => passes < PASSES_MAX)))
    return { code: 'StillWriting', message: `The files in ${folder} keep changing. Repeat this command.` }
  await dropCheckpoint(copy)
  return undefined
}

/**
 * A private, temporary data folder for a source that cannot be read in place: a saved state, the archive of a composition,
 * packed or unpacked, or a folder whose reset was killed halfway. `undefined` for any other source. Results name the source, not the copy.
 */
export const readableCopy = async (source: string): AsyncResult<ScratchFolder | undefined> => {
  const isFile = existsSync(source) && !statSync(source).isDirectory()
  const backup = isFile ? source : composeBackupAt(source)
  // A running instance completes its own reset.
  if (
    backup === undefined &&
    (!isResetUnfinished(source) || E.isRight(await withControl(source, async () => E.right(undefined))))
  )
    return E.right(undefined)
  const created = await scratchFolder().then(E.right, E.left)
  if (E.isLeft(created)) return E.left(notCopied(source, systemReason(created.left)))
  const { path } = created.right
  const problem = await (backup === undefined ? completeReset(source, path) : copyBackup(backup, path, isFile)).catch(
    (cause: unknown) => {
      // In the private folder, only the source can lack a permission.
      if (!isSystemError(cause) || cause.code === 'EACCES') throw cause
      return notCopied(source, systemReason(cause))
    },
  )
  if (problem !== undefined) {
    created.right.remove()
    return E.left(problem)
  }
  const files = backup === undefined || existsSync(join(path, MANIFEST_NAME)) ? source : join(backup, 'data')
  const unregister = registerCopy(path, { path: source, files, isBackup: backup !== undefined })
  const remove = (): void => {
    unregister()
    created.right.remove()
  }
  return E.right({ path, remove })
}
