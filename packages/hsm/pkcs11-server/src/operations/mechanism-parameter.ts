import * as E from 'fp-ts/lib/Either.js'
import type { KeyFunction } from '@hsmlab/client'
import {
  badParameter,
  HASHES,
  hashOfMechanism,
  hashOfMgf,
  type MechanismFacts,
  NON_FIPS_HINT,
  type ClusterMode,
  takesParameter,
} from '@hsmlab/crypto'
import { CKD, CKG, CKM, CKZ, type Mechanism, type MechanismParameter, nameOf, NO_PARAMETER } from '@hsmlab/pkcs11'
import { refusedBy } from '@hsmlab/ports'
import type { CallResult } from '../call-result.ts'
import type { CallMechanism } from '../call-mechanism.ts'
import { blockBytes, type KeyShape } from '../keys/key-shape.ts'
import type { CryptokiSettings } from '../settings.ts'

type ParameterOf<Tag extends MechanismParameter['_tag']> = Extract<MechanismParameter, { _tag: Tag }>

/** The only IV length for encryption on CloudHSM ("AES-GCM", "Supported mechanisms for the PKCS #11 library"). */
const GCM_IV_BYTES = 12
/** Decryption accepts every IV length of PKCS#11 (v3.1 §6.13.3). */
const GCM_IV_BYTES_MAX = 256
const GCM_TAG_BITS: ReadonlyArray<number> = [32, 64, 96, 104, 112, 120, 128]
const AAD_BYTES_MAX = 16_224

const isCount = (value: number, max: number): boolean => Number.isSafeInteger(value) && value <= max

/** The refusal of a parameter, or `undefined` if the parameter is valid. */
type Fault = CallResult<never> | undefined

const hashNames = (hash: number, mgf: number): string => `${nameOf(CKM, hash)} and ${nameOf(CKG, mgf)}`

const pssFault = ({ hash, mgf, saltLength }: ParameterOf<'pss'>, facts: MechanismFacts, { bits }: KeyShape): Fault => {
  const name = hashOfMechanism(hash)
  if (name === undefined || hashOfMgf(mgf) === undefined) {
    return badParameter(`PSS takes SHA-1 or SHA-2 hashes, and the parameter has ${hashNames(hash, mgf)}.`)
  }
  if (facts.hash !== undefined && facts.hash !== name) {
    return badParameter(`${facts.name} hashes with ${facts.hash}, and its parameter has ${name}.`)
  }
  // RFC 8017 §9.1.1: emLen is at least hLen + sLen + 2, and the encoded message has one bit less than the modulus.
  const saltMax = Math.ceil((bits - 1) / 8) - HASHES[name].bytes - 2
  return isCount(saltLength, saltMax)
    ? undefined
    : badParameter(`With this key and hash, the salt of PSS has at most ${saltMax} bytes.`)
}

/** Some programs send a source of 0 without data. */
const oaepFault = ({ hash, mgf, source, sourceData }: ParameterOf<'oaep'>): Fault => {
  const name = hashOfMechanism(hash)
  if (name === undefined || name !== hashOfMgf(mgf)) {
    return badParameter(
      `CloudHSM needs one SHA-1 or SHA-2 hash for OAEP and its MGF1, and the parameter has ${hashNames(hash, mgf)}.`,
    )
  }
  const hasSource = source === CKZ.CKZ_DATA_SPECIFIED || (source === 0 && sourceData.length === 0)
  return hasSource ? undefined : badParameter('The source of OAEP must be CKZ_DATA_SPECIFIED.')
}

const isSeal = (keyFunction: KeyFunction): boolean => keyFunction === 'encrypt' || keyFunction === 'wrap'

const OWN_IV = badParameter(
  'CloudHSM makes the IV of CKM_AES_GCM itself, and takes none from a program.',
  `Give an IV of ${GCM_IV_BYTES} zero bytes, and read the HSM's IV from the same buffer afterwards.`,
)
const LOAD_OWN_MODULE = `Load libhsmlab_pkcs11.so instead of p11-kit's library, and give an IV of ${GCM_IV_BYTES} zero bytes, as on AWS.`
const IV_WOULD_BE_LOST = badParameter(
  'CloudHSM generates the IV of CKM_AES_GCM, and through p11-kit the HSM cannot return an IV.',
  LOAD_OWN_MODULE,
)

