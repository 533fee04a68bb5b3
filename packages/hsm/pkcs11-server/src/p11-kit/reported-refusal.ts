import { utf8Text } from '@hsmlab/base'
import { rejection } from '@hsmlab/pkcs11'
import { EMPTY } from '../output.ts'
import { CALLS } from './calls.ts'
import { ckrName } from './return-value.ts'
import type { RefusedRequest } from './served-calls.ts'
import type { WireReader } from './wire-reader.ts'

/** The call number with which our module or the JCE provider reports a call that it refused locally. */
export const REPORT = 2_000

/** A report with this name is no refusal. Its reason names a leniency that a client library needs. */
export const LENIENCY_REPORT = 'Leniency'
/** The response to that report in strict mode. Otherwise the response repeats the report's code. */
export const LENIENCY_REFUSED = rejection('CKR_ACTION_PROHIBITED', 'Strict mode is on.')

const REASON_BYTES_MAX = 1_024
/** The PKCS#11 functions that have no call in p11-kit's protocol. */
const UNNUMBERED: ReadonlyArray<string> = ['C_GetFunctionList', 'C_GetFunctionStatus', 'C_CancelFunction']
/** The JCE provider reports the Java class that the program called, instead of a PKCS#11 function. */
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

/** The key storage provider reports the function of Windows that the program called. */
const OF_WINDOWS = /^NCrypt[A-Za-z]{1,26}$/

/** Decodes a report: the function name, its return value and the reason. The report is then logged and listed like any other refusal. */
export const readReport = (reader: WireReader): RefusedRequest | 'malformed' => {
  const name = utf8Text(reader.string() ?? EMPTY) ?? ''
  const _tag = ckrName(reader.u64())
  const bytes = reader.string() ?? EMPTY
  const reason = bytes.length > REASON_BYTES_MAX ? '' : (utf8Text(bytes) ?? '')
  const isFunction =
    Object.hasOwn(CALLS, name) ||
    UNNUMBERED.includes(name) ||
    JAVA_SERVICES.includes(name) ||
    OF_WINDOWS.test(name) ||
    name === LENIENCY_REPORT
  if (!reader.finished() || !isFunction || _tag === 'CKR_OK' || reason === '') return 'malformed'
  return { name, refusal: rejection(_tag, reason.replaceAll(/\p{Cc}/gu, ' ')) }
}
