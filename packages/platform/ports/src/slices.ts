import { type Clock, sleep } from './clock.ts'
import type { CryptoEngine } from './crypto-engine.ts'

/** Copying or hashing this many bytes takes a few milliseconds. Slices are counted, not timed, so that simulations stay deterministic. */
const SLICE_BYTES = 1 << 20

/** Concatenates pieces of at most a few megabytes each, and yields to other work between slices. */
export const joinInSlices = async (clock: Clock, pieces: ReadonlyArray<Uint8Array>): Promise<Uint8Array> => {
  const whole = new Uint8Array(pieces.reduce((size, { length }) => size + length, 0))
  let [at, sliceStart] = [0, 0]
  for (const piece of pieces) {
    if (at - sliceStart >= SLICE_BYTES) {
      await sleep(clock, 0)
      sliceStart = at
    }
    whole.set(piece, at)
    at += piece.length
  }
  return whole
}

/** Computes SHA-256, and yields to other work between slices. */
export const sha256InSlices = async (
  { clock, engine }: Readonly<{ clock: Clock; engine: Pick<CryptoEngine, 'startHash'> }>,
  bytes: Uint8Array,
): Promise<Uint8Array> => {
  const hash = engine.startHash('SHA-256')
  for (let at = 0; at < bytes.length; at += SLICE_BYTES) {
    if (at > 0) await sleep(clock, 0)
    hash.update(bytes.subarray(at, at + SLICE_BYTES))
  }
  return hash.digest()
}
