import type { MlDsaParameterSet } from '../engine.ts'
import { DER, der, readAll } from './der.ts'
import { privateKeyInfo, readPrivateKeyInfo, readSubjectPublicKeyInfo, subjectPublicKeyInfo } from './key-info.ts'
import { mlDsaOid, mlDsaParameterSetOf } from './ml-dsa-oids.ts'

const SEED_BYTES = 32
/** FIPS 204 table 2. */
export const ML_DSA_PUBLIC_KEY_BYTES: Readonly<Record<MlDsaParameterSet, number>> = {
  'ML-DSA-44': 1312,
  'ML-DSA-65': 1952,
  'ML-DSA-87': 2592,
}

export const mlDsaSpki = (parameterSet: MlDsaParameterSet, publicKey: Uint8Array): Uint8Array =>
  subjectPublicKeyInfo({ algorithm: mlDsaOid(parameterSet), key: publicKey })

export const mlDsaOfSpki = (
  spki: Uint8Array,
): Readonly<{ parameterSet: MlDsaParameterSet; publicKey: Uint8Array }> | undefined => {
  const info = readSubjectPublicKeyInfo(spki)
  const parameterSet = info && mlDsaParameterSetOf(info.algorithm)
  const isWhole = parameterSet && info.key.length === ML_DSA_PUBLIC_KEY_BYTES[parameterSet]
  return isWhole ? { parameterSet, publicKey: info.key } : undefined
}

/** The seed-only format of RFC 9881 §6. */
export const mlDsaPkcs8 = (parameterSet: MlDsaParameterSet, seed: Uint8Array): Uint8Array =>
  privateKeyInfo({ algorithm: mlDsaOid(parameterSet), key: der(DER.implicit0, seed) })

/** Extracts the seed from the seed-only format or the format with both seed and expanded key. Returns `undefined` if there is no seed. */
export const mlDsaSeedOf = (
  pkcs8: Uint8Array,
): Readonly<{ parameterSet: MlDsaParameterSet; seed: Uint8Array }> | undefined => {
  const info = readPrivateKeyInfo(pkcs8)
  const parameterSet = info && mlDsaParameterSetOf(info.algorithm)
  if (info === undefined || parameterSet === undefined) return undefined
  const [both] = readAll(info.key, [DER.sequence]) ?? []
  const [seed] =
    both === undefined
      ? (readAll(info.key, [DER.implicit0]) ?? [])
      : (readAll(both, [DER.octetString, DER.octetString]) ?? [])
  return seed?.length === SEED_BYTES ? { parameterSet, seed } : undefined
}
