import { statfsSync, type StatsFs } from 'node:fs'

/** A value is missing if the file system does not report it. The free ones are those that this user may use. */
export type FileSystemSpace = Readonly<{
  freeBytes?: number
  totalBytes?: number
  freeInodes?: number
  totalInodes?: number
}>

type Counts = Pick<StatsFs, 'bsize' | 'frsize' | 'blocks' | 'bavail' | 'files' | 'ffree'>

/** Linux counts blocks in units of `frsize` (statfs(2)). On a folder that Docker Desktop shares, `bsize` is 256 times as large. */
export const spaceFromCounts = ({ bsize, frsize, blocks, bavail, files, ffree }: Counts): FileSystemSpace => {
  const unit = frsize > 0 ? frsize : bsize
  return {
    ...(blocks > 0 && { freeBytes: bavail * unit, totalBytes: blocks * unit }),
    ...(files > 0 && { freeInodes: ffree, totalInodes: files }),
  }
}

/** Measures the file system of `path`. All values are missing if that fails. */
export const fileSystemSpace = (path: string): FileSystemSpace => {
  try {
    return spaceFromCounts(statfsSync(path))
  } catch {
    return {}
  }
}
