const CRYPTOGRAPHIC =
  /^(?:(?:En|De|ReEn)crypt|GenerateDataKey\w*|GenerateMac|VerifyMac|Sign|Verify|DeriveSharedSecret|(?:En|De)capsulate)$/

/** Whether this operation of KMS uses the material of a key. */
export const isCryptographic = (operation: string): boolean => CRYPTOGRAPHIC.test(operation)
