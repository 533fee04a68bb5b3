import { CKM, type CkmName, type CkrName, type MechanismParameter } from '@hsmlab/pkcs11'
import type { OpenKey } from './engine.ts'
import { HASH_NAMES, type HashName } from './hashes.ts'

export type KeyTypeName = OpenKey['keyType']
export type MechanismFunction =
  'sign' | 'verify' | 'encrypt' | 'decrypt' | 'digest' | 'generate' | 'generate-pair' | 'wrap' | 'unwrap' | 'derive'

/** The algorithm that implements a mechanism. Several mechanisms can share an algorithm. */
export type Algorithm =
  | 'ecdsa'
  | 'eddsa'
  | 'ml-dsa'
  | 'ml-dsa-mu'
  | 'rsa-raw'
  | 'rsa-pkcs1'
  | 'rsa-pss'
  | 'rsa-oaep'
  | 'rsa-aes-wrap'
  | 'aes-cmac'
  | 'aes-ecb'
  | 'aes-cbc'
  | 'aes-cbc-pad'
  | 'aes-ctr'
  | 'aes-gcm'
  | 'aes-gcm-with-iv'
  | 'aes-wrap-no-pad'
  | 'aes-wrap-pkcs5-pad'
  | 'aes-wrap-zero-pad'
  | 'des3-ecb'
  | 'des3-cbc'
  | 'des3-cbc-pad'
  | 'hmac'
  | 'ecdh'
  | 'counter-kdf'
  | 'digest'
  | 'key-generation'

/** Key sizes as C_GetMechanismInfo reports them: bits for RSA and EC keys, bytes for secret keys and ML-DSA keys. */
export type KeySizes = Readonly<{ min: number; max: number; step: number; unit: 'bits' | 'bytes' }>

export type MechanismFacts = Readonly<{
  name: CkmName
  type: number
  algorithm: Algorithm
  /** The key types that the mechanism uses or generates. Empty if it needs no key. */
  keyTypes: ReadonlyArray<KeyTypeName>
  sizes: KeySizes
  functions: ReadonlyArray<MechanismFunction>
  /** Functions that a cluster in FIPS mode refuses. */
  refusedInFips: ReadonlyArray<MechanismFunction>
  /** The error code when FIPS mode refuses a function. */
  fipsRefusal: CkrName
  /** The hash that the mechanism applies to its message; undefined: the message is taken as it is. */
  hash: HashName | undefined
  parameter: MechanismParameter['_tag']
  /** Whether the parameter may also be left out. */
  parameterOptional: boolean
  parts: 'single' | 'multi'
  /** Bytes of data that one call may carry; undefined: CloudHSM documents no limit. */
  limitBytes: number | undefined
  /** `client`: CloudHSM's library computes it in software. */
  place: 'hsm' | 'client'
  /** Values that C_GetMechanismInfo of client SDK 5.18 reports where they differ from the actual behaviour. */
  advertised: Partial<Readonly<{ sizes: KeySizes; functions: ReadonlyArray<MechanismFunction> }>>
}>

const NO_KEY: KeySizes = { min: 0, max: 0, step: 1, unit: 'bits' }
const RSA: KeySizes = { min: 2048, max: 4096, step: 256, unit: 'bits' }
const EC: KeySizes = { min: 224, max: 521, step: 1, unit: 'bits' }
const ED25519: KeySizes = { min: 255, max: 255, step: 1, unit: 'bits' }
/** The size of the public key, as for CKM_ML_DSA of PKCS#11 v3.2. */
const ML_DSA: KeySizes = { min: 1312, max: 2592, step: 640, unit: 'bytes' }
const AES: KeySizes = { min: 16, max: 32, step: 8, unit: 'bytes' }
const DES3: KeySizes = { min: 24, max: 24, step: 1, unit: 'bytes' }
const GENERIC: KeySizes = { min: 1, max: 800, step: 1, unit: 'bytes' }

