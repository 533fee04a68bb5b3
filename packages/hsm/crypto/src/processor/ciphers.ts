import type { MechanismParameter } from '@hsmlab/pkcs11'
import type { CryptoResult } from '../engine.ts'
import type { MechanismFacts } from '../mechanisms.ts'
import type { CryptoBackend, Direction, MaybePromise } from './backend.ts'
import type { Handle } from './open-key.ts'
import { WRONG_KEY } from './results.ts'
import { unwrapRsaAes, wrapRsaAes } from './rsa-aes-wrap.ts'
import { decryptRsa, encryptRsa } from './rsa-encryption.ts'
import { cipherAes, cipherDes3 } from './secret-ciphers.ts'

/** Encrypts or decrypts data or a key. The key's type must match the mechanism. */
export const cipherWith = (
  backend: CryptoBackend,
  handle: Handle,
  facts: MechanismFacts,
  direction: Direction,
  parameter: MechanismParameter,
  input: Uint8Array,
): MaybePromise<CryptoResult> => {
  const { algorithm } = facts
  switch (handle._tag) {
    case 'aes':
      return cipherAes(handle.key, facts, direction, parameter, input, backend.randomBytes)
    case 'des3':
      return cipherDes3(handle.key, facts, direction, parameter, input)
    case 'rsa-public':
      if (direction === 'decrypt') return WRONG_KEY
      if (algorithm === 'rsa-aes-wrap') return wrapRsaAes(backend, handle, parameter, input)
      return encryptRsa(backend, handle, algorithm, parameter, input)
    case 'rsa-private':
      if (direction === 'encrypt') return WRONG_KEY
      if (algorithm === 'rsa-aes-wrap') return unwrapRsaAes(backend, handle, parameter, input)
      return decryptRsa(backend, handle, algorithm, parameter, input)
    default:
      return WRONG_KEY
  }
}
