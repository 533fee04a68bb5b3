import type { Random } from '@hsmlab/ports'

const STUCK_BYTES = 16

/** A random generator that returns the same bytes again and again while `repeats` is true. */
export const faultyRandom = (random: Random, repeats: () => boolean): Random => {
  let stuck: Uint8Array | undefined
  return {
    bytes: (count) => {
      stuck = repeats() ? (stuck ?? random.bytes(STUCK_BYTES)) : undefined
      const again = stuck
      if (again === undefined) return random.bytes(count)
      return Uint8Array.from({ length: count }, (_, i) => again[i % STUCK_BYTES] ?? 0)
    },
  }
}
