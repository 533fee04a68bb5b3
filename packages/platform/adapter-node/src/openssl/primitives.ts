import { createHmac, createSecretKey, hash, hkdfSync, pbkdf2 } from 'node:crypto'
import { promisify } from 'node:util'
import type { CryptoEngine, Primitives } from '@hsmlab/crypto'
import { opensslGcm, opensslKeyWrap } from './aes-key.ts'
import { plain } from './bytes.ts'
import { opensslStartHash } from './hash.ts'
import { opensslEd25519, opensslX25519 } from './okp-keys.ts'
import { turns } from './turns.ts'

const TAG_BYTES = 16

const pbkdf2Async = promisify(pbkdf2)

/**
 * Node's four pool threads serve both hashing and disk I/O. A burst of logins must not block log syncs, because every signature waits for a
 * sync.
 */
const HASHES_AT_ONCE = 2
const hashing = turns(HASHES_AT_ONCE)

const SHA256_BYTES = 32

/** Node returns a digest as a string in half the time of a Buffer, and verifying a log takes three digests per record. */
const sha256 = (bytes: Uint8Array): Uint8Array => {
  const text = hash('sha256', bytes, 'binary')
  const digest = new Uint8Array(SHA256_BYTES)
  for (let i = 0; i < SHA256_BYTES; i++) digest[i] = text.charCodeAt(i)
  return digest
}

/** The primitives, implemented with OpenSSL. */
export const opensslPrimitives = (): Primitives & Pick<CryptoEngine, 'startHash'> => ({
  sha256,
  startHash: opensslStartHash,
  hmacSha256: (key, bytes) => plain(createHmac('sha256', key).update(bytes).digest()),
  hkdfSha256: (inputKey, salt, info, length) => new Uint8Array(hkdfSync('sha256', inputKey, salt, info, length)),
  aesGcm: (key) => {
    const { gcmSeal, gcmSealInPieces, gcmOpen } = opensslGcm(createSecretKey(key), key.length)
    return {
      seal: (nonce, associatedData, plaintext) => gcmSeal(nonce, associatedData, TAG_BYTES, plaintext),
      sealInPieces: (nonce, associatedData, plaintext) => gcmSealInPieces(nonce, associatedData, TAG_BYTES, plaintext),
      open: (nonce, associatedData, ciphertext) =>
        ciphertext.length < TAG_BYTES ? undefined : gcmOpen(nonce, associatedData, TAG_BYTES, ciphertext),
    }
  },
  x25519: opensslX25519(),
  ed25519: opensslEd25519(),
  pbkdf2Sha256: async (password, salt, iterations, length) =>
    plain(await hashing(() => pbkdf2Async(password, salt, iterations, length, 'sha256'))),
  aesKeyWrapPadded: (key, plaintext) => opensslKeyWrap(key, key.length).wrap('KWP', plaintext),
  aesKeyUnwrapPadded: (key, wrapped) => opensslKeyWrap(key, key.length).unwrap('KWP', wrapped),
})
