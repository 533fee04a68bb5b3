import { concatBytes } from '@noble/hashes/utils.js'
import { HASHES, type HashName } from '../hashes.ts'

/** The DER DigestInfo that PKCS#1 v1.5 signs (RFC 8017 §9.2). `digest` must have the hash's output length. */
export const digestInfo = (hash: HashName, digest: Uint8Array): Uint8Array =>
  concatBytes(Uint8Array.fromHex(HASHES[hash].digestInfo), digest)
