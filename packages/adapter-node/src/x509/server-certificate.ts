import { createPrivateKey, generateKeyPairSync, type KeyObject } from 'node:crypto'
import { isIP } from 'node:net'
import { AsnConvert } from '@peculiar/asn1-schema'
import {
  Certificate,
  ExtendedKeyUsage,
  GeneralName,
  id_ce_extKeyUsage,
  id_ce_subjectAltName,
  id_kp_clientAuth,
  id_kp_serverAuth,
  SubjectAlternativeName,
} from '@peculiar/asn1-x509'
import { DAY_MICROS } from '@hsmlab/event-sourcing'
import type { Root } from './hardware-issuer.ts'
import { type CertificateOrder, type DistinguishedName, extension, issueCertificate } from './issue.ts'
import { pemBlocks } from './pem.ts'

/** The validity in AWS's example ("Initialize the cluster in AWS CloudHSM"). */
const VALID_DAYS = 3652

const validity = (nowMicros: number, days = VALID_DAYS) => ({
  notBeforeMicros: nowMicros - DAY_MICROS,
  notAfterMicros: nowMicros + days * DAY_MICROS,
})

const newKey = (): KeyObject => generateKeyPairSync('ec', { namedCurve: 'prime256v1' }).privateKey
const pemOf = (key: KeyObject): string => key.export({ type: 'pkcs8', format: 'pem' })

const nameOf = (commonName: string): DistinguishedName => [
  ['O', 'hsmlab'],
  ['CN', commonName],
]

/** A self-signed CA with a P-256 key, valid for ten years. Both are PEM. */
export const createCa = (commonName: string, nowMicros: number): Root => {
  const key = newKey()
  const name = nameOf(commonName)
  const order = { subject: name, subjectKey: key, issuer: name, issuerKey: key, isCa: true }
  return { certificate: issueCertificate({ ...order, ...validity(nowMicros) }), privateKey: pemOf(key) }
}

/** Issues a certificate under `ca`, valid for ten years or for `days`. */
export const issueUnder = (
  ca: Root,
  order: Pick<CertificateOrder, 'subject' | 'subjectKey' | 'moreExtensions'>,
  nowMicros: number,
  days?: number,
): string => {
  const [der = Buffer.alloc(0)] = pemBlocks(ca.certificate, 'CERTIFICATE')
  const issuer = AsnConvert.parse(der, Certificate).tbsCertificate.subject
  const issuerKey = createPrivateKey(ca.privateKey)
  return issueCertificate({ ...order, issuer, issuerKey, isCa: false, ...validity(nowMicros, days) })
}

/** Generates a key and a TLS certificate for host names and IP addresses. It is also valid as a client certificate. */
export const issueServerCertificate = (
  ca: Root,
  hosts: ReadonlyArray<string>,
  nowMicros: number,
  days?: number,
): Root => {
  const key = newKey()
  const names = hosts.map((host) => new GeneralName(isIP(host) === 0 ? { dNSName: host } : { iPAddress: host }))
  const moreExtensions = [
    extension(id_ce_subjectAltName, false, new SubjectAlternativeName(names)),
    extension(id_ce_extKeyUsage, false, new ExtendedKeyUsage([id_kp_serverAuth, id_kp_clientAuth])),
  ]
  const order = { subject: nameOf('hsmlab server'), subjectKey: key, moreExtensions }
  return { certificate: issueUnder(ca, order, nowMicros, days), privateKey: pemOf(key) }
}