/**
 * CloudHSM accepts no IV from a program. The IV in the parameter must be 12 zero bytes, and the HSM's IV replaces it ("Supported mechanisms
 * for the PKCS #11 library"). Some wire protocols cannot return the HSM's IV, which would make the ciphertext useless. With those protocols
 * the program's IV is used outside strict mode, and zeros are refused.
 */
const sealingIvFault = (iv: Uint8Array, returnsParameter: boolean): Fault => {
  if (iv.length === GCM_IV_BYTES && iv.every((byte) => byte === 0) === returnsParameter) return undefined
  return returnsParameter ? OWN_IV : IV_WOULD_BE_LOST
}

const gcmFault = (
  { iv, aad, tagBits }: ParameterOf<'gcm'>,
  { type, returnsParameter }: CallMechanism,
  keyFunction: KeyFunction,
): Fault => {
  if (!GCM_TAG_BITS.includes(tagBits))
    return badParameter(`A GCM tag has one of ${GCM_TAG_BITS.join(', ')} bits, not ${tagBits}.`)
  if (aad.length > AAD_BYTES_MAX) return badParameter(`GCM takes at most ${AAD_BYTES_MAX} bytes of additional data.`)
  if (type === CKM.CKM_CLOUDHSM_AES_GCM) {
    return iv.length === 0
      ? undefined
      : badParameter('With CKM_CLOUDHSM_AES_GCM the IV is a part of the ciphertext.', 'Give no IV.')
  }
  if (isSeal(keyFunction)) return sealingIvFault(iv, returnsParameter === true)
  return iv.length > 0 && iv.length <= GCM_IV_BYTES_MAX
    ? undefined
    : badParameter(`A GCM IV has 1 to ${GCM_IV_BYTES_MAX} bytes.`)
}

type ParameterContext = Readonly<{
  mechanism: CallMechanism
  facts: MechanismFacts
  shape: KeyShape
  wanted: KeyFunction
  mode: ClusterMode
  settings: Pick<CryptokiSettings, 'ecdhWithoutKdf' | 'isJce' | 'strictness'>
}>

/** CKD_NULL makes the shared secret itself the key. */
const ECDH_WITHOUT_KDF = badParameter(
  'The cluster is in FIPS mode, and does not derive by ECDH without a KDF (CKD_NULL).',
  `Use a KDF such as CKD_CLOUDHSM_X963_SHA256_KDF, or run: configure-pkcs11 --enable-ecdh-without-kdf. Then restart the program. ${NON_FIPS_HINT}`,
)

/** Only the HSM checks the parameters of derivations and key wraps, because these have no separate Init call. */
const faultOf = (
  parameter: MechanismParameter,
  { mechanism, facts, shape, wanted, mode, settings }: ParameterContext,
): Fault => {
  switch (parameter._tag) {
    case 'none':
    case 'rsa-aes-wrap':
    case 'counter-kdf':
      return undefined
    case 'ecdh':
      return mode === 'NON_FIPS' || settings.ecdhWithoutKdf || parameter.kdf !== CKD.CKD_NULL
        ? undefined
        : ECDH_WITHOUT_KDF
    case 'iv':
      return wanted === 'wrap' || wanted === 'unwrap' || parameter.iv.length === blockBytes(shape)
        ? undefined
        : badParameter(`The IV has ${parameter.iv.length} bytes, and ${facts.name} takes ${blockBytes(shape)}.`)
    case 'eddsa':
      return parameter.context.length === 0 ? undefined : badParameter('CloudHSM takes no context for Ed25519ph.')
    case 'pss':
      return pssFault(parameter, facts, shape)
    case 'oaep':
      return oaepFault(parameter)
    case 'ctr':
      return parameter.counterBlock.length === blockBytes(shape) &&
        parameter.counterBits > 0 &&
        isCount(parameter.counterBits, 128)
        ? undefined
        : badParameter(`${facts.name} takes a block of ${blockBytes(shape)} bytes, and a counter of 1 to 128 bits.`)
    case 'gcm':
      return gcmFault(parameter, mechanism, wanted)
  }
}

const STANDARD_KDFS: ReadonlySet<number> = new Set([
  CKD.CKD_SHA1_KDF,
  CKD.CKD_SHA224_KDF,
  CKD.CKD_SHA256_KDF,
  CKD.CKD_SHA384_KDF,
  CKD.CKD_SHA512_KDF,
])

