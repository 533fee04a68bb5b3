import { eddsa } from '@noble/curves/abstract/edwards.js'
import { ed25519 } from '@noble/curves/ed25519.js'
import { sha512 } from '@noble/hashes/sha2.js'
import { concatBytes, utf8ToBytes } from '@noble/hashes/utils.js'
import { unlessRefused } from './unless-refused.ts'

/** dom2 with F = 1 and no context (RFC 8032 §2). */
const DOMAIN = concatBytes(utf8ToBytes('SigEd25519 no Ed25519 collisions'), Uint8Array.of(1, 0))

/** RFC 8032 §5.1.5, step 2. */
const clamped = (bytes: Uint8Array): Uint8Array<ArrayBuffer> => {
  const scalar = bytes.slice()
  scalar[0] = (scalar[0] ?? 0) & 0xf8
  scalar[31] = ((scalar[31] ?? 0) & 0x7f) | 0x40
  return scalar
}

/** Ed25519ph whose messages are SHA-512 digests already; noble's own would hash them once more. */
const ofDigests = eddsa(ed25519.Point, sha512, {
  adjustScalarBytes: clamped,
  domain: (data: Uint8Array) => concatBytes(DOMAIN, data),
  zip215: false,
})

export const ed25519phSign = (seed: Uint8Array, digest: Uint8Array): Uint8Array => ofDigests.sign(digest, seed)

export const ed25519phVerify = (publicKey: Uint8Array, digest: Uint8Array, signature: Uint8Array): boolean =>
  unlessRefused(() => ofDigests.verify(signature, digest, publicKey)) ?? false
