import { utf8Text } from '@hsmlab/event-sourcing'
import { rejection } from '@hsmlab/pkcs11'
import { EMPTY } from '../output.ts'
import { CALLS } from './calls.ts'
import { ckrName } from './return-value.ts'
import type { RefusedRequest } from './served-calls.ts'
import type { WireReader } from './wire-reader.ts'

/** The number under which our own module or jar reports a call that it has refused by itself. */
export const REPORT = 2_000

const REASON_BYTES_MAX = 1_024
/** The functions of PKCS#11 that p11-kit's protocol has no call for. */
const UNNUMBERED: ReadonlyArray<string> = ['C_GetFunctionList', 'C_GetFunctionStatus', 'C_CancelFunction']
/** The jar names the class of Java that the program has called. */
export const JAVA_SERVICES: ReadonlyArray<string> = [
  'Cipher',
  'Mac',
  'Signature',
  'KeyAgreement',
  'KeyStore',
  'KeyFactory',
  'SecretKeyFactory',
  'KeyGenerator',
  'KeyPairGenerator',
  'Provider',
]

/**
 * Reads the name of a function, its return value and the reason. Logs and the list of refusals then have it like any
 * other refusal.
 */
export const readReport = (reader: WireReader): RefusedRequest | 'malformed' => {
  const name = utf8Text(reader.string() ?? EMPTY) ?? ''
  const _tag = ckrName(reader.u64())
  const bytes = reader.string() ?? EMPTY
  const reason = bytes.length > REASON_BYTES_MAX ? '' : (utf8Text(bytes) ?? '')
  const isFunction = Object.hasOwn(CALLS, name) || UNNUMBERED.includes(name) || JAVA_SERVICES.includes(name)
  if (!reader.finished() || !isFunction || _tag === 'CKR_OK' || reason === '') return 'malformed'
  return { name, refusal: rejection(_tag, reason.replaceAll(/\p{Cc}/gu, ' ')) }
}
