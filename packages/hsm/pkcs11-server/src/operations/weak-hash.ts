import type { Application } from '@hsmlab/client'
import { type ClusterMode, weakDigestUnderCurve, type WeakHash, weakHashUnderCurve } from '@hsmlab/crypto'
import { CKM, refuse } from '@hsmlab/pkcs11'
import { type Logger, refusedBy } from '@hsmlab/ports'
import type { CallResult } from '../call-result.ts'
import type { KeyShape } from '../keys/key-shape.ts'
import type { CryptokiSettings } from '../settings.ts'

/** The client of a FIPS cluster refuses ECDSA with a hash that is weaker than the curve ("Known issues for all HSM instances"). */

type Context = Readonly<{ logger: Logger; settings: CryptokiSettings; mode: ClusterMode }>

const MECHANISM_HINT =
  'FIPS mode forbids that. Use a longer hash, or run: configure-pkcs11 --enable-ecdsa-with-weak-hash-function. Then restart the program.'
const DIGEST_HINT =
  'FIPS mode forbids that. Use a longer hash, or run: configure-dyn --enable-ecdsa-with-weak-hash-function. Then restart the program. configure-openssl-provider has the same option.'

const isEnforced = ({ settings, mode }: Context): boolean => mode !== 'NON_FIPS' && !settings.ecdsaWithWeakHashFunction

const refusal = ({ logger }: Context, { digestBits, keyBits }: WeakHash, hint: string): CallResult<never> => {
  const strengths = `Digest security strength (${digestBits}) is weaker than the key security strength (${keyBits})`
  logger.log('error', strengths)
  return refuse('CKR_FUNCTION_FAILED', strengths, hint)
}

/** The refusal of a mechanism that names a weak hash, or `undefined`. */
export const weakHash = (context: Context, type: number, { curve }: KeyShape): CallResult<never> | undefined => {
  const weak = curve !== undefined && isEnforced(context) ? weakHashUnderCurve(type, curve) : undefined
  return weak && refusal(context, weak, MECHANISM_HINT)
}

/** The OpenSSL libraries send only a digest, so their signatures are checked in C_Sign. Other clients keep their `application`. */
export const withDigestCheck = (
  context: Context,
  type: number,
  { curve }: KeyShape,
  application: Application,
): Application => {
  const { isOpenSsl, strictness } = context.settings
  if (isOpenSsl !== true || type !== CKM.CKM_ECDSA || curve === undefined) return application
  if (!isEnforced(context) || !strictness.isChecked()) return application
  return {
    ...application,
    sign: async (handle, mechanism, digest) => {
      const weak = weakDigestUnderCurve(digest.length, curve)
      return weak !== undefined && strictness.refuses('weak-ecdsa-hash')
        ? refusedBy('weak-ecdsa-hash', refusal(context, weak, DIGEST_HINT))
        : application.sign(handle, mechanism, digest)
    },
  }
}
