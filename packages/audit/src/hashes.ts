import { opensslPrimitives } from '@hsmlab/adapter-node'
import type { HasSha256 } from '@hsmlab/event-store'

/** SHA-256, which the hash chain of every log is checked with. */
export const HASHES: HasSha256 = { primitives: opensslPrimitives() }
