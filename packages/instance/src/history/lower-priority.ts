import { constants, setPriority } from 'node:os'

/** Gives the calls of applications priority over this process. */
export const lowerPriority = (): void => {
  try {
    setPriority(constants.priority.PRIORITY_BELOW_NORMAL)
  } catch {
    // The priority is already lower.
  }
}
