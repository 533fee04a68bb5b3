import * as E from 'fp-ts/lib/Either.js'
import { fromBase64, toBase64 } from '@hsmlab/base'
import { curveOfEcParams, weakDigestUnderCurve } from '@hsmlab/crypto'
import type { KeyHandle } from '@hsmlab/domain'
import type { ClientMethods, LocalHandlers } from '@hsmlab/operator-api'
import { CKM, type Rejection, rejection } from '@hsmlab/pkcs11'
import { refusedBy } from '@hsmlab/ports'
import type { Application, ClientResult } from '../api.ts'
import { type Applications, applicationCaller, nothing } from './client-socket.ts'

/** "Generate a signature with the RSA-PKCS mechanism in CloudHSM CLI". AWS publishes no message for this. */
const BARE_DIGEST = E.left({
  code: 'CKR_DATA_INVALID',
  message: 'The digest is a bare hash. For rsa-pkcs, give a DER DigestInfo (RFC 8017, section 9.2).',
})

/**
 * The refusal of a FIPS cluster's client to sign a digest that is weaker than the key's curve ("Known issues for all HSM instances"), or
 * `undefined`. The tool hashes the data itself, so the length identifies the hash function.
 */
const weakHashRefusal = async (
  { getKey, hsmInfo }: Application,
  handle: KeyHandle,
  digest: Uint8Array,
): ClientResult<Rejection | undefined> => {
  const key = await getKey(handle)
  if (E.isLeft(key)) return key
  const { CKA_EC_PARAMS } = key.right.attributes
  const curve = CKA_EC_PARAMS && curveOfEcParams(fromBase64(CKA_EC_PARAMS))
  const weak = curve && weakDigestUnderCurve(digest.length, curve)
  if (!weak) return E.right(undefined)
  const { digestBits, keyBits } = weak
  const hsms = await hsmInfo()
  if (E.isLeft(hsms)) return hsms
  if (hsms.right.every(({ fipsState }) => fipsState.startsWith('0'))) return E.right(undefined)
  return E.right(
    rejection(
      'CKR_MECHANISM_INVALID',
      `Digest security strength (${digestBits}) is weaker than the key security strength (${keyBits})`,
      'FIPS mode forbids that. Use a longer hash, or run: configure-cli --enable-ecdsa-with-weak-hash-function',
    ),
  )
}

export const cryptoHandlers = (applications: Applications): Pick<LocalHandlers<ClientMethods>, 'sign' | 'verify'> => {
  const ask = applicationCaller(applications)
  const refusesDigest = (wasBareDigest = false): boolean =>
    wasBareDigest && applications.strictness().refuses('bare-rsa-digest')
  return {
    sign: async ({ clusterId, handle, mechanism, message, wasBareDigest }) => {
      if (refusesDigest(wasBareDigest)) return refusedBy('bare-rsa-digest', BARE_DIGEST)
      const strictness = applications.strictness()
      const bytes = fromBase64(message)
      const signature = await ask(clusterId, async (application) => {
        if (mechanism.type === CKM.CKM_ECDSA && strictness.isChecked() && !applications.allowsWeakHash(application)) {
          const weak = await weakHashRefusal(application, handle, bytes)
          if (E.isLeft(weak)) return weak
          if (weak.right !== undefined && strictness.refuses('weak-ecdsa-hash'))
            return refusedBy('weak-ecdsa-hash', E.left(weak.right))
        }
        return application.sign(handle, mechanism, bytes)
      })
      return E.isLeft(signature) ? signature : E.right({ signature: toBase64(signature.right) })
    },
    verify: async ({ clusterId, handle, mechanism, message, signature, wasBareDigest }) => {
      if (refusesDigest(wasBareDigest)) return refusedBy('bare-rsa-digest', BARE_DIGEST)
      return nothing(
        await ask(clusterId, ({ verify }) => verify(handle, mechanism, fromBase64(message), fromBase64(signature))),
      )
    },
  }
}
