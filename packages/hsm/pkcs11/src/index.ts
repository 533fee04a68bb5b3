export { CKA, type CkaName } from './cka.ts'
export { CKC } from './ckc.ts'
export { CKD } from './ckd.ts'
export { CKF } from './ckf.ts'
export { CKG } from './ckg.ts'
export { CKK, type CkkName } from './ckk.ts'
export { CKM, type CkmName } from './ckm.ts'
export { CKO, type CkoName } from './cko.ts'
export { CKR, type CkrName } from './ckr.ts'
export { CKS } from './cks.ts'
export {
  CKA_HSMLAB_AVAILABLE,
  CKA_HSMLAB_KEY_REFERENCE,
  CKA_HSMLAB_PUBLIC_KEY_INFO,
  CKP,
  type CkpName,
} from './cloudhsm.ts'
export { CKU } from './cku.ts'
export { CKZ } from './ckz.ts'
export { nameOf } from './name-of.ts'
export { type CounterKdfField, type Mechanism, type MechanismParameter, NO_PARAMETER } from './mechanism.ts'
export { isReasonCode, type ReasonCode } from './reason-codes.ts'
export { outcomeOf, reasonOf, refuse, type Rejection, rejection, rejectionFor } from './rejection.ts'
export { CK_SP800_108_DKM_LENGTH_METHOD } from './sp800-108.ts'
