import { randomFillSync } from 'node:crypto'
import type { Random } from '@hsmlab/ports'

/** Nonces, ids and keys are drawn from a pool, because the overhead of an OpenSSL call exceeds the cost of the bytes. */
const POOL_BYTES = 4096
const POOLED_MAX = 64

const pool = new Uint8Array(POOL_BYTES)
let used = POOL_BYTES

const fromPool = (count: number): Uint8Array => {
  if (used + count > POOL_BYTES) {
    randomFillSync(pool)
    used = 0
  }
  const bytes = pool.slice(used, used + count)
  // Erase the used bytes from the pool.
  pool.fill(0, used, used + count)
  used += count
  return bytes
}

/** OpenSSL's generator, seeded by the operating system. */
export const systemRandom: Random = {
  bytes: (count) => (count <= POOLED_MAX ? fromPool(count) : randomFillSync(new Uint8Array(count))),
}
