import * as E from 'fp-ts/lib/Either.js'
import { type Base64, fromBase64 } from '@hsmlab/base'
import { digestInfo, materialOf } from '@hsmlab/crypto'
import { CKM, NO_PARAMETER } from '@hsmlab/pkcs11'
import type { HasCryptoEngine } from '@hsmlab/ports'

/** "Key pair requirements for AWS CloudHSM". */
const MODULUS_BITS = 2048
const PUBLIC_KEY = { keyClass: 'CKO_PUBLIC_KEY', keyType: 'CKK_RSA' } as const
const RSA_PKCS = { type: CKM.CKM_RSA_PKCS, parameter: NO_PARAMETER }

/**
 * Verifies a signature over a SHA-256 digest by an RSA-2048 key, as `openssl pkeyutl -sign -pkeyopt digest:sha256`
 * makes it. False for malformed input.
 */
export const isSigned = async (
  { engine }: HasCryptoEngine,
  publicKey: Base64,
  digest: Uint8Array,
  signature: Base64,
): Promise<boolean> => {
  const material = materialOf(PUBLIC_KEY, fromBase64(publicKey))
  const key = material && engine.open(material)
  if (key === undefined || E.isLeft(key)) return false
  const { bits } = key.right
  const verified =
    bits === MODULUS_BITS &&
    E.isRight(await engine.verify(key.right, RSA_PKCS, digestInfo('SHA-256', digest), fromBase64(signature)))
  key.right.close()
  return verified
}
