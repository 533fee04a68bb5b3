import { subjectPublicKeyInfo } from './key-info.ts'

/** The parameter sets of FIPS 203 §8. */
export type MlKemParameterSet = 'ML-KEM-512' | 'ML-KEM-768' | 'ML-KEM-1024'

/** The DER object identifiers of the parameter sets (RFC 9935 §3), in hexadecimal. */
const OIDS: Readonly<Record<MlKemParameterSet, string>> = {
  'ML-KEM-512': '0609608648016503040401',
  'ML-KEM-768': '0609608648016503040402',
  'ML-KEM-1024': '0609608648016503040403',
}

export const mlKemSpki = (parameterSet: MlKemParameterSet, publicKey: Uint8Array): Uint8Array =>
  subjectPublicKeyInfo({ algorithm: Uint8Array.fromHex(OIDS[parameterSet]), key: publicKey })
