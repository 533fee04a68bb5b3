import { DER, der, derUnsigned, readAll } from './der.ts'

/** The contents of an AlgorithmIdentifier: the DER of its object identifier and of its parameters, and the key itself. */
export type KeyInfo = Readonly<{ algorithm: Uint8Array; key: Uint8Array }>

const ZERO = Uint8Array.of(0)

/** PrivateKeyInfo (RFC 5208 §5, PKCS#8). */
export const privateKeyInfo = ({ algorithm, key }: KeyInfo): Uint8Array =>
  der(DER.sequence, derUnsigned(ZERO), der(DER.sequence, algorithm), der(DER.octetString, key))

/** Reads both versions (RFC 5958 §2). Attributes and the public key are skipped. */
export const readPrivateKeyInfo = (bytes: Uint8Array): KeyInfo | undefined => {
  const [info] = readAll(bytes, [DER.sequence]) ?? []
  const required = [DER.integer, DER.sequence, DER.octetString]
  const [version, algorithm, key] = (info && readAll(info, required, [DER.context0, DER.implicit1])) ?? []
  const isKnown = version?.length === 1 && (version[0] ?? 2) < 2
  return isKnown && algorithm && key ? { algorithm, key } : undefined
}

/** SubjectPublicKeyInfo (RFC 5280 §4.1). */
export const subjectPublicKeyInfo = ({ algorithm, key }: KeyInfo): Uint8Array =>
  der(DER.sequence, der(DER.sequence, algorithm), der(DER.bitString, ZERO, key))

export const readSubjectPublicKeyInfo = (bytes: Uint8Array): KeyInfo | undefined => {
  const [info] = readAll(bytes, [DER.sequence]) ?? []
  const [algorithm, bits] = (info && readAll(info, [DER.sequence, DER.bitString])) ?? []
  return algorithm && bits?.[0] === 0 ? { algorithm, key: bits.subarray(1) } : undefined
}
