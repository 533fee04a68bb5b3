let isDurable = true

/**
 * Stops this process from waiting for the disk. Written data still survives the death of the process, but not a power loss. Call it only in
 * a process whose files are all temporary.
 */
export const giveUpDurability = (): void => {
  isDurable = false
}

/** Whether writers must sync their files. */
export const needsSync = (): boolean => isDurable
