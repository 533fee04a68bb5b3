import type { Random } from '@hsmlab/ports'

/** Returns a new handle. This source never repeats one. */
export type HandleSource = () => number

const FIRST_MIN = 0x1000_0000
const FIRST_SPAN = 0x4000_0000

/**
 * Handles increase from a random start, so handles of an earlier run are invalid. All connections share one source, so a handle is valid in
 * only one program.
 */
export const handleSource = (random: Random): HandleSource => {
  const drawn = random.bytes(4).reduce((sum, byte) => sum * 256 + byte, 0)
  let next = FIRST_MIN + (drawn % FIRST_SPAN)
  return () => next++
}
