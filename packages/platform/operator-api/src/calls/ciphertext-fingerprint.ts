import { sha256 } from '@noble/hashes/sha2.js'

/** A ciphertext may begin with a constant header, but it ends with a tag or a cipher block. */
const WINDOW_BYTES = 16
/** These bytes are not hashed, so that a search needs to hash only few windows. */
const PREFIX_BYTES = 2
const HASH_BYTES = 8

/** Identifies a ciphertext by its last 16 bytes. Returns `undefined` if it is shorter. */
export const fingerprintOf = (bytes: Uint8Array): string | undefined => {
  if (bytes.length < WINDOW_BYTES) return undefined
  const tail = bytes.subarray(-WINDOW_BYTES)
  return tail.subarray(0, PREFIX_BYTES).toHex() + sha256(tail).subarray(0, HASH_BYTES).toHex()
}

const isSameWindow = (bytes: Uint8Array, one: number, other: number): boolean => {
  for (let i = 0; i < WINDOW_BYTES; i += 1) if (bytes[one + i] !== bytes[other + i]) return false
  return true
}

/** Whether `bytes` contain the end of a ciphertext, at any offset. `fingerprint` is a result of `fingerprintOf`. */
export const hasFingerprint = (bytes: Uint8Array, fingerprint: string): boolean => {
  const [first = 0, second] = Uint8Array.fromHex(fingerprint)
  let hashedAt: number | undefined
  for (let at = bytes.indexOf(first); at !== -1; at = bytes.indexOf(first, at + 1)) {
    // Padding repeats one window many times.
    if (bytes[at + 1] !== second || (hashedAt !== undefined && isSameWindow(bytes, at, hashedAt))) continue
    if (fingerprintOf(bytes.subarray(at, at + WINDOW_BYTES)) === fingerprint) return true
    hashedAt = at
  }
  return false
}
