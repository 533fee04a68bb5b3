import { opensslPrimitives } from '@hsmlab/adapter-node'

/** The native SHA-256 and Ed25519, with which hash chains and signed heads are checked. */
export const HASHES: Readonly<{ primitives: ReturnType<typeof opensslPrimitives> }> = {
  primitives: opensslPrimitives(),
}
