/**
 * AWS CloudHSM's vendor constants. Mechanism numbers are those that AWS's PKCS#11 samples print, or that C_GetMechanismList of client SDK
 * 5.18 returns: the standard number (from PKCS#11 v3.2 for ML-DSA and CKM_EDDSA) with the vendor bit set. For the other constants AWS
 * publishes only names. hsmlab numbers them in one range (0x8048…), so that they cannot be mistaken for AWS's numbers.
 */
export const CLOUDHSM_CKM = {
  CKM_CLOUDHSM_SP800_108_COUNTER_KDF: 0x8000_0001,
  CKM_CLOUDHSM_AES_GCM: 0x8000_1087,
  CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD: 0x8000_2109,
  CKM_CLOUDHSM_AES_KEY_WRAP_PKCS5_PAD: 0x8000_210a,
  CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD: 0x8000_216f,
  CKM_CLOUDHSM_ML_DSA_KEY_PAIR_GEN: 0x8000_001c,
  CKM_CLOUDHSM_ML_DSA: 0x8000_001d,
  CKM_CLOUDHSM_EXT_MU_ML_DSA: 0x8000_001e,
  CKM_CLOUDHSM_EDDSA: 0x8000_1057,
} as const

export const CLOUDHSM_CKK = { CKK_CLOUDHSM_ML_DSA: 0x8048_5301 } as const

export const CLOUDHSM_CKA = { CKA_CLOUDHSM_PARAMETER_SET: 0x8048_5301 } as const

/** An hsmlab extension for searching and reading: the key's handle in the HSMs, which CloudHSM CLI calls the key reference. */
export const CKA_HSMLAB_KEY_REFERENCE = 0x8048_5302

/** A read-only hsmlab extension: the SubjectPublicKeyInfo of a public key. No other attribute exposes an ML-DSA key. */
export const CKA_HSMLAB_PUBLIC_KEY_INFO = 0x8048_5303

/** An hsmlab extension for the searches of the JCE provider: the search itself runs the key availability check. */
export const CKA_HSMLAB_AVAILABLE = 0x8048_5304

/** ANSI X9.63 KDFs; `CKD_SHA…_KDF` of the standard mean the same. */
export const CLOUDHSM_CKD = {
  CKD_CLOUDHSM_X963_SHA1_KDF: 0x8048_5301,
  CKD_CLOUDHSM_X963_SHA224_KDF: 0x8048_5302,
  CKD_CLOUDHSM_X963_SHA256_KDF: 0x8048_5303,
  CKD_CLOUDHSM_X963_SHA384_KDF: 0x8048_5304,
  CKD_CLOUDHSM_X963_SHA512_KDF: 0x8048_5305,
} as const

/** Values of CKA_CLOUDHSM_PARAMETER_SET: the parameter sets of FIPS 204. */
export const CKP = {
  CKP_CLOUDHSM_ML_DSA_44: 0x1,
  CKP_CLOUDHSM_ML_DSA_65: 0x2,
  CKP_CLOUDHSM_ML_DSA_87: 0x3,
} as const

export type CkpName = keyof typeof CKP
