import type { HasCryptoEngine, HasRandom, Random } from '@hsmlab/ports'

/** The shortest draw that is compared, in bytes. Shorter draws can be equal by chance. */
const BLOCK_BYTES = 12

/** A generator that notices when it repeats itself. */
export interface TestedRandom extends Random {
  /** False after a repetition, until two draws differ again. The check draws no bytes from a healthy generator. */
  readonly isHealthy: () => boolean
}

/** `length` bytes that are unique but predictable. */
const stretched = (engine: HasCryptoEngine['engine'], seed: Uint8Array, length: number): Uint8Array => {
  const bytes = new Uint8Array(length)
  for (let at = 0, block = seed; at < length; at += block.length) {
    block = engine.sha256(block)
    bytes.set(block.subarray(0, length - at), at)
  }
  return bytes
}

/**
 * Compares the start of each draw with that of the previous draw (FIPS 140-2 §4.9.2, continuous random number generator test). On a match,
 * it calls `repeated` synchronously, and the HSM must send nothing after that. Later draws are predictable, but no nonce repeats.
 */
export const testedRandom = ({ random, engine }: HasRandom & HasCryptoEngine, repeated: () => void): TestedRandom => {
  let before: Uint8Array | undefined
  let stuck: Uint8Array | undefined

  /** True if two draws have the same beginning. */
  const repeats = (bytes: Uint8Array): boolean => {
    const first = before
    before = bytes.slice(0, BLOCK_BYTES)
    return first !== undefined && before.every((byte, i) => byte === first[i])
  }

  return {
    bytes: (count) => {
      if (stuck === undefined) {
        const bytes = random.bytes(count)
        if (count < BLOCK_BYTES || !repeats(bytes)) return bytes
        stuck = bytes.slice()
        repeated()
      }
      stuck = engine.sha256(stuck)
      return stretched(engine, stuck, count)
    },
    isHealthy: () => {
      if (stuck === undefined) return true
      before = undefined
      repeats(random.bytes(BLOCK_BYTES))
      if (!repeats(random.bytes(BLOCK_BYTES))) stuck = undefined
      return stuck === undefined
    },
  }
}