const SIGNING: ReadonlyArray<MechanismFunction> = ['sign', 'verify']
const ENCRYPTING: ReadonlyArray<MechanismFunction> = ['encrypt', 'decrypt']
const WRAPPING: ReadonlyArray<MechanismFunction> = ['wrap', 'unwrap']

type Row = Pick<MechanismFacts, 'algorithm' | 'keyTypes' | 'sizes' | 'functions'> & Partial<MechanismFacts>

const row = (name: CkmName, facts: Row): MechanismFacts => ({
  name,
  type: CKM[name],
  refusedInFips: [],
  fipsRefusal: 'CKR_MECHANISM_INVALID',
  hash: undefined,
  parameter: 'none',
  parameterOptional: false,
  parts: 'multi',
  limitBytes: undefined,
  place: 'hsm',
  advertised: {},
  ...facts,
})

const rsa = { keyTypes: ['CKK_RSA'], sizes: RSA, functions: SIGNING } as const
const pkcs1 = { ...rsa, algorithm: 'rsa-pkcs1' } as const
const pss = { ...rsa, algorithm: 'rsa-pss', parameter: 'pss' } as const
const ecdsa = { algorithm: 'ecdsa', keyTypes: ['CKK_EC'], sizes: EC, functions: SIGNING } as const
const aes = { keyTypes: ['CKK_AES'], sizes: AES, functions: ENCRYPTING } as const
const gcm = {
  ...aes,
  functions: [...ENCRYPTING, ...WRAPPING],
  parameter: 'gcm',
  parts: 'single',
  limitBytes: 16_224,
} as const
const aesWrap = { ...aes, functions: WRAPPING, parameter: 'iv', parameterOptional: true, parts: 'single' } as const
/** The standard PKCS#11 key wraps are listed but refused, because their meaning depends on a setting of AWS's client. */
const REFUSED_WRAP = {
  ...aesWrap,
  algorithm: 'aes-wrap-no-pad',
  functions: [],
  advertised: { functions: WRAPPING },
} as const
/** *Deprecation notifications*: since 2024, clusters in FIPS mode decrypt with 3DES and do nothing else. */
const des3 = { keyTypes: ['CKK_DES3'], sizes: DES3, functions: ENCRYPTING, refusedInFips: ['encrypt'] } as const
/** In FIPS mode CloudHSM's pages contradict each other (known issues: no; release notes: from September 2026). */
const mlDsa = { keyTypes: ['CKK_CLOUDHSM_ML_DSA'], sizes: ML_DSA, functions: SIGNING } as const
const counterKdf = {
  algorithm: 'counter-kdf',
  keyTypes: ['CKK_GENERIC_SECRET', 'CKK_AES'],
  sizes: GENERIC,
  functions: ['derive'],
  parameter: 'counter-kdf',
} as const
const generation = { algorithm: 'key-generation', functions: ['generate'] } as const
const pairGeneration = { algorithm: 'key-generation', functions: ['generate-pair'] } as const

/** How each hash is spelled in mechanism names. */
const SPELLING: Readonly<
  Record<
    HashName,
    Readonly<{ digest: CkmName; hmac: CkmName; ecdsa: CkmName; pkcs1: CkmName; pss: CkmName; hmacLimitBytes: number }>
  >
