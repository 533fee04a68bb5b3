/** A reset to the checkpoint of this name takes the place of a new instance, so it leaves no record. */
export const START_CHECKPOINT = 'start'
