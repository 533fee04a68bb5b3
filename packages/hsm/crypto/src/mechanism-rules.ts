import { CKF, CKM, nameOf, type Rejection, rejection } from '@hsmlab/pkcs11'
import { CURVES } from './curves.ts'
import type { CurveName } from './engine.ts'
import { HASH_NAMES, HASHES, type HashName } from './hashes.ts'
import {
  type KeyTypeName,
  mechanismFacts,
  type MechanismFacts,
  type MechanismFunction,
  MECHANISMS,
} from './mechanisms.ts'

/** The mode of a cluster, as DescribeClusters spells it. */
export type ClusterMode = 'FIPS' | 'NON_FIPS'

/** CK_MECHANISM_INFO of PKCS#11 v3.1 §3.5. */
export type MechanismInfo = Readonly<{ minKeySize: number; maxKeySize: number; flags: number }>

const FLAG_OF: Readonly<Record<MechanismFunction, number>> = {
  sign: CKF.CKF_SIGN,
  verify: CKF.CKF_VERIFY,
  encrypt: CKF.CKF_ENCRYPT,
  decrypt: CKF.CKF_DECRYPT,
  digest: CKF.CKF_DIGEST,
  generate: CKF.CKF_GENERATE,
  'generate-pair': CKF.CKF_GENERATE_KEY_PAIR,
  wrap: CKF.CKF_WRAP,
  unwrap: CKF.CKF_UNWRAP,
  derive: CKF.CKF_DERIVE,
}

/** PKCS#11 v3.1 §6.3: prime fields, named curves, uncompressed points. */
const EC_FLAGS = CKF.CKF_EC_F_P | CKF.CKF_EC_NAMEDCURVE | CKF.CKF_EC_UNCOMPRESS

/**
 * The result of C_GetMechanismList, in table order. It is the same in both modes, as in CloudHSM's library. That library lists the counter
 * KDF only under its own number, and AWS's sample `mechanism_info` fails on the number of PKCS#11 v3.
 */
export const mechanismTypes = (): ReadonlyArray<number> =>
  MECHANISMS.filter(({ name }) => name !== 'CKM_SP800_108_COUNTER_KDF').map(({ type }) => type)

/**
 * The result of C_GetMechanismInfo in both modes; `undefined` means CKR_MECHANISM_INVALID. CKF_HW is set for mechanisms that run on the
 * HSM. That excludes digests, which CloudHSM's library computes itself.
 */
export const mechanismInfo = (type: number): MechanismInfo | undefined => {
  const facts = mechanismFacts(type)
  if (facts === undefined) return undefined
  const { sizes, functions } = { ...facts, ...facts.advertised }
  const place = facts.place === 'hsm' ? CKF.CKF_HW : 0
  const curves = facts.keyTypes.includes('CKK_EC') ? EC_FLAGS : 0
  const flags = functions.reduce((sum, each) => sum | FLAG_OF[each], place | curves)
  return { minKeySize: sizes.min, maxKeySize: sizes.max, flags }
}

/** The hint for operations that a cluster in FIPS mode refuses. */
export const NON_FIPS_HINT =
  'A cluster in non-FIPS mode allows it (for new containers, set HSMLAB_MODE=NON_FIPS): hsmlab up --mode NON_FIPS --data NEW_FOLDER --port 0'

const ED25519_HINT = 'For Ed25519 it has CKM_EC_KEY_PAIR_GEN and its own CKM_CLOUDHSM_EDDSA, and only in non-FIPS mode.'

/** CloudHSM's alternatives to commonly requested mechanisms that it lacks. */
const INSTEAD: Readonly<Record<number, string>> = {
  [CKM.CKM_EDDSA]: ED25519_HINT,
  [CKM.CKM_EC_EDWARDS_KEY_PAIR_GEN]: ED25519_HINT,
  [CKM.CKM_AES_KEY_WRAP]:
    'Allow it with: configure-pkcs11 --aes-key-wrap-mapping. Then restart the program. Or use CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD.',
  [CKM.CKM_AES_KEY_WRAP_PAD]:
    'Use CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD (RFC 5649) or CKM_CLOUDHSM_AES_KEY_WRAP_PKCS5_PAD.',
}

/** Alternatives to mechanisms that FIPS mode refuses, by key type. */
const IN_FIPS_MODE: Readonly<Partial<Record<KeyTypeName, string>>> = {
  CKK_RSA: 'Use CKM_RSA_PKCS_OAEP. ',
  CKK_DES3: 'Use AES. ',
}

const VERBS: Readonly<Partial<Record<MechanismFunction, string>>> = {
  generate: 'generate a secret key',
  'generate-pair': 'generate a key pair',
}
const verbOf = (mechanismFunction: MechanismFunction): string => VERBS[mechanismFunction] ?? mechanismFunction

export const unknownMechanism = (type: number): Rejection =>
  rejection(
    'CKR_MECHANISM_INVALID',
    `CloudHSM does not have the mechanism ${nameOf(CKM, type)}.`,
    INSTEAD[type] ?? 'docs/appendix/mechanisms.md lists those that it has.',
  )

