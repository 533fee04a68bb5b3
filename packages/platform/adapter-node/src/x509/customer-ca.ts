import { CertificationRequest } from '@peculiar/asn1-csr'
import { AsnConvert } from '@peculiar/asn1-schema'
import type { Name } from '@peculiar/asn1-x509'
import { publicKeyOfRequest } from './certificate.ts'
import type { Root } from './hardware-issuer.ts'
import { pemBlocks } from './pem.ts'
import { createCa, issueUnder } from './server-certificate.ts'

/** Creates a self-signed CA, as a customer would. */
export const createCustomerCa = (nowMicros: number): Root =>
  createCa('customer CA of the ready-made cluster', nowMicros)

const subjectOf = (der: Uint8Array): Name =>
  AsnConvert.parse(der, CertificationRequest).certificationRequestInfo.subject

/** Certifies the key and the name of a CSR, PEM in and out; `undefined` for a text that is no CSR. */
export const signClusterCsr = (ca: Root, clusterCsr: string, nowMicros: number): string | undefined => {
  const [request] = pemBlocks(clusterCsr, 'CERTIFICATE REQUEST')
  const subjectKey = request === undefined ? undefined : publicKeyOfRequest(request)
  if (request === undefined || subjectKey === undefined) return undefined
  return issueUnder(ca, { subject: subjectOf(request), subjectKey }, nowMicros)
}
