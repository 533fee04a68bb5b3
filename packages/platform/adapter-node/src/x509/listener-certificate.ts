import {
  createECDH,
  createPrivateKey,
  createPublicKey,
  hkdfSync,
  sign,
  type webcrypto,
  X509Certificate,
} from 'node:crypto'
import { AsnConvert, OctetString } from '@peculiar/asn1-schema'
import {
  AttributeTypeAndValue,
  AttributeValue,
  Certificate,
  Extension,
  Extensions,
  id_ce_keyUsage,
  KeyUsage,
  KeyUsageFlags,
  Name,
  RelativeDistinguishedName,
} from '@peculiar/asn1-x509'
import { DAY_MICROS } from '@hsmlab/base'
import type { ListenerRequest } from '@hsmlab/ports'
import { parseCertificate } from './certificate.ts'
import { extension, issueCertificate } from './issue.ts'
import { pemBlocks } from './pem.ts'

const VALID_DAYS = 3652
const COMMON_NAME = '2.5.4.3'
const LISTENER_NAME = 'hsmlab client proxy'

/** RFC 3820 §3.8: no further proxies (path length 0), with all rights of the issuer (id-ppl-inheritAll). */
const PROXY_CERT_INFO = new Extension({
  extnID: '1.3.6.1.5.5.7.1.14',
  critical: true,
  extnValue: new OctetString(Uint8Array.from(Buffer.from('300f020100300a06082b06010505071501', 'hex'))),
})

const raw = (key: Uint8Array): string => Buffer.from(key).toString('base64url')

const ED25519_BYTES = 32

/** The key is a P-256 point. An hsm-node that joined an instance of an earlier release may still have the Ed25519 key. */
const publicJwk = (key: Uint8Array): webcrypto.JsonWebKey =>
  key.length === ED25519_BYTES
    ? { kty: 'OKP', crv: 'Ed25519', x: raw(key) }
    : { kty: 'EC', crv: 'P-256', x: raw(key.subarray(1, 33)), y: raw(key.subarray(33)) }

/** TLS on Windows does not support Ed25519, so the listener uses a P-256 key derived from the stored key. */
const derivePair = (storedKey: Uint8Array): Readonly<{ scalar: Uint8Array; point: Uint8Array }> => {
  const scalar = new Uint8Array(hkdfSync('sha256', storedKey, '', 'hsmlab TLS listener P-256', 32))
  // Between 2^254 and 2^255, and so below the order of the curve.
  scalar[0] = ((scalar[0] ?? 0) & 0x7f) | 0x40
  const curve = createECDH('prime256v1')
  curve.setPrivateKey(scalar)
  return { scalar, point: Uint8Array.from(curve.getPublicKey()) }
}

/** The public key for the HSMs to certify, derived from the private half of the client proxy's stored key. */
export const listenerPublicKey = (storedKey: Uint8Array): Uint8Array => derivePair(storedKey).point

/** Signs with the listener's key: ECDSA with SHA-256, in DER. */
export const listenerSigner = (storedKey: Uint8Array): ((message: Uint8Array) => Uint8Array) => {
  const { scalar, point } = derivePair(storedKey)
  const key = createPrivateKey({ key: { ...publicJwk(point), d: raw(scalar) }, format: 'jwk' })
  return (message) => sign('sha256', message, key)
}

/** RFC 3820 §3.4: the issuer's name and one more common name. */
const nameUnder = (issuer: Name): Name => {
  const value = new AttributeValue({ utf8String: LISTENER_NAME })
  return new Name([...issuer, new RelativeDistinguishedName([new AttributeTypeAndValue({ type: COMMON_NAME, value })])])
}

/**
 * Certifies the TLS listener's key with the cluster's key. The customer's CA usually issues the cluster certificate for a server, not for a
 * CA, so the result is a proxy certificate (RFC 3820), which a server may issue. If the cluster certificate is a CA certificate, the result
 * is an ordinary certificate.
 */
export const certifyListener = ({
  clusterKey,
  clusterCertificate,
  listenerKey,
  nowMicros,
}: ListenerRequest): string => {
  const [der = Buffer.alloc(0)] = pemBlocks(clusterCertificate, 'CERTIFICATE')
  const issuer = AsnConvert.parse(der, Certificate).tbsCertificate.subject
  const isCa = parseCertificate(der)?.basicConstraints?.isCa === true
  const usage = extension(id_ce_keyUsage, true, new KeyUsage(KeyUsageFlags.digitalSignature))
  return issueCertificate({
    subject: nameUnder(issuer),
    subjectKey: createPublicKey({ key: publicJwk(listenerKey), format: 'jwk' }),
    issuer,
    issuerKey: createPrivateKey({ key: Buffer.from(clusterKey), format: 'der', type: 'pkcs8' }),
    isCa: false,
    notBeforeMicros: nowMicros - DAY_MICROS,
    notAfterMicros: nowMicros + VALID_DAYS * DAY_MICROS,
    extensions: new Extensions(isCa ? [usage] : [usage, PROXY_CERT_INFO]),
  })
}

/** PEM of the private key (PKCS#8) of the first of `certificates`, for a TLS server. */
export const listenerPrivateKey = (storedKey: Uint8Array, certificates: string): string => {
  const certified = new X509Certificate(certificates).publicKey.export({ format: 'jwk' })
  const d = raw(certified.kty === 'EC' ? derivePair(storedKey).scalar : storedKey)
  return createPrivateKey({ key: { ...certified, d }, format: 'jwk' }).export({ type: 'pkcs8', format: 'pem' })
}