> = {
  'SHA-1': {
    digest: 'CKM_SHA_1',
    hmac: 'CKM_SHA_1_HMAC',
    ecdsa: 'CKM_ECDSA_SHA1',
    pkcs1: 'CKM_SHA1_RSA_PKCS',
    pss: 'CKM_SHA1_RSA_PKCS_PSS',
    hmacLimitBytes: 16_288,
  },
  'SHA-224': {
    digest: 'CKM_SHA224',
    hmac: 'CKM_SHA224_HMAC',
    ecdsa: 'CKM_ECDSA_SHA224',
    pkcs1: 'CKM_SHA224_RSA_PKCS',
    pss: 'CKM_SHA224_RSA_PKCS_PSS',
    hmacLimitBytes: 16_256,
  },
  'SHA-256': {
    digest: 'CKM_SHA256',
    hmac: 'CKM_SHA256_HMAC',
    ecdsa: 'CKM_ECDSA_SHA256',
    pkcs1: 'CKM_SHA256_RSA_PKCS',
    pss: 'CKM_SHA256_RSA_PKCS_PSS',
    hmacLimitBytes: 16_288,
  },
  'SHA-384': {
    digest: 'CKM_SHA384',
    hmac: 'CKM_SHA384_HMAC',
    ecdsa: 'CKM_ECDSA_SHA384',
    pkcs1: 'CKM_SHA384_RSA_PKCS',
    pss: 'CKM_SHA384_RSA_PKCS_PSS',
    hmacLimitBytes: 16_224,
  },
  'SHA-512': {
    digest: 'CKM_SHA512',
    hmac: 'CKM_SHA512_HMAC',
    ecdsa: 'CKM_ECDSA_SHA512',
    pkcs1: 'CKM_SHA512_RSA_PKCS',
    pss: 'CKM_SHA512_RSA_PKCS_PSS',
    hmacLimitBytes: 16_224,
  },
}

const hashed = (hash: HashName): ReadonlyArray<MechanismFacts> => {
  const { digest, hmac, hmacLimitBytes, ...spelling } = SPELLING[hash]
  return [
    row(spelling.ecdsa, { ...ecdsa, hash }),
    row(spelling.pkcs1, { ...pkcs1, hash }),
    row(spelling.pss, { ...pss, hash }),
    row(hmac, {
      algorithm: 'hmac',
      keyTypes: ['CKK_GENERIC_SECRET', 'CKK_AES'],
      sizes: GENERIC,
      functions: SIGNING,
      hash,
      limitBytes: hmacLimitBytes,
      advertised: { functions: ['sign'], sizes: { ...GENERIC, max: hash === 'SHA-1' ? 64 : GENERIC.max } },
    }),
    row(digest, { algorithm: 'digest', keyTypes: [], sizes: NO_KEY, functions: ['digest'], hash, place: 'client' }),
  ]
}

/**
 * Every mechanism that the HSM knows, as data (*Supported mechanisms for the PKCS #11 library*, its footnotes for
 * sizes, limits and the FIPS deprecations of 2024).
 */
