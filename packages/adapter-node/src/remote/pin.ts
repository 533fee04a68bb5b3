import { createHash, X509Certificate } from 'node:crypto'

/** The SHA-256 fingerprint of a certificate in PEM, as `HSMLAB_CA` takes it. */
export const pinOf = (certificate: string): string =>
  `sha256:${createHash('sha256').update(new X509Certificate(certificate).raw).digest('hex')}`
