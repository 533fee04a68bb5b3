/**
 * A saved state consists of many folders, so no single rename can put it into a data folder, or take it out again. It is unpacked into a
 * draft folder, which gets a marker when it is complete. The marker stays until the instance has started, or the state is back in the draft.
 *
 * After a kill, the next start therefore finds one of two cases. Without the marker, the data folder has none of the state, and the draft is
 * discarded. With the marker, the rest of the draft is moved in. Neither case removes data outside the draft.
 */

import { existsSync } from 'node:fs'
import { readdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { isState, topOf, userFilesIn } from '../data-folder/data-contents.ts'
import { moveFiles } from '../data-folder/move-files.ts'
import { removeOwnFiles, RESTORE_DRAFT } from '../data-folder/own-files.ts'

export const draftOf = (root: string): string => join(root, RESTORE_DRAFT)
const markerOf = (root: string): string => join(draftOf(root), 'complete')

export const markComplete = (root: string): Promise<void> => writeFile(markerOf(root), '')
export const isMarkedComplete = (root: string): boolean => existsSync(markerOf(root))

/** The keys are first, because a reader that finds them detects every missing log. */
const stateIn = async (folder: string): Promise<ReadonlyArray<string>> =>
  (await readdir(folder)).filter(isState).toSorted((a, b) => Number(b === 'keys') - Number(a === 'keys'))

const move = async (names: ReadonlyArray<string>, from: string, to: string, spared: ReadonlyArray<string>) => {
  for (const name of names) if (existsSync(join(from, name))) await moveFiles(from, to, name, spared)
}

/** This cache of an earlier instance would contradict the saved state, so it waits in the draft. */
export const setCacheAside = (root: string): Promise<void> =>
  move(['last-known'], root, draftOf(root), userFilesIn(root))

export const putCacheBack = async (root: string): Promise<void> => {
  if (!existsSync(join(draftOf(root), 'last-known'))) return
  await removeOwnFiles(root, 'last-known')
  await move(['last-known'], draftOf(root), root, [])
}

/** A file of the user is not overwritten by its copy in the saved state. */
export const moveIn = async (root: string): Promise<void> =>
  move(await stateIn(draftOf(root)), draftOf(root), root, userFilesIn(root))

/** `before`: the earlier names in the folder. Under other names, the files that hsmlab did not create are from the saved state. */
export const moveOut = async (root: string, before: ReadonlyArray<string>): Promise<void> => {
  const spared = userFilesIn(root).filter((path) => before.includes(topOf(path)))
  await move((await stateIn(root)).toReversed(), root, draftOf(root), spared)
}

export const isHalfMoved = async (root: string): Promise<boolean> =>
  isMarkedComplete(root) && (await stateIn(draftOf(root))).length > 0

export const discardDraft = async (root: string): Promise<void> => {
  await rm(markerOf(root), { force: true })
  await rm(draftOf(root), { recursive: true, force: true })
}

/** Cleans up after a restore that was killed. The caller holds the data folder. */
export const settleDraft = async (root: string): Promise<void> => {
  if (isMarkedComplete(root)) await moveIn(root)
  await discardDraft(root)
}
