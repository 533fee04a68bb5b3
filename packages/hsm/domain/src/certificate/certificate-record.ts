import * as t from 'io-ts'
import { Base64Codec } from '@hsmlab/base'
import { KeyHandleCodec, StampCodec } from '../identifiers.ts'
import { CertificateTemplate } from './certificate-attributes.ts'

/**
 * A certificate object, which HSMs replicate in the same way as keys. It is not secret and has no owner. In a merge, the most recently
 * changed version wins as a whole. `mac` is computed as for a `KeyRecord`.
 */
export const CertificateRecord = t.strict({
  handle: KeyHandleCodec,
  generation: t.number,
  maskingKeyId: t.string,
  certificate: CertificateTemplate,
  /** The stamp of the last change, or of the creation. */
  changed: StampCodec,
  mac: Base64Codec,
})
export type CertificateRecord = t.TypeOf<typeof CertificateRecord>
