import { ml_dsa44, ml_dsa65, ml_dsa87 } from '@noble/post-quantum/ml-dsa.js'
import type { MlDsaParameterSet } from '../engine.ts'
import type { MlDsaInput } from '../processor/backend.ts'
import { unlessRefused } from './unless-refused.ts'

const ML_DSA = { 'ML-DSA-44': ml_dsa44, 'ML-DSA-65': ml_dsa65, 'ML-DSA-87': ml_dsa87 }

/** FIPS 204 §6.1. */
export const mlDsaKeysOf = (
  parameterSet: MlDsaParameterSet,
  seed: Uint8Array,
): Readonly<{ secretKey: Uint8Array; publicKey: Uint8Array }> => ML_DSA[parameterSet].keygen(seed.slice())

/** `entropy`: the 32 random bytes that hedge a signature (FIPS 204 §3.4). */
export const mlDsaSign = (
  parameterSet: MlDsaParameterSet,
  secretKey: Uint8Array,
  kind: MlDsaInput,
  input: Uint8Array,
  entropy: Uint8Array,
): Uint8Array =>
  kind === 'mu'
    ? ML_DSA[parameterSet].internal.sign(input, secretKey, { extraEntropy: entropy, externalMu: true })
    : ML_DSA[parameterSet].sign(input, secretKey, { extraEntropy: entropy })

export const mlDsaVerify = (
  parameterSet: MlDsaParameterSet,
  publicKey: Uint8Array,
  kind: MlDsaInput,
  input: Uint8Array,
  signature: Uint8Array,
): boolean =>
  unlessRefused(() =>
    kind === 'mu'
      ? ML_DSA[parameterSet].internal.verify(signature, input, publicKey, { externalMu: true })
      : ML_DSA[parameterSet].verify(signature, input, publicKey),
  ) ?? false
