import { createPublicKey, type KeyObject, X509Certificate } from 'node:crypto'
import { CertificationRequest } from '@peculiar/asn1-csr'
import { AsnConvert } from '@peculiar/asn1-schema'
import {
  BasicConstraints,
  Certificate as AsnCertificate,
  type Extension,
  ExtendedKeyUsage,
  id_ce_basicConstraints,
  id_ce_extKeyUsage,
  id_ce_keyUsage,
  KeyUsage,
  KeyUsageFlags,
} from '@peculiar/asn1-x509'
import { unlessThrown } from '@hsmlab/base'

/** A certificate parsed by OpenSSL, plus the fields that Node's API does not expose. */
export type ParsedCertificate = Readonly<{
  x509: X509Certificate
  /** For display, such as `C=US, O=Example, CN=Root`. */
  subject: string
  notBeforeMicros: number
  notAfterMicros: number
  signatureAlgorithm: string
  /** DER of the parameters of the signature algorithm. */
  signatureParameters: Uint8Array | undefined
  extensions: ReadonlyArray<Extension>
  basicConstraints: Readonly<{ isCa: boolean; pathLength: number | undefined }> | undefined
  keyUsage: number | undefined
  extendedKeyUsage: ReadonlyArray<string> | undefined
}>

export const KEY_USAGE = KeyUsageFlags

const extensionOf = (extensions: ReadonlyArray<Extension>, oid: string): ArrayBuffer | undefined =>
  extensions.find(({ extnID }) => extnID === oid)?.extnValue.buffer

const micros = (time: Readonly<{ getTime: () => Date }>): number => time.getTime().getTime() * 1000

const readParts = (der: Uint8Array): ParsedCertificate => {
  const x509 = new X509Certificate(der)
  const { tbsCertificate, signatureAlgorithm } = AsnConvert.parse(x509.raw, AsnCertificate)
  const extensions: ReadonlyArray<Extension> = tbsCertificate.extensions ?? []
  const constraints = extensionOf(extensions, id_ce_basicConstraints)
  const usage = extensionOf(extensions, id_ce_keyUsage)
  const extendedUsage = extensionOf(extensions, id_ce_extKeyUsage)
  const basic = constraints === undefined ? undefined : AsnConvert.parse(constraints, BasicConstraints)
  return {
    x509,
    subject: x509.subject.split('\n').join(', '),
    notBeforeMicros: micros(tbsCertificate.validity.notBefore),
    notAfterMicros: micros(tbsCertificate.validity.notAfter),
    signatureAlgorithm: signatureAlgorithm.algorithm,
    signatureParameters: signatureAlgorithm.parameters ? new Uint8Array(signatureAlgorithm.parameters) : undefined,
    extensions,
    basicConstraints: basic === undefined ? undefined : { isCa: basic.cA, pathLength: basic.pathLenConstraint },
    keyUsage: usage === undefined ? undefined : AsnConvert.parse(usage, KeyUsage).toNumber(),
    extendedKeyUsage: extendedUsage === undefined ? undefined : [...AsnConvert.parse(extendedUsage, ExtendedKeyUsage)],
  }
}

const tryToRead = (der: Uint8Array): ParsedCertificate | undefined => {
  try {
    const parsed = readParts(der)
    return parsed.x509.publicKey.type === 'public' ? parsed : undefined
  } catch {
    return undefined
  }
}

/** A cache: parsing a certificate takes milliseconds, and every HSM of a cluster presents the same certificates to every client. */
const known = new Map<string, ParsedCertificate>()
const KNOWN_MAX = 32

/** Returns `undefined` if `der` is not an X.509 certificate, or if OpenSSL does not support its key. */
export const parseCertificate = (der: Uint8Array): ParsedCertificate | undefined => {
  const key = Buffer.from(der).toString('latin1')
  const parsed = known.get(key) ?? tryToRead(der)
  if (parsed === undefined || known.has(key)) return parsed
  if (known.size === KNOWN_MAX) known.clear()
  known.set(key, parsed)
  return parsed
}

/** Extracts the public key even if the rest of the certificate is invalid. Returns `undefined` if `der` is not a certificate. */
export const publicKeyOfCertificate = (der: Uint8Array): KeyObject | undefined =>
  unlessThrown(() => (parseCertificate(der)?.x509 ?? new X509Certificate(der)).publicKey)

/** Extracts the public key of a certificate request (RFC 2986). Returns `undefined` if `der` is not a request. */
export const publicKeyOfRequest = (der: Uint8Array): KeyObject | undefined => {
  try {
    const { certificationRequestInfo } = AsnConvert.parse(der, CertificationRequest)
    const spki = Buffer.from(AsnConvert.serialize(certificationRequestInfo.subjectPKInfo))
    return createPublicKey({ key: spki, format: 'der', type: 'spki' })
  } catch {
    return undefined
  }
}
