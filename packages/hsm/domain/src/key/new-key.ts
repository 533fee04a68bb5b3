import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/base'
import { checkMechanism, type ClusterMode, type MechanismFunction, mechanismFacts } from '@hsmlab/crypto'
import { refuse, type Rejection } from '@hsmlab/pkcs11'
import type { KeyTemplate, KeyType } from './attributes.ts'
import { withDefaultAttributes, generatedBy, type NewKey } from './completed.ts'
import { secretLength } from './secret-length.ts'
import { type KeyPairParameters, pairParameters } from './pair-parameters.ts'
import { type KeyKind, losesItsUsage, templateRefusal, USAGE_FLAGS } from './template-rules.ts'

export type NewSecretKey = NewKey & Readonly<{ lengthBytes: number }>
export type NewKeyPair = Readonly<{ public: NewKey; private: NewKey; parameters: KeyPairParameters }>

/** The key type that a mechanism generates in a cluster of this mode, according to the mechanism table. */
const madeBy = (
  mechanism: number,
  mode: ClusterMode,
  wanted: Extract<MechanismFunction, 'generate' | 'generate-pair'>,
): E.Either<Rejection, KeyType> => {
  const [keyType] = mechanismFacts(mechanism)?.keyTypes ?? []
  const refusal = checkMechanism(mechanism, mode, keyType, wanted)
  if (refusal !== undefined) return E.left(refusal)
  invariant(keyType !== undefined, 'a mechanism that generates keys has a type of key')
  return E.right(keyType)
}

/**
 * The attributes of a key from C_GenerateKey. `CKA_PRIVATE` false is accepted because pkcs11-tool sends it, but the key is still private.
 * Refusals: CKR_MECHANISM_INVALID, CKR_FUNCTION_FAILED (3DES in FIPS mode), CKR_TEMPLATE_INCOMPLETE (no length),
 * CKR_ATTRIBUTE_VALUE_INVALID (length, label or id out of range), CKR_ATTRIBUTE_READ_ONLY, CKR_TEMPLATE_INCONSISTENT.
 */
export const newSecretKey = (
  template: KeyTemplate,
  mechanism: number,
  mode: ClusterMode,
): E.Either<Rejection, NewSecretKey> => {
  const keyType = madeBy(mechanism, mode, 'generate')
  if (E.isLeft(keyType)) return keyType
  const kind: KeyKind = { keyClass: 'CKO_SECRET_KEY', keyType: keyType.right }
  const refusal = templateRefusal(template, kind)
  if (refusal !== undefined) return E.left(refusal)

  const length = secretLength(template, keyType.right, mode)
  if (E.isLeft(length)) return length
  const signing = { CKA_SIGN: true, CKA_VERIFY: true, ...template }
  const value = { CKA_VALUE_LEN: length.right }
  return E.right({ ...withDefaultAttributes(signing, kind, generatedBy(mechanism), value), lengthBytes: length.right })
}

const NO_USAGE: KeyTemplate = Object.fromEntries(USAGE_FLAGS.map((name) => [name, false]))

/**
 * The attributes of a pair from C_GenerateKeyPair. The public key takes `CKA_PRIVATE` from its template (pkcs11-tool sends false, and
 * CloudHSM's default is true), but is always visible to everybody. Each key takes `CKA_TOKEN` from its own template. Refusals:
 * CKR_MECHANISM_INVALID, CKR_TEMPLATE_INCOMPLETE, CKR_ATTRIBUTE_VALUE_INVALID, CKR_ATTRIBUTE_READ_ONLY, CKR_TEMPLATE_INCONSISTENT.
 */
export const newKeyPair = (
  publicTemplate: KeyTemplate,
  privateTemplate: KeyTemplate,
  mechanism: number,
  mode: ClusterMode,
): E.Either<Rejection, NewKeyPair> => {
  const generatedType = madeBy(mechanism, mode, 'generate-pair')
  if (E.isLeft(generatedType)) return generatedType
  const keyType = generatedType.right
  const publicKind: KeyKind = { keyClass: 'CKO_PUBLIC_KEY', keyType }
  const privateKind: KeyKind = { keyClass: 'CKO_PRIVATE_KEY', keyType }
  const refusal = templateRefusal(publicTemplate, publicKind) ?? templateRefusal(privateTemplate, privateKind)
  if (refusal !== undefined) return E.left(refusal)
  // ML-DSA keys and imported keys may be non-sensitive. Even then, the value of a private key is never revealed.
  if (keyType !== 'CKK_CLOUDHSM_ML_DSA' && privateTemplate.CKA_SENSITIVE === false) {
    return refuse('CKR_ATTRIBUTE_VALUE_INVALID', 'private keys of a new pair are sensitive: CKA_SENSITIVE must be true')
  }

  const parameters = pairParameters(keyType, publicTemplate, mechanism, mode)
  if (E.isLeft(parameters)) return parameters
  const { value, ...rest } = parameters.right
  const past = generatedBy(mechanism)
  const usable = losesItsUsage(privateTemplate, privateKind) ? { ...privateTemplate, ...NO_USAGE } : privateTemplate
  return E.right({
    public: withDefaultAttributes(publicTemplate, publicKind, past, value),
    private: withDefaultAttributes(usable, privateKind, past, value),
    ...rest,
  })
}
