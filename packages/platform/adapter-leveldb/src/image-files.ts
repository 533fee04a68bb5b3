import { existsSync } from 'node:fs'
import { rm, stat } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import type { Disk, KeyValueStore, StoreFailure } from '@hsmlab/ports'
import { checkFolder, namesIn } from './check-folder.ts'
import { intactHeadCell } from './head-file.ts'
import { isBeingReplaced } from './level-replacement.ts'
import { ALL_KEYS, applyBatch, batchesOf, emptyImage, type LogImage } from './log-image.ts'

/** The entries of a log's folder that belong to the log. The others are files of its service. */
const LOG_PARTS = ['log', 'head', 'reserve']
/** The names in an undamaged LevelDB folder, with hsmlab's second copy of the records. */
const ORDINARY_FILE = /^(CURRENT|LOCK|LOG(\.old)?|COPY|MANIFEST-\d+|\d+\.(log|ldb))$/

export const hasLogFiles = (directory: string): boolean => LOG_PARTS.some((name) => existsSync(join(directory, name)))

/** Rejects with the system's error. */
export const removeLogFiles = async (directory: string): Promise<void> => {
  for (const name of LOG_PARTS) await rm(join(directory, name), { recursive: true, force: true })
}

/** Writes an image to a disk without files. Resolves to the open store, if the image has one. A failure leaves the store closed. */
export const writeImage = async (
  image: LogImage,
  disk: Disk,
): Promise<E.Either<StoreFailure, KeyValueStore | undefined>> => {
  const cell = image.cell === undefined ? E.right(undefined) : await disk.nvram.write(image.cell)
  if (E.isLeft(cell)) return cell
  if (image.entries === undefined) return E.right(undefined)
  const store = await disk.open(true)
  if (E.isLeft(store)) return store
  for (const batch of batchesOf(image)) {
    const written = await store.right.batch(batch)
    if (E.isRight(written)) continue
    // The caller gets the first failure, even if closing fails too.
    void (await store.right.close())
    return written
  }
  return store
}

const isIntactAndSmall = async (location: string, bytesMax: number): Promise<boolean> => {
  const names = await namesIn(location)
  if (!names.every((name) => ORDINARY_FILE.test(name))) return false
  const files = await Promise.all(names.map((name) => stat(join(location, name))))
  if (files.reduce((sum, { size }) => sum + size, 0) > bytesMax) return false
  const { isManifestDamaged, malformed, damaged, torn } = await checkFolder(location)
  return !isManifestDamaged && malformed.length + damaged.length + torn.length === 0
}

/**
 * Reads `disk`, which is `levelDisk(directory)`, into memory. `undefined`: the log must stay on the disk, because it takes more than
 * `bytesMax`, or has damage that a repair must see. Rejects with the system's error.
 */
export const readImage = async (directory: string, disk: Disk, bytesMax: number): Promise<LogImage | undefined> => {
  const cell = await intactHeadCell(join(directory, 'head'))
  if (cell === undefined && existsSync(join(directory, 'head'))) return undefined
  if ((await isBeingReplaced(directory)) || !(await isIntactAndSmall(join(directory, 'log'), bytesMax)))
    return undefined
  const store = await disk.open(false)
  if (E.isLeft(store)) return undefined
  const image: LogImage = { ...emptyImage(), cell }
  applyBatch(image, [])
  const read = await store.right.iterate(ALL_KEYS, (run) => {
    for (const entry of run) applyBatch(image, [{ type: 'put', ...entry }])
    return image.bytes <= bytesMax
  })
  const closed = await store.right.close()
  return E.isRight(read) && E.isRight(closed) && image.bytes <= bytesMax ? image : undefined
}
