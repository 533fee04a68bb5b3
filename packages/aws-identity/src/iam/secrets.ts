import { derivedKey, type ServiceEnv } from '@hsmlab/aws-kit'
import { type Base64, fromBase64, toBase64, utf8Bytes } from '@hsmlab/event-sourcing'

/** Secret access keys, which the log holds sealed under a key of the Region and bound to their access key id. */
export interface Secrets {
  readonly draw: (accessKeyId: string) => Readonly<{ secret: string; sealed: Base64 }>
  /** `undefined`: it was not sealed here for this id. */
  readonly unseal: (accessKeyId: string, sealed: Base64) => string | undefined
}

const NONCE_BYTES = 12
/** 40 characters of base64, as on AWS. */
const SECRET_BYTES = 30

export const openSecrets = ({ engine, random, rootKey }: ServiceEnv): Secrets => {
  const aead = engine.aesGcm(derivedKey(engine, rootKey, 'hsmlab iam sealing'))
  return {
    draw: (accessKeyId) => {
      const [nonce, secret] = [random.bytes(NONCE_BYTES), random.bytes(SECRET_BYTES)]
      const sealed = Uint8Array.from([...nonce, ...aead.seal(nonce, utf8Bytes(accessKeyId), secret)])
      return { secret: toBase64(secret), sealed: toBase64(sealed) }
    },
    unseal: (accessKeyId, sealed) => {
      const whole = fromBase64(sealed)
      const secret = aead.open(whole.subarray(0, NONCE_BYTES), utf8Bytes(accessKeyId), whole.subarray(NONCE_BYTES))
      return secret && toBase64(secret)
    },
  }
}
