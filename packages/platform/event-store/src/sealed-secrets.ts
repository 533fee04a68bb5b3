import { utf8Bytes } from '@hsmlab/base'
import type { Primitives } from '@hsmlab/crypto'
import type { HasRandom } from '@hsmlab/ports'

const NONCE_BYTES = 12

/** Encrypts secrets that are stored in or beside a log. `name` is authenticated, so one secret cannot be substituted for another. */
export interface SealedSecrets {
  readonly seal: (name: string, secret: Uint8Array) => Uint8Array
  /** `undefined`: these bytes were not sealed here under this name. */
  readonly open: (name: string, sealed: Uint8Array) => Uint8Array | undefined
}

/** `rootKey` has 32 bytes. `purpose` separates the sealed secrets of different logs. */
export const sealedSecrets = (
  { engine, random }: HasRandom & Readonly<{ engine: Pick<Primitives, 'aesGcm' | 'hkdfSha256'> }>,
  rootKey: Uint8Array,
  purpose: string,
): SealedSecrets => {
  const sealing = engine.aesGcm(engine.hkdfSha256(rootKey, new Uint8Array(0), utf8Bytes(purpose), 32))
  return {
    seal: (name, secret) => {
      const nonce = random.bytes(NONCE_BYTES)
      const sealed = sealing.seal(nonce, utf8Bytes(name), secret)
      const whole = new Uint8Array(NONCE_BYTES + sealed.length)
      whole.set(nonce)
      whole.set(sealed, NONCE_BYTES)
      return whole
    },
    open: (name, sealed) =>
      sealing.open(sealed.subarray(0, NONCE_BYTES), utf8Bytes(name), sealed.subarray(NONCE_BYTES)),
  }
}
