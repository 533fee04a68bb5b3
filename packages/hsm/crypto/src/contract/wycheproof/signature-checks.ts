import * as E from 'fp-ts/lib/Either.js'
import { equalBytes } from '@hsmlab/base'
import { CKM, NO_PARAMETER } from '@hsmlab/pkcs11'
import { withoutLeadingZeros } from '../../bytes.ts'
import { CURVES } from '../../curves.ts'
import { DER, readAll, unsignedOf } from '../../der/der.ts'
import { CURVE_NAMES } from '../../der/ec-params.ts'
import type { CryptoEngine, CurveName, KeyMaterial } from '../../engine.ts'
import { HASHES } from '../../hashes.ts'
import { materialOf } from '../../key-forms.ts'
import { leftPadded } from '../../rsa/left-padded.ts'
import { bytes, type Check, mechanismWithHash, hashOf, opened, publicParts, verifies, type Verdict } from './check.ts'
import type { WycheproofGroup, WycheproofTest } from './file.ts'

const verifyEcdsa = async (
  engine: CryptoEngine,
  group: WycheproofGroup,
  { tcId, msg }: WycheproofTest,
  signatureOn: (curve: CurveName) => Uint8Array | undefined,
): Promise<Verdict> => {
  const { curve: name, uncompressed } = publicParts(group)
  const hash = hashOf(group.sha)
  const curve = CURVE_NAMES.find((each) => each === name)
  if (hash === undefined || curve === undefined) return undefined
  const signature = signatureOn(curve)
  if (signature === undefined) return false
  const material = { _tag: 'ec-public', curve, point: bytes(uncompressed) } as const
  const hashed = await verifies(engine, material, mechanismWithHash('ecdsa', hash), bytes(msg), signature)
  const digest = engine.digest({ type: HASHES[hash].mechanism, parameter: NO_PARAMETER }, bytes(msg))
  if (E.isLeft(digest)) return undefined
  const ready = { type: CKM.CKM_ECDSA, parameter: NO_PARAMETER }
  const raw = await verifies(engine, material, ready, digest.right, signature)
  if (raw !== hashed) throw new Error(`${tcId}: the ready digest and the hashed message give different results`)
  return raw
}

/** Signatures in the PKCS#11 format r ‖ s. Verifying the message and verifying its digest must give the same result. */
export const ecdsa: Check = (engine, group, test) => verifyEcdsa(engine, group, test, () => bytes(test.sig))

/** r ‖ s of an Ecdsa-Sig-Value; `undefined` when that is not its DER, or a number is wider than the order. */
const unwrappedSignature = (der: Uint8Array, curve: CurveName): Uint8Array | undefined => {
  const [sequence] = readAll(der, [DER.sequence]) ?? []
  const [r, s] = (sequence && readAll(sequence, [DER.integer, DER.integer])?.map(unsignedOf)) ?? []
  const width = CURVES[curve].bytes
  if (!r || !s || withoutLeadingZeros(r).length > width || withoutLeadingZeros(s).length > width) return undefined
  const signature = new Uint8Array(2 * width)
  signature.set(leftPadded(r, width))
  signature.set(leftPadded(s, width), width)
  return signature
}

/** DER signatures, as in X.509 and TLS. Applications convert them to r ‖ s before they call the HSM. */
export const ecdsaInDer: Check = (engine, group, test) =>
  verifyEcdsa(engine, group, test, (curve) => unwrappedSignature(bytes(test.sig), curve))

const rsaPublic = (group: WycheproofGroup): KeyMaterial => {
  const { modulus, publicExponent } = publicParts(group)
  return { _tag: 'rsa-public', modulus: bytes(modulus), publicExponent: bytes(publicExponent) }
}

export const rsaSignature: Check = async (engine, group, { msg, sig }) => {
  const hash = hashOf(group.sha)
  if (hash === undefined) return undefined
  return verifies(engine, rsaPublic(group), mechanismWithHash('rsa-pkcs1', hash), bytes(msg), bytes(sig))
}