export const MECHANISMS: ReadonlyArray<MechanismFacts> = [
  row('CKM_RSA_PKCS_KEY_PAIR_GEN', { ...rsa, ...pairGeneration }),
  row('CKM_RSA_X9_31_KEY_PAIR_GEN', { ...rsa, ...pairGeneration }),
  row('CKM_EC_KEY_PAIR_GEN', { ...ecdsa, ...pairGeneration, advertised: { sizes: { ...EC, min: 256 } } }),
  row('CKM_CLOUDHSM_ML_DSA_KEY_PAIR_GEN', { ...mlDsa, ...pairGeneration }),
  row('CKM_AES_KEY_GEN', { ...aes, ...generation }),
  row('CKM_DES3_KEY_GEN', {
    ...des3,
    ...generation,
    refusedInFips: ['generate'],
    fipsRefusal: 'CKR_FUNCTION_FAILED',
  }),
  row('CKM_GENERIC_SECRET_KEY_GEN', { ...generation, keyTypes: ['CKK_GENERIC_SECRET'], sizes: GENERIC }),
  row('CKM_RSA_X_509', { ...rsa, algorithm: 'rsa-raw', functions: [...SIGNING, ...ENCRYPTING], limitBytes: 512 }),
  row('CKM_RSA_PKCS', {
    ...pkcs1,
    functions: [...SIGNING, ...ENCRYPTING, ...WRAPPING],
    refusedInFips: [...ENCRYPTING, ...WRAPPING],
    parts: 'single',
  }),
  row('CKM_RSA_PKCS_PSS', { ...pss, parts: 'single' }),
  row('CKM_RSA_PKCS_OAEP', {
    ...rsa,
    algorithm: 'rsa-oaep',
    functions: [...ENCRYPTING, ...WRAPPING],
    parameter: 'oaep',
    parts: 'single',
  }),
  row('CKM_RSA_AES_KEY_WRAP', {
    ...rsa,
    algorithm: 'rsa-aes-wrap',
    functions: WRAPPING,
    parameter: 'rsa-aes-wrap',
    parts: 'single',
  }),
  row('CKM_ECDSA', { ...ecdsa, parts: 'single' }),
  row('CKM_CLOUDHSM_EDDSA', {
    algorithm: 'eddsa',
    keyTypes: ['CKK_EC'],
    sizes: ED25519,
    functions: SIGNING,
    refusedInFips: SIGNING,
    parameter: 'eddsa',
    parameterOptional: true,
    limitBytes: 16_000,
  }),
  row('CKM_CLOUDHSM_ML_DSA', { ...mlDsa, algorithm: 'ml-dsa', parts: 'single' }),
  row('CKM_CLOUDHSM_EXT_MU_ML_DSA', { ...mlDsa, algorithm: 'ml-dsa-mu', parts: 'single' }),
  row('CKM_ECDH1_DERIVE', { ...ecdsa, algorithm: 'ecdh', functions: ['derive'], parameter: 'ecdh' }),
  row('CKM_SP800_108_COUNTER_KDF', counterKdf),
  row('CKM_CLOUDHSM_SP800_108_COUNTER_KDF', counterKdf),
  row('CKM_AES_ECB', { ...aes, algorithm: 'aes-ecb' }),
  row('CKM_AES_CBC', { ...aes, algorithm: 'aes-cbc', parameter: 'iv', limitBytes: 16_272 }),
  row('CKM_AES_CBC_PAD', { ...aes, algorithm: 'aes-cbc-pad', parameter: 'iv' }),
  row('CKM_AES_CTR', { ...aes, algorithm: 'aes-ctr', parameter: 'ctr' }),
  row('CKM_AES_GCM', { ...gcm, algorithm: 'aes-gcm' }),
  row('CKM_CLOUDHSM_AES_GCM', { ...gcm, algorithm: 'aes-gcm-with-iv' }),
  row('CKM_AES_CMAC', {
    ...aes,
    algorithm: 'aes-cmac',
    // AWS documents no limit. This is its highest limit for any MAC.
    limitBytes: 16_288,
    functions: SIGNING,
    advertised: { functions: [...SIGNING, 'derive'] },
  }),
  row('CKM_AES_KEY_WRAP', REFUSED_WRAP),
  row('CKM_AES_KEY_WRAP_PAD', REFUSED_WRAP),
  row('CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD', { ...aesWrap, algorithm: 'aes-wrap-no-pad' }),
  row('CKM_CLOUDHSM_AES_KEY_WRAP_PKCS5_PAD', { ...aesWrap, algorithm: 'aes-wrap-pkcs5-pad' }),
  row('CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD', { ...aesWrap, algorithm: 'aes-wrap-zero-pad', parameter: 'none' }),
  row('CKM_DES3_ECB', { ...des3, algorithm: 'des3-ecb' }),
  row('CKM_DES3_CBC', { ...des3, algorithm: 'des3-cbc', parameter: 'iv', limitBytes: 16_280 }),
  row('CKM_DES3_CBC_PAD', { ...des3, algorithm: 'des3-cbc-pad', parameter: 'iv' }),
  ...HASH_NAMES.flatMap(hashed),
]

const BY_TYPE: ReadonlyMap<number, MechanismFacts> = new Map(MECHANISMS.map((facts) => [facts.type, facts]))

/** The row of a `CKM_` value; `undefined` for a mechanism that the HSM does not know. */
export const mechanismFacts = (type: number): MechanismFacts | undefined => BY_TYPE.get(type)

/** Whether `parameter` is of the kind that the mechanism takes. */
export const takesParameter = (facts: MechanismFacts, { _tag }: MechanismParameter): boolean =>
  _tag === facts.parameter || (_tag === 'none' && facts.parameterOptional)
