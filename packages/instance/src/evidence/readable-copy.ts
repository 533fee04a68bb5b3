import { existsSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import * as E from 'fp-ts/lib/Either.js'
import { instancePaths, isSystemError, systemReason, withControl } from '@hsmlab/adapter-node/local'
import { registerCopy } from '@hsmlab/audit'
import type { AsyncResult, Problem } from '@hsmlab/protocol/local'
import { CHECKPOINT_FOLDER, isResetUnfinished } from '../data-folder/checkpoint-stages.ts'
import { mirrorOf, passesWhile } from '../saved-state/mirror.ts'
import { type ScratchFolder, scratchFolder } from './scratch-folder.ts'

/** Another command may complete the reset while the folder is copied. */
const PASSES_MAX = 50

const notCopied = (source: string, why: string): Problem => ({
  code: 'TemporaryCopyFailed',
  message: `hsmlab needs a temporary copy of ${source}, and cannot write it in ${tmpdir()}: ${why}. Make room there, or set ${process.platform === 'win32' ? 'TEMP' : 'TMPDIR'} to another folder.`,
})

const unpackState = async (file: string, copy: string): Promise<Problem | undefined> => {
  const unusable = (why: string): Problem => ({
    code: 'SavedStateUnusable',
    message: `hsmlab cannot read ${file}: ${why}. Name a data folder, or a file that hsmlab save has written.`,
  })
  const { unpack } = await import('../saved-state/unpack.ts')
  const unpacked = await unpack(file, copy)
  if (E.isRight(unpacked))
    return existsSync(instancePaths(copy).controllerKeys) ? undefined : unusable('it has no keys of an instance')
  const { why, isUnwritable } = unpacked.left
  return isUnwritable === true ? notCopied(file, why) : unusable(why)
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
 * A private, temporary data folder for a source that cannot be read in place: a saved state, or a folder whose reset was killed halfway.
 * `undefined` for any other source. The audit's results name the source instead of the copy.
 */
export const readableCopy = async (source: string): AsyncResult<ScratchFolder | undefined> => {
  const isFile = existsSync(source) && !statSync(source).isDirectory()
  // A running instance completes its own reset.
  if (!isFile && (!isResetUnfinished(source) || E.isRight(await withControl(source, async () => E.right(undefined)))))
    return E.right(undefined)
  const created = await scratchFolder().then(E.right, E.left)
  if (E.isLeft(created)) return E.left(notCopied(source, systemReason(created.left)))
  const { path } = created.right
  const unregister = registerCopy(path, source)
  const remove = (): void => {
    unregister()
    created.right.remove()
  }
  const problem = await (isFile ? unpackState : completeReset)(source, path).catch((cause: unknown) => {
    // In the private folder, only the source can lack a permission.
    if (!isSystemError(cause) || cause.code === 'EACCES') throw cause
    return notCopied(source, systemReason(cause))
  })
  if (problem === undefined) return E.right({ path, remove })
  remove()
  return E.left(problem)
}
