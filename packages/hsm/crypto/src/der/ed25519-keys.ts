import { equalBytes } from '@hsmlab/base'
import { DER, der, readAll } from './der.ts'
import { privateKeyInfo, readPrivateKeyInfo, readSubjectPublicKeyInfo, subjectPublicKeyInfo } from './key-info.ts'

/** id-Ed25519 (RFC 8410 §3), also as CKA_EC_PARAMS. */
const ED25519 = Uint8Array.fromHex('06032b6570')
/** PrintableString `edwards25519`, the other spelling of CKA_EC_PARAMS (PKCS#11 v3.1 §6.3.3). */
const CURVE_NAME = Uint8Array.fromHex('130c656477617264733235353139')
const KEY_BYTES = 32

export const ed25519Params = (): Uint8Array => ED25519.slice()

/** Whether CKA_EC_PARAMS name the curve of Ed25519. */
export const isEd25519Params = (parameters: Uint8Array): boolean =>
  equalBytes(parameters, ED25519) || equalBytes(parameters, CURVE_NAME)

const ofKeyLength = (key: Uint8Array | undefined): Uint8Array | undefined =>
  key?.length === KEY_BYTES ? key : undefined

/** Also CKA_EC_POINT of these keys: CloudHSM puts the whole SubjectPublicKeyInfo there (client SDK 5.18). */
export const ed25519Spki = (publicKey: Uint8Array): Uint8Array =>
  subjectPublicKeyInfo({ algorithm: ED25519, key: publicKey })

export const ed25519OfSpki = (spki: Uint8Array): Uint8Array | undefined => {
  const info = readSubjectPublicKeyInfo(spki)
  return info && equalBytes(info.algorithm, ED25519) ? ofKeyLength(info.key) : undefined
}

/** RFC 8410 §7: the seed in an OCTET STRING of its own. */
export const ed25519Pkcs8 = (seed: Uint8Array): Uint8Array =>
  privateKeyInfo({ algorithm: ED25519, key: der(DER.octetString, seed) })

export const ed25519SeedOf = (pkcs8: Uint8Array): Uint8Array | undefined => {
  const info = readPrivateKeyInfo(pkcs8)
  if (info === undefined || !equalBytes(info.algorithm, ED25519)) return undefined
  const [seed] = readAll(info.key, [DER.octetString]) ?? []
  return ofKeyLength(seed)
}
