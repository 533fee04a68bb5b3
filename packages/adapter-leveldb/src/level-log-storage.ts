import type { Disk, DiskReplacement, DiskSpace } from '@hsmlab/ports'
import { diskSpace } from './disk-space.ts'
import { levelDisk } from './level-disk.ts'
import { levelReplacement } from './level-replacement.ts'

/** Bundles all the adapters that a service needs for its log folder. */
export const levelLogStorage = (
  directory: string,
): Readonly<{ disk: Disk; space: DiskSpace; replacement: DiskReplacement }> => ({
  disk: levelDisk(directory),
  space: diskSpace(directory),
  replacement: levelReplacement(directory),
})
