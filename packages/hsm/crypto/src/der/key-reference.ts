import { concatBytes, utf8ToBytes } from '@noble/hashes/utils.js'
import { numberToBytes } from '../bytes.ts'
import { CURVES } from '../curves.ts'
import type { CurveName } from '../engine.ts'
import { DER, der, derUnsigned } from './der.ts'
import { ecParams } from './ec-params.ts'

/** A key in the HSMs. `checkValue`: its CKA_CHECK_VALUE, if it has one. */
export type KeyReference = Readonly<{ handle: number; checkValue: Uint8Array | undefined }>

/** The layout that packages/pkcs11-module/native/keys/reference.h describes. */
const MARK = utf8ToBytes('hsmlab keyref')
const HANDLE_BYTES = 8
const CHECK_BYTES = 3

const referenceBytes = ({ handle, checkValue }: KeyReference): Uint8Array =>
  concatBytes(MARK, numberToBytes(BigInt(handle), HANDLE_BYTES), checkValue ?? new Uint8Array(CHECK_BYTES))

const ZERO = derUnsigned(Uint8Array.of(0))

/**
 * A PKCS #1 RSAPrivateKey with a reference as its private exponent. The other secret numbers are zero, so software that uses it directly
 * fails with a division by zero instead of producing wrong signatures.
 */
export const rsaReferenceKey = (modulus: Uint8Array, publicExponent: Uint8Array, reference: KeyReference): Uint8Array =>
  der(
    DER.sequence,
    ZERO,
    derUnsigned(modulus),
    derUnsigned(publicExponent),
    derUnsigned(referenceBytes(reference)),
    ...Array.from({ length: 5 }, () => ZERO),
  )

/** As wide as the order, like every scalar. */
const scalarOf = (curve: CurveName, reference: KeyReference): Uint8Array => {
  const bytes = referenceBytes(reference)
  return concatBytes(new Uint8Array(CURVES[curve].bytes - bytes.length), bytes)
}

/** ECPrivateKey (RFC 5915 §3) with a reference as its scalar. */
export const ecReferenceKey = (curve: CurveName, point: Uint8Array, reference: KeyReference): Uint8Array =>
  der(
    DER.sequence,
    der(DER.integer, Uint8Array.of(1)),
    der(DER.octetString, scalarOf(curve, reference)),
    der(DER.context0, ecParams(curve)),
    der(DER.context1, der(DER.bitString, Uint8Array.of(0), point)),
  )

/** A reference and the SubjectPublicKeyInfo of its key, for hsmlab's OpenSSL provider. */
export const referenceInfo = (spki: Uint8Array, reference: KeyReference): Uint8Array =>
  der(DER.sequence, der(DER.octetString, referenceBytes(reference)), spki)
