import { attributeTable } from './attribute-table.ts'
import type { ObjectKind } from './object-kind.ts'

/** `revealed` marks the plaintext value of a secret key. The HSM returns it only if the key is extractable and not sensitive. */
export type Readability = 'readable' | 'sensitive' | 'revealed'

const LETTERS: Readonly<Record<string, Readability>> = { Y: 'readable', S: 'sensitive', V: 'revealed' }

/**
 * The attributes that C_GetAttributeValue returns for each kind of key (AWS CloudHSM User Guide, "PKCS #11 library
 * attributes tables", GetAttributeValue; "Certificate storage attributes"). Attributes without a letter are not
 * supported.
 */
const TABLE = attributeTable<ObjectKind, Readability>(
  [
    'rsa-public',
    'rsa-private',
    'ec-public',
    'ec-private',
    'ed25519-public',
    'ed25519-private',
    'ml-dsa-public',
    'ml-dsa-private',
    'aes',
    'des3',
    'generic',
    'certificate',
  ],
  LETTERS,
  {
    CKA_CLASS: 'Y Y Y Y Y Y Y Y Y Y Y Y',
    CKA_KEY_TYPE: 'Y Y Y Y Y Y Y Y Y Y Y -',
    CKA_LABEL: 'Y Y Y Y Y Y Y Y Y Y Y Y',
    CKA_ID: 'Y Y Y Y Y Y Y Y Y Y Y Y',
    CKA_LOCAL: 'Y Y Y Y Y Y Y Y Y Y Y -',
    CKA_TOKEN: 'Y Y Y Y Y Y Y Y Y Y Y Y',
    CKA_PRIVATE: 'Y Y Y Y Y Y Y Y Y Y Y Y',
    CKA_MODIFIABLE: 'Y Y Y Y Y Y Y Y Y Y Y Y',
    CKA_DESTROYABLE: 'Y Y Y Y Y Y Y Y Y Y Y Y',
    CKA_COPYABLE: '- - - - - - - - - - - Y',
    CKA_DERIVE: 'Y Y Y Y Y Y - - Y Y Y -',
    CKA_ENCRYPT: 'Y - - - - - - - Y Y - -',
    CKA_DECRYPT: '- Y - - - - - - Y Y - -',
    CKA_WRAP: 'Y - - - - - - - Y Y - -',
    CKA_UNWRAP: '- Y - - - - - - Y Y - -',
    CKA_SIGN: '- Y - Y - Y - Y Y Y Y -',
    CKA_VERIFY: 'Y - Y - Y - Y - Y Y Y -',
    CKA_SIGN_RECOVER: '- Y - - - - - - - - - -',
    CKA_VERIFY_RECOVER: 'Y - - - - - - - - - - -',
    CKA_TRUSTED: 'Y - Y - Y - Y - Y Y Y Y',
    CKA_WRAP_WITH_TRUSTED: '- Y - Y - Y - Y Y Y Y -',
    CKA_SENSITIVE: '- Y - Y - Y - Y Y Y Y -',
    CKA_EXTRACTABLE: '- Y - Y - Y - Y Y Y Y -',
    CKA_ALWAYS_SENSITIVE: 'Y Y Y Y Y Y Y Y Y Y Y -',
    CKA_NEVER_EXTRACTABLE: '- Y - Y - Y - Y Y Y Y -',
    CKA_MODULUS: 'Y Y - - - - - - - - - -',
    CKA_PUBLIC_EXPONENT: 'Y Y - - - - - - - - - -',
    CKA_MODULUS_BITS: 'Y - - - - - - - - - - -',
    CKA_PRIVATE_EXPONENT: '- S - - - - - - - - - -',
    CKA_PRIME_1: '- S - - - - - - - - - -',
    CKA_PRIME_2: '- S - - - - - - - - - -',
    CKA_EXPONENT_1: '- S - - - - - - - - - -',
    CKA_EXPONENT_2: '- S - - - - - - - - - -',
    CKA_COEFFICIENT: '- S - - - - - - - - - -',
    CKA_EC_PARAMS: '- - Y Y Y Y - - - - - -',
    CKA_EC_POINT: '- - Y - Y - - - - - - -',
    CKA_CLOUDHSM_PARAMETER_SET: '- - - - - - Y Y - - - -',
    CKA_VALUE: '- - - S - S - S V V V Y',
    CKA_VALUE_LEN: '- - - - - - - - Y - Y -',
    CKA_CHECK_VALUE: 'Y Y Y Y Y Y - - Y Y - Y',
    CKA_CERTIFICATE_TYPE: '- - - - - - - - - - - Y',
    CKA_CERTIFICATE_CATEGORY: '- - - - - - - - - - - Y',
    CKA_SUBJECT: '- - - - - - - - - - - Y',
    CKA_ISSUER: '- - - - - - - - - - - Y',
    CKA_SERIAL_NUMBER: '- - - - - - - - - - - Y',
    CKA_START_DATE: '- - - - - - - - - - - Y',
    CKA_END_DATE: '- - - - - - - - - - - Y',
    CKA_PUBLIC_KEY_INFO: '- - - - - - - - - - - Y',
  },
)

/** Returns `undefined` for an unsupported attribute, which gives CKR_ATTRIBUTE_TYPE_INVALID. */
export const readability = (type: number, kind: ObjectKind | undefined): Readability | undefined =>
  kind === undefined ? undefined : TABLE.get(kind)?.get(type)
