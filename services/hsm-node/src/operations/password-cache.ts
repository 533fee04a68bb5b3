import { toBase64 } from '@hsmlab/base'
import type { CryptoEngine } from '@hsmlab/crypto'

/** The oldest entry makes room for a new one. Its password then costs one hash again. */
export const CACHED_PASSWORDS_MAX = 4096

/**
 * The passwords that are known to match a verifier, so that a login need not hash them again. The cache is never stored, and has no
 * mismatches: every wrong guess costs a whole hash. A new password has a new verifier, so no entry needs to be invalidated.
 */
export interface PasswordCache {
  readonly has: (verifier: Uint8Array, password: Uint8Array) => boolean
  readonly add: (verifier: Uint8Array, password: Uint8Array) => void
}

/** An entry is an HMAC of the password under the verifier, which is sealed. Without the verifier, an entry reveals nothing. */
export const passwordCache = (engine: Pick<CryptoEngine, 'hmacSha256'>): PasswordCache => {
  const entries = new Set<string>()
  const entryOf = (verifier: Uint8Array, password: Uint8Array): string =>
    toBase64(engine.hmacSha256(verifier, password))
  return {
    has: (verifier, password) => entries.has(entryOf(verifier, password)),
    add: (verifier, password) => {
      entries.add(entryOf(verifier, password))
      const [oldest = ''] = entries
      if (entries.size > CACHED_PASSWORDS_MAX) entries.delete(oldest)
    },
  }
}
