import * as E from 'fp-ts/lib/Either.js'
import type { MechanismParameter } from '@hsmlab/pkcs11'
import { equalBytes } from '../bytes.ts'
import type { CryptoResult, MlDsaParameterSet } from '../engine.ts'
import type { Algorithm, MechanismFacts } from '../mechanisms.ts'
import type { CryptoBackend, MaybePromise, MlDsaInput } from './backend.ts'
import { signEddsa, verifyEddsa } from './eddsa.ts'
import type { Handle } from './open-key.ts'
import { DATA_LEN_RANGE, SIGNATURE_LEN_RANGE, verdict, WRONG_KEY } from './results.ts'
import { signRsa, verifyRsa } from './rsa-signatures.ts'

/** HMAC or CMAC over a message; `undefined` when the key is not for this mechanism. */
const macOf = (handle: Handle, facts: MechanismFacts, message: Uint8Array): Uint8Array | undefined => {
  if (handle._tag === 'aes' && facts.algorithm === 'aes-cmac') return handle.key.cmac(message)
  if (handle._tag !== 'mac' && handle._tag !== 'aes') return undefined
  return facts.algorithm === 'hmac' && facts.hash !== undefined ? handle.key.mac(facts.hash, message) : undefined
}

/** FIPS 204 table 2. */
const ML_DSA_SIGNATURE_BYTES: Readonly<Record<MlDsaParameterSet, number>> = {
  'ML-DSA-44': 2420,
  'ML-DSA-65': 3309,
  'ML-DSA-87': 4627,
}
const MU_BYTES = 64
const ED25519_SIGNATURE_BYTES = 64

const mlDsaInput = (algorithm: Algorithm): MlDsaInput => (algorithm === 'ml-dsa-mu' ? 'mu' : 'message')
const isMlDsaInput = (kind: MlDsaInput, input: Uint8Array): boolean => kind === 'message' || input.length === MU_BYTES

/** Signs with a key whose type is the mechanism's. */
export const signWith = (
  backend: CryptoBackend,
  handle: Handle,
  facts: MechanismFacts,
  parameter: MechanismParameter,
  message: Uint8Array,
): MaybePromise<CryptoResult> => {
  const { algorithm, hash } = facts
  switch (handle._tag) {
    case 'ec-private':
      if (algorithm !== 'ecdsa') return WRONG_KEY
      if (hash !== undefined) return handle.key.signMessage(hash, message)
      return message.length === 0 ? DATA_LEN_RANGE : handle.key.signDigest(message)
    case 'rsa-private':
      return signRsa(backend, handle, facts, parameter, message)
    case 'ed25519-private':
      return algorithm === 'eddsa' ? signEddsa(backend, handle, parameter, message) : WRONG_KEY
    case 'ml-dsa-private': {
      const kind = mlDsaInput(algorithm)
      if (!isMlDsaInput(kind, message)) return DATA_LEN_RANGE
      return backend.mlDsa.sign(handle.parameterSet, handle.secretKey, kind, message)
    }
    default: {
      const mac = macOf(handle, facts, message)
      return mac === undefined ? WRONG_KEY : E.right(mac)
    }
  }
}

export const verifyWith = (
  backend: CryptoBackend,
  handle: Handle,
  facts: MechanismFacts,
  parameter: MechanismParameter,
  message: Uint8Array,
  signature: Uint8Array,
): MaybePromise<CryptoResult> => {
  const { algorithm, hash } = facts
  switch (handle._tag) {
    case 'ec-public':
      if (algorithm !== 'ecdsa') return WRONG_KEY
      if (signature.length !== handle.signatureBytes) return SIGNATURE_LEN_RANGE
      if (hash !== undefined) return handle.key.verifyMessage(hash, message, signature)
      return message.length === 0 ? DATA_LEN_RANGE : handle.key.verifyDigest(message, signature)
    case 'rsa-public':
      if (signature.length !== handle.modulusBytes) return SIGNATURE_LEN_RANGE
      return verifyRsa(backend, handle, facts, parameter, message, signature)
    case 'ed25519-public':
      if (algorithm !== 'eddsa') return WRONG_KEY
      if (signature.length !== ED25519_SIGNATURE_BYTES) return SIGNATURE_LEN_RANGE
      return verifyEddsa(backend, handle, parameter, message, signature)
    case 'ml-dsa-public': {
      const kind = mlDsaInput(algorithm)
      if (!isMlDsaInput(kind, message)) return DATA_LEN_RANGE
      if (signature.length !== ML_DSA_SIGNATURE_BYTES[handle.parameterSet]) return SIGNATURE_LEN_RANGE
      return backend.mlDsa.verify(handle.parameterSet, handle.publicKey, kind, message, signature)
    }
    default: {
      const mac = macOf(handle, facts, message)
      if (mac === undefined) return WRONG_KEY
      return signature.length === mac.length ? verdict(equalBytes(mac, signature)) : SIGNATURE_LEN_RANGE
    }
  }
}
