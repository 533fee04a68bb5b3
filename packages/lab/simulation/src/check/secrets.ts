import { toBase64, utf8Bytes } from '@hsmlab/base'

/** Secret strings that programs use. They must not appear outside an HSM. */
export const SECRETS = {
  program: 'password1',
  user: 'password of step',
  plaintext: 'plaintext of step',
  key: 'value of a key',
}

/** Each secret in plaintext, and the prefix of its base64 encoding that does not depend on the following bytes. */
const NEEDLES: ReadonlyArray<Uint8Array> = Object.values(SECRETS).flatMap((word) => [
  utf8Bytes(word),
  utf8Bytes(toBase64(utf8Bytes(word)).slice(0, Math.floor((word.length * 8) / 6))),
])
/** The search first compares this many bytes of every secret. */
const WINDOW = Math.min(...NEEDLES.map(({ length }) => length))
/** How far the search window may shift, indexed by its last byte. */
const SHIFTS = new Uint8Array(256).fill(WINDOW)
const IS_END = new Uint8Array(256)
for (const needle of NEEDLES) {
  for (let i = 0; i < WINDOW - 1; i += 1) {
    SHIFTS[needle[i] ?? 0] = Math.min(SHIFTS[needle[i] ?? 0] ?? 1, WINDOW - 1 - i)
  }
  IS_END[needle[WINDOW - 1] ?? 0] = 1
}

const startsAt = (bytes: Uint8Array, at: number, needle: Uint8Array): boolean => {
  for (let i = 0; i < needle.length; i += 1) if (bytes[at + i] !== needle[i]) return false
  return true
}

const endsWindow = (bytes: Uint8Array, end: number): boolean =>
  NEEDLES.some((needle) => startsAt(bytes, end - WINDOW + 1, needle))

/** Whether `bytes` contain a secret in plaintext (P5). Uses Horspool's algorithm for all secrets at once. */
export const showsSecret = (bytes: Uint8Array): boolean => {
  for (let end = WINDOW - 1; end < bytes.length;) {
    const byte = bytes[end] ?? 0
    if (IS_END[byte] === 1 && endsWindow(bytes, end)) return true
    end += SHIFTS[byte] ?? 1
  }
  return false
}
