import * as E from 'fp-ts/lib/Either.js'
import { equalBytes } from '@hsmlab/base'
import { CKD, CKM } from '@hsmlab/pkcs11'
import { bytesToNumber, withoutLeadingZeros } from '../../bytes.ts'
import { CURVES } from '../../curves.ts'
import { CURVE_NAMES } from '../../der/ec-params.ts'
import type { CurveName } from '../../engine.ts'
import { materialOf } from '../../key-forms.ts'
import { leftPadded } from '../../rsa/left-padded.ts'
import { bytes, type Check, opened } from './check.ts'

const pointOfSpki = (spki: Uint8Array, curve: CurveName): Uint8Array | undefined => {
  const material = materialOf({ keyClass: 'CKO_PUBLIC_KEY', keyType: 'CKK_EC' }, spki)
  return material?._tag === 'ec-public' && material.curve === curve ? material.point : undefined
}

/** Checks the raw secret of CKM_ECDH1_DERIVE. The peer's key is a bare point or a SubjectPublicKeyInfo. */
const ecdh =
  (pointOf: (encoded: Uint8Array, curve: CurveName) => Uint8Array | undefined): Check =>
  async (engine, group, test) => {
    const curve = CURVE_NAMES.find((each) => each === group.curve)
    const scalar = withoutLeadingZeros(bytes(test.private))
    if (curve === undefined) return undefined
    const width = CURVES[curve].bytes
    const key = opened(engine, { _tag: 'ec-private', curve, scalar: leftPadded(scalar, width) })
    const publicData = pointOf(bytes(test.public), curve)
    if (key === undefined || publicData === undefined) return false
    const parameter = { _tag: 'ecdh', kdf: CKD.CKD_NULL, sharedData: new Uint8Array(0), publicData } as const
    const derived = await engine.derive(key, { type: CKM.CKM_ECDH1_DERIVE, parameter }, width)
    return E.isRight(derived) && equalBytes(derived.right, bytes(test.shared))
  }

export const ecdhOfPoint = ecdh((point) => point)
export const ecdhOfSpki = ecdh(pointOfSpki)

export const pbkdf2: Check = async (engine, _group, { password, salt, iterationCount = 0, dkLen = 0, dk }) =>
  equalBytes(await engine.pbkdf2Sha256(bytes(password), bytes(salt), iterationCount, dkLen), bytes(dk))

/** Compares the parameters with our curve table. CloudHSM does not support curves that the table lacks. */
export const curveParameters: Check = async (_engine, _group, { name, ...parameters }) => {
  const curve = CURVE_NAMES.find((each) => each === name)
  if (curve === undefined) return undefined
  return (['p', 'n', 'a', 'b', 'gx', 'gy'] as const).every(
    (part) => CURVES[curve][part] === bytesToNumber(bytes(parameters[part])),
  )
}