/** The refusal of a parameter that hsmlab can use, but CloudHSM's library does not accept. */
const strictFault = ({ mechanism, wanted, settings: { strictness, isJce } }: ParameterContext): Fault => {
  const { type, parameter, returnsParameter } = mechanism
  if (type === CKM.CKM_AES_GCM && isSeal(wanted) && returnsParameter !== true && strictness.refuses('own-gcm-iv'))
    return refusedBy('own-gcm-iv', IV_WOULD_BE_LOST)
  if ('lacksIvBits' in parameter && strictness.refuses('short-gcm-parameter'))
    return refusedBy(
      'short-gcm-parameter',
      badParameter('CloudHSM takes no CK_GCM_PARAMS without ulIvBits.', 'Use the structure of PKCS#11 v3.0.'),
    )
  if ('pointsToEmptyLabel' in parameter && strictness.refuses('oaep-label-pointer'))
    return refusedBy(
      'oaep-label-pointer',
      badParameter('CloudHSM takes no pointer to an empty OAEP label.', 'Set pSourceData to NULL_PTR.'),
    )
  if (parameter._tag === 'oaep' && parameter.sourceData.length > 0) strictness.noteExtension('oaep-label')
  // A Java program names its KDF, and the provider chooses the number.
  if (parameter._tag !== 'ecdh' || isJce === true || !STANDARD_KDFS.has(parameter.kdf)) return undefined
  if (!strictness.refuses('standard-kdf')) return undefined
  const name = nameOf(CKD, parameter.kdf)
  return refusedBy(
    'standard-kdf',
    badParameter(
      `CloudHSM does not have the KDF ${name}.`,
      `Use ${name.replace('CKD', 'CKD_CLOUDHSM_X963')} from cloudhsm_pkcs11_vendor_defs.h.`,
    ),
  )
}

const PARAMETER_NAMES: Readonly<Record<MechanismParameter['_tag'], string>> = {
  none: 'no parameter',
  iv: 'an IV as its parameter',
  pss: 'CK_RSA_PKCS_PSS_PARAMS',
  oaep: 'CK_RSA_PKCS_OAEP_PARAMS',
  ctr: 'CK_AES_CTR_PARAMS',
  gcm: 'CK_GCM_PARAMS',
  ecdh: 'CK_ECDH1_DERIVE_PARAMS',
  eddsa: 'CK_EDDSA_PARAMS',
  'rsa-aes-wrap': 'CK_RSA_AES_KEY_WRAP_PARAMS',
  'counter-kdf': 'CK_SP800_108_KDF_PARAMS',
}

/**
 * Copies the parameter, because the operation outlives the frame. Nested fields need no copy, because their operations complete within the
 * call.
 */
const copied = (parameter: MechanismParameter): MechanismParameter => {
  if (parameter._tag === 'none') return NO_PARAMETER
  const copy: Record<string, unknown> = { ...parameter }
  for (const name of Object.keys(copy)) {
    const value = copy[name]
    if (value instanceof Uint8Array) copy[name] = value.slice()
  }
  return copy as MechanismParameter
}

/** Treats an OAEP source of 0 as CKZ_DATA_SPECIFIED, the only defined source. */
const withSource = (parameter: MechanismParameter): MechanismParameter =>
  parameter._tag === 'oaep' || parameter._tag === 'rsa-aes-wrap'
    ? { ...parameter, source: CKZ.CKZ_DATA_SPECIFIED }
    : parameter

/** The mechanism to send to the HSM. `makesIv` means that the HSM generates the IV and returns it in the program's parameter. */
export type CheckedMechanism = Readonly<{ mechanism: Mechanism; makesIv: boolean; takesDigest?: true | undefined }>

/** Returns CKR_MECHANISM_PARAM_INVALID for an invalid parameter. */
export const checkedMechanism = (given: ParameterContext): CallResult<CheckedMechanism> => {
  const { mechanism, facts, wanted } = given
  const { type, parameter } = mechanism
  if (parameter._tag === 'other' || !takesParameter(facts, parameter)) {
    return badParameter(`${facts.name} takes ${PARAMETER_NAMES[facts.parameter]}.`)
  }
  const fault = faultOf(parameter, given) ?? strictFault(given)
  if (fault !== undefined) return fault
  const makesIv = type === CKM.CKM_AES_GCM && isSeal(wanted) && mechanism.returnsParameter === true
  return E.right({
    mechanism: { type, parameter: withSource(copied(parameter)) },
    makesIv,
    takesDigest: mechanism.takesDigest,
  })
}
