import * as E from 'fp-ts/lib/Either.js'
import { fromBase64, toBase64 } from '@hsmlab/base'
import { CERTIFICATE_CONSTANTS, type CertificateRecord, type ObjectAttributes } from '@hsmlab/domain/hsm'
import type { Username } from '@hsmlab/domain'
import { CKM, NO_PARAMETER } from '@hsmlab/pkcs11'
import type { HasCryptoEngine } from '@hsmlab/ports'
import type { KeyView } from '@hsmlab/protocol'

const CHECK_VALUE_BYTES = 3

/** CKA_CHECK_VALUE of a certificate: three bytes of SHA-1 of its value (PKCS#11 v2.40 §4.6.3). */
const checked = ({ engine }: HasCryptoEngine, { CKA_VALUE }: CertificateRecord['certificate']): ObjectAttributes => {
  const digest = engine.digest({ type: CKM.CKM_SHA_1, parameter: NO_PARAMETER }, fromBase64(CKA_VALUE))
  return E.isLeft(digest) ? {} : { CKA_CHECK_VALUE: toBase64(digest.right.subarray(0, CHECK_VALUE_BYTES)) }
}

/** Certificates have no owner. Their view names the HSM's own user. */
const NOBODY = 'app_user' as Username

/** A certificate as every client sees it, with or without login. */
export const certificateView = (
  env: HasCryptoEngine,
  { handle, generation, certificate }: CertificateRecord,
): KeyView => ({
  handle,
  generation,
  owner: NOBODY,
  sharedWith: [],
  attributes: { ...CERTIFICATE_CONSTANTS, ...checked(env, certificate), ...certificate },
})
