import * as t from 'io-ts'
import { Base64Codec, struct } from '@hsmlab/base'
import { KEY_ATTRIBUTES, type KeyAttributes, KeyClass } from '../key/attributes.ts'

const MANDATORY = { CKA_SUBJECT: Base64Codec, CKA_VALUE: Base64Codec }
const OPTIONAL = {
  CKA_ISSUER: Base64Codec,
  CKA_SERIAL_NUMBER: Base64Codec,
  CKA_ID: Base64Codec,
  CKA_LABEL: Base64Codec,
  CKA_START_DATE: Base64Codec,
  CKA_END_DATE: Base64Codec,
  CKA_PUBLIC_KEY_INFO: Base64Codec,
}

/** An X.509 certificate in DER, and its search attributes ("Certificate storage attributes", PKCS #11 library). */
export const CertificateTemplate = struct(MANDATORY, OPTIONAL)
export type CertificateTemplate = t.TypeOf<typeof CertificateTemplate>

/** New attribute values for an existing certificate. Every attribute except the certificate itself may change. */
export const CertificateChanges = t.exact(t.partial({ CKA_SUBJECT: Base64Codec, ...OPTIONAL }))
export type CertificateChanges = t.TypeOf<typeof CertificateChanges>

/** Attributes that every certificate has. Templates cannot change them. */
export const CERTIFICATE_CONSTANTS = {
  CKA_CLASS: 'CKO_CERTIFICATE',
  /** CKC_X_509. */
  CKA_CERTIFICATE_TYPE: 0,
  CKA_TOKEN: true,
  CKA_PRIVATE: false,
  CKA_MODIFIABLE: true,
  CKA_DESTROYABLE: true,
  CKA_TRUSTED: false,
} as const

const ObjectClass = t.keyof({ ...KeyClass.keys, CKO_CERTIFICATE: null })
export type ObjectClass = t.TypeOf<typeof ObjectClass>

/** The attributes of a key or certificate that users can read and search by. */
export type ObjectAttributes = Partial<
  Omit<KeyAttributes, 'CKA_CLASS'> &
    CertificateTemplate &
    Readonly<{ CKA_CLASS: ObjectClass; CKA_CERTIFICATE_TYPE: number }>
>
export const ObjectAttributes: t.Type<ObjectAttributes, unknown> = t.exact(
  t.partial({ ...KEY_ATTRIBUTES, ...MANDATORY, ...OPTIONAL, CKA_CLASS: ObjectClass, CKA_CERTIFICATE_TYPE: t.number }),
)
