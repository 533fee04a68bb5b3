/** Free space on the disk of one log, and a reserve that lets its owner record deletions when the disk is full. */
export interface DiskSpace {
  /** Whether free space is so low that a write may fail. */
  readonly isLow: () => boolean
  /** Allocates the reserve in the background, unless it exists or space is low. */
  readonly keepReserve: () => void
  /** Frees the reserve immediately. */
  readonly releaseReserve: () => void
}
