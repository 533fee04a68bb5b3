import { concatBytes } from '@noble/hashes/utils.js'
import { withoutLeadingZeros } from '../bytes.ts'
import { CURVES } from '../curves.ts'
import type { CurveName } from '../engine.ts'
import { DER, der, readAll } from './der.ts'
import { curveOfEcParams, ecParams } from './ec-params.ts'
import { privateKeyInfo, readPrivateKeyInfo, readSubjectPublicKeyInfo, subjectPublicKeyInfo } from './key-info.ts'

/** id-ecPublicKey (RFC 5480 §2.1.1). */
const EC_PUBLIC_KEY = der(DER.oid, Uint8Array.fromHex('2a8648ce3d0201'))

const algorithmOf = (curve: CurveName): Uint8Array => concatBytes(EC_PUBLIC_KEY, ecParams(curve))

const curveOfAlgorithm = (algorithm: Uint8Array): CurveName | undefined => {
  const start = algorithm.subarray(0, EC_PUBLIC_KEY.length)
  return start.join() === EC_PUBLIC_KEY.join() ? curveOfEcParams(algorithm.subarray(start.length)) : undefined
}

/** SubjectPublicKeyInfo of an uncompressed point. */
export const ecSpki = (curve: CurveName, point: Uint8Array): Uint8Array =>
  subjectPublicKeyInfo({ algorithm: algorithmOf(curve), key: point })

/** ECPrivateKey (RFC 5915 §3) without the public key, which the reader computes. */
export const ecSec1 = (curve: CurveName, scalar: Uint8Array): Uint8Array =>
  der(
    DER.sequence,
    der(DER.integer, Uint8Array.of(1)),
    der(DER.octetString, scalar),
    der(DER.context0, ecParams(curve)),
  )

/** PrivateKeyInfo around an ECPrivateKey, which needs no parameters there. */
export const ecPkcs8 = (curve: CurveName, scalar: Uint8Array): Uint8Array =>
  privateKeyInfo({
    algorithm: algorithmOf(curve),
    key: der(DER.sequence, der(DER.integer, Uint8Array.of(1)), der(DER.octetString, scalar)),
  })

export type EcPoint = Readonly<{ curve: CurveName; point: Uint8Array }>
export type EcScalar = Readonly<{ curve: CurveName; scalar: Uint8Array }>

/** Returns `undefined` unless the key uses a curve that CloudHSM supports. Use `isPointOn` to check that the point is on the curve. */
export const ecPointOfSpki = (spki: Uint8Array): EcPoint | undefined => {
  const info = readSubjectPublicKeyInfo(spki)
  const curve = info && curveOfAlgorithm(info.algorithm)
  return curve && { curve, point: info.key }
}

/** Returns the scalar at the width of the order, regardless of its encoded width. */
export const ecScalarOfPkcs8 = (pkcs8: Uint8Array): EcScalar | undefined => {
  const info = readPrivateKeyInfo(pkcs8)
  const curve = info && curveOfAlgorithm(info.algorithm)
  const [key] = (info && readAll(info.key, [DER.sequence])) ?? []
  const [, octets] = (key && readAll(key, [DER.integer, DER.octetString], [DER.context0, DER.context1])) ?? []
  if (curve === undefined || octets === undefined) return undefined
  const shortest = withoutLeadingZeros(octets)
  const { bytes } = CURVES[curve]
  if (octets.length === 0 || shortest.length > bytes) return undefined
  const scalar = new Uint8Array(bytes)
  scalar.set(shortest, bytes - shortest.length)
  return { curve, scalar }
}
