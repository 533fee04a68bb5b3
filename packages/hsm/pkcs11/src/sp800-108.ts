/** Methods to compute the length of derived key material (PKCS#11 v3.0 §2.42), by name. */
export const CK_SP800_108_DKM_LENGTH_METHOD = {
  CK_SP800_108_DKM_LENGTH_SUM_OF_KEYS: 0x1,
  CK_SP800_108_DKM_LENGTH_SUM_OF_SEGMENTS: 0x2,
} as const
