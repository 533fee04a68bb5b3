import { seededRandom } from '@hsmlab/ports/memory'
import { SEED } from '@hsmlab/ports/seed'

/** Like the functions of `node:crypto`, but `HSMLAB_SEED` decides their results. */

const random = seededRandom(SEED)

export const randomBytes = (count: number): Buffer => Buffer.from(random.bytes(count))

/** From 0 to `end`, which is excluded. */
export const randomInt = (end: number): number => randomBytes(4).readUInt32BE() % end
