import { createECDH, createPublicKey, hash, verify } from 'node:crypto'
import { bytesToNumber, type Curve, type CurveName, CURVES, modularInverse, numberToBytes } from '@hsmlab/crypto'
import { digestNumber } from './ecdsa-sign.ts'

type Point = Readonly<{ x: bigint; y: bigint }>

const pointOf = (bytes: Uint8Array): Point => {
  const middle = (bytes.length + 1) / 2
  return { x: bytesToNumber(bytes.subarray(1, middle)), y: bytesToNumber(bytes.subarray(middle)) }
}

const modulo = (value: bigint, modulus: bigint): bigint => ((value % modulus) + modulus) % modulus

/** The sum of two points with different x coordinates, in uncompressed form. */
const sum = ({ p, bytes }: Curve, one: Point, other: Point): Uint8Array => {
  const slope = (other.y - one.y) * modularInverse(modulo(other.x - one.x, p), p)
  const x = modulo(slope * slope - one.x - other.x, p)
  const y = modulo(slope * (one.x - x) - one.y, p)
  return Buffer.concat([Uint8Array.of(4), numberToBytes(x, bytes), numberToBytes(y, bytes)])
}

/** The `point` shifted by `factor`·G. `undefined` in the few cases that need more than the general formula of addition. */
const shifted = (curve: Curve, point: Point, factor: bigint): Uint8Array | undefined => {
  if (factor === 0n) return undefined
  const ecdh = createECDH(curve.opensslName)
  ecdh.setPrivateKey(numberToBytes(factor, curve.bytes))
  const shift = pointOf(ecdh.getPublicKey())
  return shift.x === point.x ? undefined : sum(curve, point, shift)
}

/**
 * Verifies an ECDSA signature of a precomputed digest e, although node:crypto verifies only messages. The signature is valid for e under
 * the key Q if and only if it is valid for any other digest e₀ under the key Q + ((e − e₀)/r)·G. So OpenSSL verifies a stand-in message
 * under that key. `signature` is r ‖ s, and `point` must be on the curve.
 */
export const ecdsaVerifyDigest = (
  name: CurveName,
  point: Uint8Array,
  digest: Uint8Array,
  signature: Uint8Array,
): boolean => {
  const curve = CURVES[name]
  const { bits, bytes, n, opensslName: namedCurve } = curve
  const r = bytesToNumber(signature.subarray(0, bytes))
  if (r === 0n || r >= n) return false
  // At most three stand-ins have no shifted key.
  for (let attempt = 0; ; attempt += 1) {
    const standIn = Uint8Array.of(attempt)
    const difference = digestNumber(digest, bits) - digestNumber(hash('sha256', standIn, 'buffer'), bits)
    const shiftedPoint = shifted(curve, pointOf(point), modulo(difference * modularInverse(r, n), n))
    if (shiftedPoint === undefined) continue
    const key = createPublicKey({ key: shiftedPoint, format: 'raw-public', asymmetricKeyType: 'ec', namedCurve })
    return verify('sha256', standIn, { key, dsaEncoding: 'ieee-p1363' }, signature)
  }
}
