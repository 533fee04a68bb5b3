import { X509Certificate } from 'node:crypto'
import { pemBlocks } from './pem.ts'

const isIssuedBy = (certificate: X509Certificate, issuer: X509Certificate): boolean =>
  certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey)

const isValidAt = ({ validFrom, validTo }: X509Certificate, millis: number): boolean =>
  Date.parse(validFrom) <= millis && millis <= Date.parse(validTo)

/**
 * Whether a server's certificate chains to the customer's CA. `chain` is the server's certificate followed by its issuers, in DER. The
 * cluster certificate is a server certificate, but may issue the TLS listener's (RFC 3820). All other issuers must be CAs.
 */
export const isOfCustomer = (chain: ReadonlyArray<Uint8Array>, customerCa: string, nowMillis: number): boolean => {
  const anchors = pemBlocks(customerCa, 'CERTIFICATE').map((der) => new X509Certificate(der))
  const certificates = chain.map((der) => new X509Certificate(der))
  for (const [i, certificate] of certificates.entries()) {
    if (!isValidAt(certificate, nowMillis)) return false
    const isAnchored = anchors.some((anchor) => isValidAt(anchor, nowMillis) && isIssuedBy(certificate, anchor))
    if (isAnchored || anchors.some(({ fingerprint256 }) => fingerprint256 === certificate.fingerprint256)) return true
    const issuer = certificates[i + 1]
    if (issuer === undefined || !isIssuedBy(certificate, issuer) || (i > 0 && !issuer.ca)) return false
  }
  return false
}
