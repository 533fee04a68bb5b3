import { closeSync, constants, mkdirSync, openSync, readdirSync, readFileSync, writeSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import type { Nvram } from '@hsmlab/ports'
import { intactHeadCell } from './head-file.ts'
import type { LogStorage } from './level-log-storage.ts'
import { DAMAGED } from './level-replacement.ts'

/**
 * An older copy of a log's folder includes its head file, and so looks intact. Each cell is therefore copied to `heads/NAME` beside that
 * folder. The copy is written after the head file and is not synced, so a crash can only leave it behind the log, never ahead.
 *
 * The file is repair(40) ‖ cell. `repair` is the name of the newest `damaged-TIME` folder, padded with spaces. Only a repair shortens a
 * log, so a copy from before the newest repair is ignored. The event store verifies the cell's MAC.
 */
const REPAIR_BYTES = 40

type HeadCopy = Readonly<{ repair: string; cell: Uint8Array }>

/** The head copy of the log in `directory`. */
export const headCopyPath = (directory: string): string =>
  join(dirname(resolve(directory)), 'heads', basename(directory))

const readCopy = (path: string): HeadCopy | undefined => {
  try {
    const file = readFileSync(path)
    const repair = file.toString('latin1', 0, REPAIR_BYTES).trimEnd()
    return { repair: repair.startsWith(DAMAGED) ? repair : '', cell: Uint8Array.from(file.subarray(REPAIR_BYTES)) }
  } catch {
    return undefined
  }
}

const overwrite = (path: string, bytes: Uint8Array): void => {
  const file = openSync(path, constants.O_WRONLY | constants.O_CREAT, 0o600)
  try {
    writeSync(file, bytes)
  } finally {
    closeSync(file)
  }
}

const newestRepair = (directory: string): string => {
  try {
    const repairs = readdirSync(directory).filter((name) => name.startsWith(DAMAGED))
    return repairs.toSorted().at(-1) ?? ''
  } catch {
    return ''
  }
}

/** The cell in the head copy of the log in `directory`, unless that log was repaired since. */
export const copiedHeadCell = (directory: string): Uint8Array | undefined => {
  const copy = readCopy(headCopyPath(directory))
  return copy !== undefined && newestRepair(directory) <= copy.repair ? copy.cell : undefined
}

/** Adds a head copy to the storage of the log in `directory`. The copy is not written while `isOnDisk` returns false. */
export const withHeadCopy = (storage: LogStorage, directory: string, isOnDisk = (): boolean => true): LogStorage => {
  const { disk, replacement } = storage
  const path = headCopyPath(directory)
  let repair: string | undefined

  const writeCopy = (cell: Uint8Array): void => {
    if (!isOnDisk()) return
    try {
      if (repair === undefined) {
        mkdirSync(dirname(path), { recursive: true, mode: 0o700 })
        // The user may have removed the folder of a repair, which an older copy still has.
        repair = [newestRepair(directory), readCopy(path)?.repair ?? ''].toSorted().at(-1) ?? ''
      }
      overwrite(path, Buffer.concat([Buffer.from(repair.padEnd(REPAIR_BYTES), 'latin1'), cell]))
    } catch {
      // The records are durable, and a copy that is behind does no harm. The next write tries again.
      repair = undefined
    }
  }
  const nvram: Nvram = {
    read: disk.nvram.read,
    write: async (cell) => E.map(() => writeCopy(cell))(await disk.nvram.write(cell)),
    readCopy: () => copiedHeadCell(directory),
  }
  const finish: typeof replacement.finish = async () => {
    const finished = await replacement.finish()
    if (E.isLeft(finished)) return finished
    repair = undefined
    const cell = await intactHeadCell(join(directory, 'head'))
    if (cell !== undefined) writeCopy(cell)
    return finished
  }
  return { ...storage, disk: { open: disk.open, nvram }, replacement: { ...replacement, finish } }
}
