import { p256 } from '@noble/curves/nist.js'
import { toBase64 } from '@hsmlab/base'
import { remembered } from '../remembered.ts'

const points = new Map<string, Uint8Array>()

/** The uncompressed public key of a P-256 scalar. Cached, because every HSM computes it whenever it opens the key. */
export const publicPoint = (scalar: Uint8Array): Uint8Array =>
  remembered(() => p256.getPublicKey(scalar, false), points, toBase64(scalar)).slice()
