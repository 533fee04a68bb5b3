import { createHash, X509Certificate } from 'node:crypto'

/** The SHA-256 fingerprint of a PEM certificate, in the format of `HSMLAB_CA`. */
export const pinOf = (certificate: string): string =>
  `sha256:${createHash('sha256').update(new X509Certificate(certificate).raw).digest('hex')}`
