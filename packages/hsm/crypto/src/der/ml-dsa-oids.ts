import type { MlDsaParameterSet } from '../engine.ts'

/** The DER object identifiers of the parameter sets (RFC 9881 §2), in hexadecimal. */
const OIDS: Readonly<Record<MlDsaParameterSet, string>> = {
  'ML-DSA-44': '0609608648016503040311',
  'ML-DSA-65': '0609608648016503040312',
  'ML-DSA-87': '0609608648016503040313',
}

export const ML_DSA_PARAMETER_SETS: ReadonlyArray<MlDsaParameterSet> = ['ML-DSA-44', 'ML-DSA-65', 'ML-DSA-87']

export const mlDsaOid = (parameterSet: MlDsaParameterSet): Uint8Array => Uint8Array.fromHex(OIDS[parameterSet])

export const mlDsaParameterSetOf = (oid: Uint8Array): MlDsaParameterSet | undefined => {
  const hex = oid.toHex()
  return ML_DSA_PARAMETER_SETS.find((name) => OIDS[name] === hex)
}
