import { existsSync } from 'node:fs'
import { mkdir, readdir, rm } from 'node:fs/promises'
import { instancePaths, system, writeWholeFile } from '@hsmlab/adapter-node/local'
import type { ResetRecord } from '@hsmlab/operator-api'
import { CHECKPOINT_FOLDER, pathOf } from '../data-folder/checkpoint-stages.ts'
import { isResetState, userFilesIn } from '../data-folder/data-contents.ts'
import { moveFiles } from '../data-folder/move-files.ts'
import { removeOwnFiles } from '../data-folder/own-files.ts'
import { mirrorOf, passesWhile } from '../saved-state/mirror.ts'
import { hasSameFiles } from './same-files.ts'
import { addSignedSizes, keepSigningKey } from './signed-checkpoints.ts'

/**
 * The files of a checkpoint. `saved-N` is the state of checkpoint number N. A reset copies it to `draft`, renames that to `clearing` while it moves
 * the current state to `old`, and to `filling` while it moves the copy into place. A start can therefore finish a reset that was killed.
 * The user's files are neither copied nor moved, except in a temporary instance, whose resets also undo the files of a test.
 * All functions reject with the system's error.
 */

const remove = (path: string): Promise<void> => rm(path, { recursive: true, force: true, maxRetries: 5 })

const emptied = async (folder: string): Promise<string> => {
  await remove(folder)
  await mkdir(folder, { recursive: true, mode: 0o700 })
  return folder
}

const sparedIn = (root: string, isTemporary: boolean): ReadonlyArray<string> => (isTemporary ? [] : userFilesIn(root))

const moveState = async (from: string, to: string, spared: ReadonlyArray<string>): Promise<void> => {
  await Promise.all((await readdir(from)).filter(isResetState).map((name) => moveFiles(from, to, name, spared)))
}

/**
 * Copies the files of a running instance. `copyRest` copies the state that is not in files: it runs at a moment when the copy is current,
 * and returns false if that moment does not suit. Resolves to false if the state still changes when `goesOn` ends.
 */
export const writeCheckpoint = async (
  root: string,
  id: number,
  copyRest: () => boolean,
  goesOn: (passes: number) => boolean,
  isTemporary = false,
): Promise<boolean> => {
  const draft = await emptied(pathOf(root, 'draft'))
  const mirror = mirrorOf(root, draft, isResetState, () => sparedIn(root, isTemporary))
  const pass = async (): Promise<boolean> => (await mirror.pass()) && copyRest()
  try {
    if (!(await passesWhile({ pass }, goesOn))) return false
    await system.files.rename(draft, pathOf(root, `saved-${id}`))
    return true
  } finally {
    await remove(draft)
  }
}

export const removeCheckpoint = (root: string, id: number): Promise<void> => remove(pathOf(root, `saved-${id}`))

/** Copies the files of a checkpoint for another instance, in place of an earlier such copy. Resolves to their folder. */
export const copyCheckpointFiles = async (root: string, id: number): Promise<string> => {
  const folder = await emptied(pathOf(root, 'copy'))
  await mirrorOf(pathOf(root, `saved-${id}`), folder, isResetState).pass()
  return folder
}

/** Makes the copy for the next reset. The services may still run, so a full disk leaves them intact. */
export const prepareReset = async (root: string, id: number): Promise<void> => {
  const [draft] = await Promise.all([emptied(pathOf(root, 'draft')), emptied(pathOf(root, 'old'))])
  try {
    await mirrorOf(pathOf(root, `saved-${id}`), draft, isResetState).pass()
  } catch (cause) {
    await remove(draft)
    throw cause
  }
}

/** Writes the record of resets as it will be after the reset to checkpoint `id`. Like `prepareReset`, it changes no state. */
export const prepareRecord = async (root: string, id: number, record: ResetRecord): Promise<void> => {
  const saved = pathOf(root, `saved-${id}`)
  keepSigningKey(root, [saved, pathOf(root, 'draft')])
  const signedSizes = addSignedSizes(record.signedSizes, root, saved)
  await writeWholeFile(pathOf(root, 'record'), JSON.stringify({ ...record, signedSizes }), 0o600)
}

/** Call this after the services have stopped and before their history is replaced, so that no reset goes unrecorded. */
export const applyRecord = (root: string): Promise<void> =>
  system.files.rename(pathOf(root, 'record'), instancePaths(root).resetRecord)

/** Replaces the record of resets, or removes it. */
export const writeRecord = (root: string, record: ResetRecord | undefined): Promise<void> => {
  const path = instancePaths(root).resetRecord
  return record === undefined ? rm(path, { force: true }) : writeWholeFile(path, JSON.stringify(record), 0o600)
}

const finishReset = async (root: string, isTemporary = false): Promise<void> => {
  const [clearing, filling] = [pathOf(root, 'clearing'), pathOf(root, 'filling')]
  if (existsSync(clearing)) {
    await moveState(root, pathOf(root, 'old'), sparedIn(root, isTemporary))
    await system.files.rename(clearing, filling)
  }
  if (!existsSync(filling)) return
  await moveState(filling, root, sparedIn(root, isTemporary))
  await remove(filling)
}

/** Replaces the files of the stopped services with the copy of `prepareReset`. */
export const applyReset = async (root: string, isTemporary = false): Promise<void> => {
  await system.files.rename(pathOf(root, 'draft'), pathOf(root, 'clearing'))
  await finishReset(root, isTemporary)
}

/** While the logs are in memory, most tests change no file. */
export const hasCheckpointFiles = (root: string, id: number): boolean =>
  hasSameFiles(root, pathOf(root, `saved-${id}`), isResetState)

/** Removes the checkpoints of a stopped instance, after finishing an interrupted reset. */
export const dropCheckpoint = async (root: string): Promise<void> => {
  await finishReset(root)
  await removeOwnFiles(root, CHECKPOINT_FOLDER)
}
