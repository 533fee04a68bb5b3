import { fromBase64 } from '@hsmlab/base'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import { ID_BYTES_MAX, LABEL_BYTES_MAX } from '../key/template-rules.ts'
import type { CertificateTemplate } from './certificate-attributes.ts'

/** The limit for each cluster ("Certificate storage limits"). All HSMs of a cluster store the same certificates. */
export const CERTIFICATES_MAX = 60

/**
 * Size limits in bytes ("Certificate storage attributes"). Attributes for which AWS gives no limit use the limit of the certificate itself.
 */
const VALUE_BYTES_MAX = 32 * 1024
const BYTES_MAX: Readonly<Record<keyof CertificateTemplate, number>> = {
  CKA_VALUE: VALUE_BYTES_MAX,
  CKA_SUBJECT: VALUE_BYTES_MAX,
  CKA_ISSUER: VALUE_BYTES_MAX,
  CKA_SERIAL_NUMBER: VALUE_BYTES_MAX,
  CKA_PUBLIC_KEY_INFO: 16 * 1024,
  CKA_ID: ID_BYTES_MAX,
  CKA_LABEL: LABEL_BYTES_MAX,
  CKA_START_DATE: 8,
  CKA_END_DATE: 8,
}

/** Why an HSM refuses to store this certificate, or `undefined` if it is accepted. The DER content is not parsed. */
export const certificateRefusal = (certificate: CertificateTemplate): Rejection | undefined => {
  const names = Object.keys(BYTES_MAX) as ReadonlyArray<keyof CertificateTemplate>
  const tooLong = names.find((name) => {
    const value = certificate[name]
    return value !== undefined && fromBase64(value).length > BYTES_MAX[name]
  })
  if (tooLong !== undefined) {
    return rejection('CKR_ATTRIBUTE_VALUE_INVALID', `${tooLong} holds at most ${BYTES_MAX[tooLong]} bytes`)
  }
  const isEmpty = certificate.CKA_VALUE === '' || certificate.CKA_SUBJECT === ''
  return isEmpty ? rejection('CKR_ATTRIBUTE_VALUE_INVALID', 'a certificate has a value and a subject') : undefined
}
