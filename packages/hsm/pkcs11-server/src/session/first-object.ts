import { utf8Bytes } from '@hsmlab/base'
import type { HashEngine } from '../settings.ts'

const NUMBER_BYTES = 6

/**
 * Returns the offset between a key's handle and the program's object handle. It depends only on the seed and the cluster, so a program with
 * the same seed keeps its handles even after hsmlab restarts. Handles of other programs or clusters are invalid.
 */
export const firstObject = (engine: HashEngine, seed: Uint8Array, clusterId: string): number => {
  const hash = engine.startHash('SHA-256')
  hash.update(seed)
  hash.update(utf8Bytes(clusterId))
  return hash
    .digest()
    .subarray(0, NUMBER_BYTES)
    .reduce((number, byte) => number * 256 + byte, 1)
}
