import type { Disk, DiskReplacement, DiskSpace } from '@hsmlab/ports'
import { diskSpace } from './disk-space.ts'
import { levelDisk } from './level-disk.ts'
import { levelReplacement } from './level-replacement.ts'

/** The adapters that a service needs for one log. */
export type LogStorage = Readonly<{ disk: Disk; space: DiskSpace; replacement: DiskReplacement }>

export const levelLogStorage = (directory: string): LogStorage => ({
  disk: levelDisk(directory),
  space: diskSpace(directory),
  replacement: levelReplacement(directory),
})
