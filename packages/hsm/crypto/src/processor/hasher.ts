import { HASHES, type HashName } from '../hashes.ts'
import type { Hasher } from '../rsa/mask.ts'
import type { CryptoBackend } from './backend.ts'

/** Adapts a backend's hash function for the paddings and KDFs. */
export const hasher = (backend: CryptoBackend, hash: HashName): Hasher => ({
  bytes: HASHES[hash].bytes,
  hash: (message) => backend.hash(hash, message),
})
