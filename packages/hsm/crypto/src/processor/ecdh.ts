import * as E from 'fp-ts/lib/Either.js'
import { CKD, type MechanismParameter, nameOf, refuse } from '@hsmlab/pkcs11'
import { ecPointOf, isPointOn } from '../der/ec-point.ts'
import type { CryptoResult } from '../engine.ts'
import type { HashName } from '../hashes.ts'
import { x963Kdf } from '../x963-kdf.ts'
import { andThen, type CryptoBackend, type MaybePromise } from './backend.ts'
import type { Handle } from './open-key.ts'
import { badParameter, WRONG_PARAMETER } from './results.ts'
import { hasher } from './hasher.ts'

/** CloudHSM's names and the standard ones. */
const HASH_OF_KDF: ReadonlyMap<number, HashName> = new Map<number, HashName>([
  [CKD.CKD_CLOUDHSM_X963_SHA1_KDF, 'SHA-1'],
  [CKD.CKD_CLOUDHSM_X963_SHA224_KDF, 'SHA-224'],
  [CKD.CKD_CLOUDHSM_X963_SHA256_KDF, 'SHA-256'],
  [CKD.CKD_CLOUDHSM_X963_SHA384_KDF, 'SHA-384'],
  [CKD.CKD_CLOUDHSM_X963_SHA512_KDF, 'SHA-512'],
  [CKD.CKD_SHA1_KDF, 'SHA-1'],
  [CKD.CKD_SHA224_KDF, 'SHA-224'],
  [CKD.CKD_SHA256_KDF, 'SHA-256'],
  [CKD.CKD_SHA384_KDF, 'SHA-384'],
  [CKD.CKD_SHA512_KDF, 'SHA-512'],
])

/** CKM_ECDH1_DERIVE (PKCS#11 v3.1 §6.3.19). With CKD_NULL the key is the trailing bytes of the shared secret. */
export const deriveEcdh = (
  backend: CryptoBackend,
  { curve, key }: Extract<Handle, { _tag: 'ec-private' }>,
  parameter: MechanismParameter,
  length: number,
): MaybePromise<CryptoResult> => {
  if (parameter._tag !== 'ecdh') return WRONG_PARAMETER
  const { kdf, sharedData, publicData } = parameter
  const hash = HASH_OF_KDF.get(kdf)
  if (hash === undefined && kdf !== CKD.CKD_NULL) {
    return badParameter(`CloudHSM does not have the KDF ${nameOf(CKD, kdf)}.`, 'Use CKD_CLOUDHSM_X963_SHA256_KDF.')
  }
  if (hash === undefined && sharedData.length > 0) return badParameter('CKD_NULL takes no shared data.')
  const point = ecPointOf(publicData)
  if (point === undefined || !isPointOn(curve, point)) {
    return refuse(
      'CKR_PUBLIC_KEY_INVALID',
      `The other side's public key is not an uncompressed point on the curve ${curve}.`,
    )
  }
  return andThen(key.agree(point), (agreed): CryptoResult => {
    if (E.isLeft(agreed)) return agreed
    const secret = agreed.right
    if (hash === undefined && length > secret.length) {
      return refuse(
        'CKR_KEY_SIZE_RANGE',
        `Without a KDF, a key derived on this curve has at most ${secret.length} bytes.`,
      )
    }
    const derived =
      hash === undefined
        ? secret.slice(secret.length - length)
        : x963Kdf(hasher(backend, hash), secret, sharedData, length)
    secret.fill(0)
    return E.right(derived)
  })
}