export const rsaPss: Check = async (engine, group, { msg, sig }) => {
  const hash = hashOf(group.sha)
  const mgf = hashOf(group.mgfSha)
  if (hash === undefined || mgf === undefined) return undefined
  const saltLength = group.sLen ?? 0
  const parameter = { _tag: 'pss', hash: HASHES[hash].mechanism, mgf: HASHES[mgf].mgf, saltLength } as const
  return verifies(engine, rsaPublic(group), mechanismWithHash('rsa-pss', hash, parameter), bytes(msg), bytes(sig))
}

export const rsaSign: Check = async (engine, { sha, privateKeyPkcs8 }, { msg, sig }) => {
  const hash = hashOf(sha)
  const key = opened(engine, { _tag: 'rsa-private', pkcs8: bytes(privateKeyPkcs8) })
  if (hash === undefined || key === undefined) return undefined
  const signed = await engine.sign(key, mechanismWithHash('rsa-pkcs1', hash), bytes(msg))
  return E.isRight(signed) && equalBytes(signed.right, bytes(sig))
}

/** Checks both the mechanism and the primitive that channels and certificates use. */
export const ed25519: Check = async (engine, group, { tcId, msg, sig }) => {
  const publicKey = bytes(publicParts(group).pk)
  const mechanism = { type: CKM.CKM_CLOUDHSM_EDDSA, parameter: NO_PARAMETER }
  const isAccepted = await verifies(engine, { _tag: 'ed25519-public', publicKey }, mechanism, bytes(msg), bytes(sig))
  const isTaken = engine.ed25519.verify(publicKey, bytes(msg), bytes(sig))
  if (isAccepted !== isTaken) throw new Error(`${tcId}: mechanism and primitive disagree`)
  return isAccepted
}

const parameterSetOf = (publicKeyBytes: number): 'ML-DSA-44' | 'ML-DSA-65' | 'ML-DSA-87' | undefined =>
  (({ 1312: 'ML-DSA-44', 1952: 'ML-DSA-65', 2592: 'ML-DSA-87' }) as const)[publicKeyBytes as 1312 | 1952 | 2592]

const verifyMlDsa = async (
  engine: CryptoEngine,
  publicKey: Uint8Array,
  { msg, ctx, mu, sig }: WycheproofTest,
): Promise<Verdict> => {
  const parameterSet = parameterSetOf(publicKey.length)
  if (parameterSet === undefined) return false
  const material = { _tag: 'ml-dsa-public', parameterSet, publicKey } as const
  const external = { type: CKM.CKM_CLOUDHSM_EXT_MU_ML_DSA, parameter: NO_PARAMETER }
  const pure = { type: CKM.CKM_CLOUDHSM_ML_DSA, parameter: NO_PARAMETER }
  if (msg !== undefined && (ctx ?? '') === '') return verifies(engine, material, pure, bytes(msg), bytes(sig))
  return mu === undefined ? undefined : verifies(engine, material, external, bytes(mu), bytes(sig))
}

/** CloudHSM's ML-DSA takes no context, so a test with a context is verified through its µ. */
export const mlDsaVerify: Check = (engine, { publicKey }, test) =>
  verifyMlDsa(engine, bytes(typeof publicKey === 'string' ? publicKey : undefined), test)

/**
 * Checks that the seed yields the public key and that the signature verifies. Our signatures are hedged, so their bytes differ from the
 * vector's.
 */
export const mlDsaSign: Check = async (engine, { privateKeyPkcs8, privateSeed, publicKey }, test) => {
  if (typeof publicKey !== 'string') return false
  const expected = bytes(publicKey)
  const parameterSet = parameterSetOf(expected.length)
  if (parameterSet === undefined) return false
  const seed = bytes(privateSeed)
  const half = engine.publicHalf({ _tag: 'ml-dsa-private', parameterSet, seed })
  if (half?._tag !== 'ml-dsa-public' || !equalBytes(half.publicKey, expected)) return false
  if (privateKeyPkcs8 !== undefined) {
    const form = { keyClass: 'CKO_PRIVATE_KEY', keyType: 'CKK_CLOUDHSM_ML_DSA' } as const
    const material = materialOf(form, bytes(privateKeyPkcs8))
    if (material?._tag !== 'ml-dsa-private' || !equalBytes(material.seed, seed)) return false
  }
  return verifyMlDsa(engine, expected, test)
}
