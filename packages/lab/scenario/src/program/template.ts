import { CKA, type CkaName, CKF, CKM, type CkmName, type MechanismParameter, NO_PARAMETER } from '@hsmlab/pkcs11'

export type Template = Readonly<Partial<Record<CkaName, boolean | number | Uint8Array>>>

export const READ_WRITE = CKF.CKF_SERIAL_SESSION | CKF.CKF_RW_SESSION

/** DER of the object identifier of P-256 (RFC 5480 §2.1.1.1), as CKA_EC_PARAMS takes it. */
export const P256 = Uint8Array.of(0x06, 0x08, 0x2a, 0x86, 0x48, 0xce, 0x3d, 0x03, 0x01, 0x07)

export const mechanism = (name: CkmName, parameter: MechanismParameter = NO_PARAMETER) => ({
  type: CKM[name],
  parameter,
})

export const attributes = (template: Template) =>
  Object.entries(template).map(([name, value]) => ({ type: CKA[name as CkaName], value }))
