import { type Base64, fromBase64, toBase64, utf8Bytes } from '@hsmlab/base'
import { sealedSecrets } from '@hsmlab/event-store'
import type { HasCryptoEngine, HasRandom } from '@hsmlab/ports'

/** Encrypts secrets for the KMS log. `name` is authenticated, so one secret cannot be substituted for another. */
export interface Vault {
  readonly seal: (name: string, secret: Uint8Array) => Base64
  /** Throws if the bytes were not sealed by this vault under this name. That would be a bug, because the log is authenticated. */
  readonly open: (name: string, sealed: Base64) => Uint8Array
  /**
   * 64 hexadecimal digits that depend only on the name and the secret, so instances can share ciphertexts of fixture keys. Use it only for
   * secrets that cannot be guessed.
   */
  readonly idOf: (name: string, secret: Uint8Array) => string
}

/** `rootKey`: 32 bytes, the root key of the Region. */
export const openVault = (env: HasCryptoEngine & HasRandom, rootKey: Uint8Array): Vault => {
  const { engine } = env
  const secrets = sealedSecrets(env, rootKey, 'hsmlab kms sealing')
  const naming = utf8Bytes('hsmlab kms material id')
  return {
    seal: (name, secret) => toBase64(secrets.seal(name, secret)),
    open: (name, sealed) => {
      const secret = secrets.open(name, fromBase64(sealed))
      if (secret === undefined) throw new Error(`the root key of this Region did not seal the secret of ${name}`)
      return secret
    },
    idOf: (name, secret) => {
      const named = utf8Bytes(`${name}\n`)
      const message = new Uint8Array(named.length + secret.length)
      message.set(named)
      message.set(secret, named.length)
      return engine.hmacSha256(naming, message).toHex()
    },
  }
}
