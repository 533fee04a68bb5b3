import * as E from 'fp-ts/lib/Either.js'
import { equalBytes } from '@hsmlab/base'
import type { MechanismParameter } from '@hsmlab/pkcs11'
import type { CryptoResult, MlDsaParameterSet } from '../engine.ts'
import type { Algorithm, MechanismFacts } from '../mechanisms.ts'
import type { CryptoBackend, MaybePromise, MlDsaInput } from './backend.ts'
import { signEddsa, verifyEddsa } from './eddsa.ts'
import type { Handle } from './open-key.ts'
import { lengthRange, signatureLengthRange, verdict, WRONG_KEY } from './results.ts'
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
const notMu = ({ length }: Uint8Array): CryptoResult => lengthRange('sign', length, `the ${MU_BYTES} bytes of µ`)
const NO_DIGEST = lengthRange('sign', 0, 'a digest')

/** Signs a message. The key's type must match the mechanism. */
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
      if (hash !== undefined) return handle.key.signDigest(backend.hash(hash, message))
      return message.length === 0 ? NO_DIGEST : handle.key.signDigest(message)
    case 'rsa-private':
      return signRsa(backend, handle, facts, parameter, message)
    case 'ed25519-private':
      return algorithm === 'eddsa' ? signEddsa(backend, handle, parameter, message) : WRONG_KEY
    case 'ml-dsa-private': {
      const kind = mlDsaInput(algorithm)
      if (!isMlDsaInput(kind, message)) return notMu(message)
      return handle.key.sign(kind, message)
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
      if (signature.length !== handle.signatureBytes)
        return signatureLengthRange(signature.length, handle.signatureBytes)
      if (hash !== undefined) return handle.key.verifyMessage(hash, message, signature)
      return message.length === 0 ? NO_DIGEST : handle.key.verifyDigest(message, signature)
    case 'rsa-public':
      if (signature.length !== handle.modulusBytes) return signatureLengthRange(signature.length, handle.modulusBytes)
      return verifyRsa(backend, handle, facts, parameter, message, signature)
    case 'ed25519-public':
      if (algorithm !== 'eddsa') return WRONG_KEY
      if (signature.length !== ED25519_SIGNATURE_BYTES)
        return signatureLengthRange(signature.length, ED25519_SIGNATURE_BYTES)
      return verifyEddsa(backend, handle, parameter, message, signature)
    case 'ml-dsa-public': {
      const kind = mlDsaInput(algorithm)
      if (!isMlDsaInput(kind, message)) return notMu(message)
      if (signature.length !== ML_DSA_SIGNATURE_BYTES[handle.parameterSet])
        return signatureLengthRange(signature.length, ML_DSA_SIGNATURE_BYTES[handle.parameterSet])
      return handle.key.verify(kind, message, signature)
    }
    default: {
      const mac = macOf(handle, facts, message)
      if (mac === undefined) return WRONG_KEY
      return signature.length === mac.length
        ? verdict(equalBytes(mac, signature))
        : signatureLengthRange(signature.length, mac.length)
    }
  }
}
