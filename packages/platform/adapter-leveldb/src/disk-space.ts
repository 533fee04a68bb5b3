import { existsSync, rmSync } from 'node:fs'
import { rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { fileSystemSpace } from '@hsmlab/adapter-node/system'
import type { DiskSpace } from '@hsmlab/ports'

/** Enough space for several thousand deletion records. */
const RESERVE_BYTES = 1 << 20
/** More than the reserve, so that only deletions use a reserve that was released. */
const LOW_BYTES = 2 * RESERVE_BYTES

/** Monitors the free space for the log in `directory`. The file `reserve` in that folder holds the reserved space. */
export const diskSpace = (directory: string): DiskSpace => {
  const path = join(directory, 'reserve')
  let isKept = existsSync(path)
  /** If the space is unknown, the next write reports a full disk. */
  const hasFree = (bytes: number): boolean => (fileSystemSpace(directory).freeBytes ?? Infinity) >= bytes
  const lose = async (): Promise<void> => {
    await rm(path, { force: true }).catch(() => undefined)
    isKept = false
  }
  return {
    isLow: () => !hasFree(LOW_BYTES),
    keepReserve: () => {
      if (isKept || !hasFree(LOW_BYTES + 2 * RESERVE_BYTES)) return
      isKept = true
      writeFile(path, new Uint8Array(RESERVE_BYTES), { mode: 0o600 }).catch(lose)
    },
    releaseReserve: () => {
      isKept = false
      try {
        rmSync(path, { force: true })
      } catch {
        // The next write reports the cause.
      }
    },
  }
}
