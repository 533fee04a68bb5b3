import { ml_kem1024, ml_kem512, ml_kem768 } from '@noble/post-quantum/ml-kem.js'
import { type MlKemParameterSet, mlKemSpki } from './der/ml-kem-keys.ts'

const ML_KEM = { 'ML-KEM-512': ml_kem512, 'ML-KEM-768': ml_kem768, 'ML-KEM-1024': ml_kem1024 }

/** d ‖ z, from which FIPS 203 §6.1 generates a key pair. */
export const ML_KEM_SEED_BYTES = 64
/** m, from which FIPS 203 §6.2 derives a shared secret. */
export const ML_KEM_MESSAGE_BYTES = 32

export type { MlKemParameterSet }
export type EncapsulationResult = Readonly<{ sharedSecret: Uint8Array; ciphertext: Uint8Array }>

/** The SubjectPublicKeyInfo of the key pair generated from `seed`. */
export const mlKemPublicKey = (parameterSet: MlKemParameterSet, seed: Uint8Array): Uint8Array =>
  mlKemSpki(parameterSet, ML_KEM[parameterSet].keygen(seed.slice()).publicKey)

/** FIPS 203 §7.2. `message`: 32 random bytes. */
export const encapsulate = (
  parameterSet: MlKemParameterSet,
  seed: Uint8Array,
  message: Uint8Array,
): EncapsulationResult => {
  const { publicKey } = ML_KEM[parameterSet].keygen(seed.slice())
  const { sharedSecret, cipherText } = ML_KEM[parameterSet].encapsulate(publicKey, message)
  return { sharedSecret, ciphertext: cipherText }
}

/** FIPS 203 §7.3. Returns `undefined` if the ciphertext has the wrong length. An altered ciphertext gives a different secret. */
export const decapsulate = (
  parameterSet: MlKemParameterSet,
  seed: Uint8Array,
  ciphertext: Uint8Array,
): Uint8Array | undefined => {
  const { secretKey } = ML_KEM[parameterSet].keygen(seed.slice())
  const { lengths } = ML_KEM[parameterSet]
  if (ciphertext.length !== lengths.cipherText) return undefined
  return ML_KEM[parameterSet].decapsulate(ciphertext, secretKey)
}
