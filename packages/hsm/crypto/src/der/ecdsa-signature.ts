import { concatBytes } from '@noble/hashes/utils.js'
import { withoutLeadingZeros } from '../bytes.ts'
import { DER, der, derUnsigned, readAll } from './der.ts'

/** Converts a PKCS#11 signature (r ‖ s, of equal length) to an Ecdsa-Sig-Value (RFC 3279 §2.2.3). */
export const ecdsaSigValue = (signature: Uint8Array): Uint8Array => {
  const half = signature.length / 2
  return der(DER.sequence, derUnsigned(signature.subarray(0, half)), derUnsigned(signature.subarray(half)))
}

/** Converts an Ecdsa-Sig-Value to r ‖ s, each `orderBytes` long. Returns `undefined` for invalid input. */
export const ecdsaSignatureOf = (sigValue: Uint8Array, orderBytes: number): Uint8Array | undefined => {
  const [both] = readAll(sigValue, [DER.sequence]) ?? []
  const numbers = both && readAll(both, [DER.integer, DER.integer])
  const magnitudes = (numbers ?? []).map(withoutLeadingZeros)
  if (magnitudes.length !== 2 || magnitudes.some(({ length }) => length > orderBytes)) return undefined
  return concatBytes(...magnitudes.flatMap((number) => [new Uint8Array(orderBytes - number.length), number]))
}
