import { execFileSync } from 'node:child_process'
import { statfsSync, type StatsFs } from 'node:fs'

/** A value is missing if the file system does not report it. The free ones are those that this user may use. */
export type FileSystemSpace = Readonly<{
  freeBytes?: number
  totalBytes?: number
  freeInodes?: number
  totalInodes?: number
}>

/** Early releases of Node 26 have no `frsize`. */
type Counts = Pick<StatsFs, 'bsize' | 'blocks' | 'bavail' | 'files' | 'ffree'> & Readonly<{ frsize?: number }>

/** A file system with a `bsize` up to this one counts in that unit. A larger one may only be its preferred size of a transfer. */
const PLAIN_BLOCK_BYTES_MAX = 4096
const STAT_MILLIS_MAX = 2000

/** The answers of stat(1), by `bsize` and path. */
const fragmentSizes = new Map<string, number | undefined>()

const askFragmentSize = (path: string): number | undefined => {
  try {
    const output = execFileSync('stat', ['-f', '-c', '%S', '--', path], { timeout: STAT_MILLIS_MAX, stdio: 'pipe' })
    return Number(output) || undefined
  } catch {
    return undefined
  }
}

/** Linux counts blocks in units of `frsize` (statfs(2)). On a folder that Docker Desktop shares, `bsize` is 256 times as large. */
const blockBytesOf = ({ frsize, bsize, blocks }: Counts, path: string): number | undefined => {
  if (frsize !== undefined && frsize > 0) return frsize
  if (process.platform !== 'linux' || bsize <= PLAIN_BLOCK_BYTES_MAX) return bsize
  const key = `${bsize} ${path}`
  if (blocks > 0 && !fragmentSizes.has(key)) fragmentSizes.set(key, askFragmentSize(path))
  return fragmentSizes.get(key)
}

/** Converts the counts that statfs(2) has returned for `path`. */
export const spaceFromCounts = (counts: Counts, path: string): FileSystemSpace => {
  const { blocks, bavail, files, ffree } = counts
  const unit = blockBytesOf(counts, path)
  return {
    ...(blocks > 0 && unit !== undefined && { freeBytes: bavail * unit, totalBytes: blocks * unit }),
    ...(files > 0 && { freeInodes: ffree, totalInodes: files }),
  }
}

/** Measures the file system of `path`. All values are missing if that fails. */
export const fileSystemSpace = (path: string): FileSystemSpace => {
  try {
    return spaceFromCounts(statfsSync(path), path)
  } catch {
    return {}
  }
}
