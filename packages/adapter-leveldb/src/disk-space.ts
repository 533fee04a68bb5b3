import { existsSync, rmSync, statfsSync } from 'node:fs'
import { rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { DiskSpace } from '@hsmlab/ports'

/** Enough space for several thousand deletion records. */
const RESERVE_BYTES = 1 << 20
/** More than the reserve, so that only deletions use a reserve that was released. */
const LOW_BYTES = 2 * RESERVE_BYTES

/** Monitors the free space for the log in `directory`. The file `reserve` in that folder holds the reserved space. */
export const diskSpace = (directory: string): DiskSpace => {
  const path = join(directory, 'reserve')
  let isKept = existsSync(path)
  const hasFree = (bytes: number): boolean => {
    try {
      const { bavail, blocks, bsize } = statfsSync(directory)
      // Some file systems report no sizes.
      return blocks === 0 || bavail * bsize >= bytes
    } catch {
      // The next write reports the cause.
      return true
    }
  }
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