export const lackingFunction = (
  { name, type, functions }: MechanismFacts,
  mechanismFunction: MechanismFunction,
): Rejection =>
  rejection(
    'CKR_MECHANISM_INVALID',
    functions.length === 0
      ? `CloudHSM lists ${name}, but refuses to ${verbOf(mechanismFunction)} with it.`
      : `${name} cannot ${verbOf(mechanismFunction)}. It can ${functions.map(verbOf).join(', ')}.`,
    mechanismFunction === 'wrap' || mechanismFunction === 'unwrap' ? INSTEAD[type] : undefined,
  )

const wrongKeyType = ({ name, keyTypes }: MechanismFacts, keyType: KeyTypeName | undefined): Rejection =>
  rejection(
    'CKR_KEY_TYPE_INCONSISTENT',
    `${name} takes ${keyTypes.length === 0 ? 'no key' : `a key of type ${keyTypes.join(' or ')}`}, and got ${keyType ?? 'none'}.`,
  )

const notInFipsMode = (
  { name, fipsRefusal }: MechanismFacts,
  keyType: KeyTypeName,
  mechanismFunction: MechanismFunction,
): Rejection =>
  rejection(
    fipsRefusal,
    `The cluster is in FIPS mode, and does not ${verbOf(mechanismFunction)} with ${name}.`,
    `${IN_FIPS_MODE[keyType] ?? ''}${NON_FIPS_HINT}`,
  )

/**
 * Returns the reason why a mechanism cannot be used with this function, key type and mode, or `undefined` if it can. `keyType` is undefined
 * for digests.
 * - CKR_MECHANISM_INVALID: the mechanism is unknown or lacks this function
 * - CKR_KEY_TYPE_INCONSISTENT: wrong key type
 * - the code from the table: refused in FIPS mode
 */
export const checkMechanism = (
  type: number,
  mode: ClusterMode,
  keyType: KeyTypeName | undefined,
  mechanismFunction: MechanismFunction,
): Rejection | undefined => {
  const facts = mechanismFacts(type)
  if (facts === undefined) return unknownMechanism(type)
  if (!facts.functions.includes(mechanismFunction)) return lackingFunction(facts, mechanismFunction)
  const fits = keyType === undefined ? facts.keyTypes.length === 0 : facts.keyTypes.includes(keyType)
  if (!fits) return wrongKeyType(facts, keyType)
  return mode === 'FIPS' && keyType !== undefined && facts.refusedInFips.includes(mechanismFunction)
    ? notInFipsMode(facts, keyType, mechanismFunction)
    : undefined
}

/** Whether the mechanism generates keys of `size`, in the table's unit: bits for key pairs, bytes for secret keys. */
export const allowsKeySize = (type: number, size: number): boolean => {
  const sizes = mechanismFacts(type)?.sizes
  return sizes !== undefined && size >= sizes.min && size <= sizes.max && (size - sizes.min) % sizes.step === 0
}

/** The security strengths in bits, for the client's error message. */
export type WeakHash = Readonly<{ digestBits: number; keyBits: number }>

const weakHashOf = (hash: HashName | undefined, curve: CurveName): WeakHash | undefined => {
  if (hash === undefined) return undefined
  const [digestBits, keyBits] = [HASHES[hash].strengthBits, CURVES[curve].strengthBits]
  return digestBits < keyBits ? { digestBits, keyBits } : undefined
}

/**
 * On a FIPS cluster, Client SDK 5.16 and newer refuses ECDSA with a hash weaker than the curve (*Client SDK 5 release notes*). Returns the
 * strengths in bits for its error message, or `undefined` if the combination is allowed.
 */
export const weakHashUnderCurve = (type: number, curve: CurveName): WeakHash | undefined => {
  const facts = mechanismFacts(type)
  return facts?.algorithm === 'ecdsa' ? weakHashOf(facts.hash, curve) : undefined
}

/** The same rule for a digest that the client has computed. Its length identifies the hash function. */
export const weakDigestUnderCurve = (digestBytes: number, curve: CurveName): WeakHash | undefined =>
  weakHashOf(
    HASH_NAMES.find((name) => HASHES[name].bytes === digestBytes),
    curve,
  )

/**
 * Splits a hash-and-sign mechanism into the hash and the mechanism that signs the digest (for CKM_RSA_PKCS, the output of `digestInfo`). A
 * client that hashes long messages itself, as CloudHSM's does, sends the second mechanism with the same parameter. Returns `undefined` for
 * mechanisms that do not hash, and for HMAC.
 */
export const prehashed = (type: number): Readonly<{ hash: HashName; type: number }> | undefined => {
  const facts = mechanismFacts(type)
  if (facts?.hash === undefined) return undefined
  switch (facts.algorithm) {
    case 'ecdsa':
      return { hash: facts.hash, type: CKM.CKM_ECDSA }
    case 'rsa-pkcs1':
      return { hash: facts.hash, type: CKM.CKM_RSA_PKCS }
    case 'rsa-pss':
      return { hash: facts.hash, type: CKM.CKM_RSA_PKCS_PSS }
    default:
      return undefined
  }
}
