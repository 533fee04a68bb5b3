import { CERTIFICATE_CONSTANTS as HSM_CERTIFICATE_CONSTANTS } from '@hsmlab/domain/hsm'
import type { Attributes } from './attribute-values.ts'

/** The values of the attributes that the tables mark as "default only". */
export const KEY_CONSTANTS: Attributes = {
  CKA_PRIVATE: true,
  CKA_SENSITIVE: true,
  CKA_EXTRACTABLE: true,
  CKA_TRUSTED: false,
}

/** The fixed attributes of every certificate object ("Certificate storage attributes"). */
export const CERTIFICATE_CONSTANTS: Attributes = {
  ...HSM_CERTIFICATE_CONSTANTS,
  CKA_COPYABLE: false,
  /** CK_CERTIFICATE_CATEGORY_UNSPECIFIED. */
  CKA_CERTIFICATE_CATEGORY: 0,
}
