import { createPrivateKey, generateKeyPairSync, type KeyObject } from 'node:crypto'
import { isIP } from 'node:net'
import { AsnConvert } from '@peculiar/asn1-schema'
import {
  Certificate,
  ExtendedKeyUsage,
  type Extension,
  GeneralName,
  GeneralSubtree,
  GeneralSubtrees,
  id_ce_extKeyUsage,
  id_ce_nameConstraints,
  id_ce_subjectAltName,
  id_kp_clientAuth,
  id_kp_serverAuth,
  NameConstraints,
  SubjectAlternativeName,
} from '@peculiar/asn1-x509'
import { DAY_MICROS } from '@hsmlab/base'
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

const subtrees = (hosts: ReadonlyArray<string>): GeneralSubtrees =>
  new GeneralSubtrees(
    hosts.map((host) => {
      const base = isIP(host) === 0 ? { dNSName: host } : { iPAddress: `${host}/${isIP(host) === 4 ? 32 : 128}` }
      return new GeneralSubtree({ base: new GeneralName(base) })
    }),
  )

/**
 * Limits a CA to TLS servers with these names and addresses (RFC 5280, 4.2.1.10). A permitted name includes its subdomains. They are
 * excluded again where no host needs them, because a machine may be named like a top-level domain, such as `dev`.
 */
const limitsTo = (hosts: ReadonlyArray<string>): ReadonlyArray<Extension> => {
  const permitted = [...new Set(hosts.map((host) => host.replace(/^\*\./, '')))]
  const isParent = (name: string): boolean =>
    hosts.some((host) => host.toLowerCase().endsWith(`.${name.toLowerCase()}`))
  const excluded = permitted.filter((name) => isIP(name) === 0 && !isParent(name)).map((name) => `.${name}`)
  const constraints = new NameConstraints({
    permittedSubtrees: subtrees(permitted),
    ...(excluded.length > 0 && { excludedSubtrees: subtrees(excluded) }),
  })
  return [
    extension(id_ce_nameConstraints, true, constraints),
    extension(id_ce_extKeyUsage, false, new ExtendedKeyUsage([id_kp_serverAuth])),
  ]
}

/**
 * A self-signed CA with a P-256 key, valid for ten years. Both are PEM. With `hosts`, the CA can vouch only for those servers. They must
 * include a name and an address, because a kind that is missing has no limit.
 */
export const createCa = (commonName: string, nowMicros: number, hosts?: ReadonlyArray<string>): Root => {
  const key = newKey()
  const name = nameOf(commonName)
  const moreExtensions = hosts === undefined ? [] : limitsTo(hosts)
  const order = { subject: name, subjectKey: key, issuer: name, issuerKey: key, isCa: true, moreExtensions }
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
