import { ed25519 } from '@noble/curves/ed25519.js'
import { p256 } from '@noble/curves/nist.js'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import {
  type Base64,
  Base64Codec,
  canonicalJson,
  DAY_MICROS,
  decodeJson,
  equalBytes,
  fromBase64,
  toBase64,
  unlessThrown,
  utf8Bytes,
} from '@hsmlab/base'
import { type CryptoEngine } from '@hsmlab/crypto'
import { CKM, type Mechanism, NO_PARAMETER } from '@hsmlab/pkcs11'
import type { CertificateRejection, CertificateRole, CertificateVerifier, HardwareIssuer } from '@hsmlab/ports'
import { publicPoint } from '../engine/public-point.ts'
import { remembered } from '../remembered.ts'

const ECDSA: Mechanism = { type: CKM.CKM_ECDSA_SHA256, parameter: NO_PARAMETER }

/** A simulated CSR: the cluster's P-256 key, uncompressed. */
const Csr = t.strict({ subject: t.string, publicKey: Base64Codec })

/** A simulated certificate: the customer's Ed25519 key signs the cluster's P-256 key. Validity in microseconds. */
const Certificate = t.strict({
  subject: t.string,
  publicKey: Base64Codec,
  notBeforeMicros: t.number,
  notAfterMicros: t.number,
  issuer: Base64Codec,
  signature: Base64Codec,
})
type Certificate = t.TypeOf<typeof Certificate>

/** The customer's CA: an Ed25519 key. */
const Anchor = t.strict({ subject: t.string, publicKey: Base64Codec })

const statementOf = ({ signature: _signature, ...signed }: Certificate): Uint8Array => utf8Bytes(canonicalJson(signed))

const pointOf = (scalar: Uint8Array): Base64 => toBase64(publicPoint(scalar))

const malformed = (role: CertificateRole): E.Either<CertificateRejection, never> =>
  E.left({ _tag: 'CertificateMalformed', role })

const isIssuedBy = (certificate: Certificate, anchorKey: Base64): boolean =>
  certificate.issuer === anchorKey &&
  ed25519.verify(fromBase64(certificate.signature), statementOf(certificate), fromBase64(anchorKey))

/** Converts a DER-encoded ECDSA signature to `r` and `s`, 32 bytes each. */
const bareSignature = (der: Uint8Array): Uint8Array | undefined =>
  unlessThrown(() => p256.Signature.fromBytes(der, 'der').toBytes('compact'))

const verifySignature = (
  engine: CryptoEngine,
  certificateText: string,
  message: Uint8Array,
  signature: Uint8Array,
): boolean => {
  const certificate = decodeJson(Certificate, certificateText)
  const bare = bareSignature(signature)
  if (certificate === undefined || bare === undefined) return false
  const key = engine.open({ _tag: 'ec-public', curve: 'secp256r1', point: fromBase64(certificate.publicKey) })
  const verified = E.isRight(key) && engine.verify(key.right, ECDSA, message, bare)
  return verified !== false && !(verified instanceof Promise) && E.isRight(verified)
}

/** Caches verifications, because clients verify the same certificate on every connection, and most histories share one cluster. */
const issued = new Map<string, boolean>()

/**
 * Certificates as signed text, because the simulation has no X.509. Keys come from the seed, and `engine` verifies the
 * signatures.
 * Times are microseconds since 1970.
 */
export const simulatedCertificates = (engine: CryptoEngine): CertificateVerifier => {
  const signatures = new Map<string, boolean>()
  const chain: CertificateVerifier['verifyChain'] = (certificateText, anchorText, nowMicros) => {
    const certificate = decodeJson(Certificate, certificateText)
    const anchor = decodeJson(Anchor, anchorText)
    if (certificate === undefined) return malformed('SignedCert')
    if (anchor === undefined) return malformed('TrustAnchor')
    const { subject, notBeforeMicros, notAfterMicros } = certificate
    const compute = () => isIssuedBy(certificate, anchor.publicKey)
    if (!remembered(compute, issued, `${certificateText}\n${anchorText}`)) {
      return E.left({ _tag: 'CertificateNotIssuedByNext', subject })
    }
    if (nowMicros < notBeforeMicros) return E.left({ _tag: 'CertificateNotYetValid', subject, notBeforeMicros })
    if (nowMicros > notAfterMicros) return E.left({ _tag: 'CertificateExpired', subject, notAfterMicros })
    return E.right(undefined)
  }
  return {
    verifyChain: chain,
    verifyClusterCertificate: (signedCert, trustAnchor, clusterCsr, nowMicros) => {
      const certificate = decodeJson(Certificate, signedCert)
      const csr = decodeJson(Csr, clusterCsr)
      if (csr === undefined) return malformed('ClusterCsr')
      if (certificate !== undefined && certificate.publicKey !== csr.publicKey) {
        return E.left({ _tag: 'CertificateKeyMismatch' })
      }
      return chain(signedCert, trustAnchor, nowMicros)
    },
    verifySignature: (certificate, message, signature) => {
      const compute = () => verifySignature(engine, certificate, message, signature)
      return remembered(compute, signatures, `${certificate}\n${toBase64(message)}\n${toBase64(signature)}`)
    },
    verifyTrustAnchor: () => E.right(undefined),
    verifyClient: chain,
    certifiesKey: (certificate, scalar) => {
      const publicKey = decodeJson(Certificate, certificate)?.publicKey
      return publicKey !== undefined && equalBytes(fromBase64(publicKey), fromBase64(pointOf(scalar)))
    },
  }
}

const HARDWARE_TEXT = 'a certificate that nobody in the simulation asks about'

/** Writes the CSR for the cluster key of the first HSM. Hardware certificates are not part of the simulation. */
export const simulatedHardware: HardwareIssuer = {
  roots: { aws: HARDWARE_TEXT, manufacturer: HARDWARE_TEXT },
  issueIdentity: ({ clusterKey, serialNumber }) => ({
    clusterCsr: canonicalJson({ subject: serialNumber, publicKey: pointOf(clusterKey) }),
    hsmCertificate: HARDWARE_TEXT,
    awsHardwareCertificate: HARDWARE_TEXT,
    manufacturerHardwareCertificate: HARDWARE_TEXT,
  }),
  certifyListener: () => HARDWARE_TEXT,
}

/** The customer's CA, which certifies cluster keys. */
export interface SimulatedCa {
  /** The CA certificate for clients. */
  readonly trustAnchor: string
  /** Signs a CSR. The certificate is valid from yesterday for ten years. Returns `undefined` if the text is not a CSR. */
  readonly sign: (clusterCsr: string, nowMicros: number) => string | undefined
}

export const simulatedCa = (random: Readonly<{ bytes: (count: number) => Uint8Array }>): SimulatedCa => {
  const privateKey = random.bytes(32)
  const publicKey = toBase64(ed25519.getPublicKey(privateKey))
  return {
    trustAnchor: canonicalJson({ subject: 'customer CA', publicKey }),
    sign: (clusterCsr, nowMicros) => {
      const csr = decodeJson(Csr, clusterCsr)
      if (csr === undefined) return undefined
      const today = Math.floor(nowMicros / DAY_MICROS) * DAY_MICROS
      const unsigned = {
        ...csr,
        notBeforeMicros: today - DAY_MICROS,
        notAfterMicros: today + 3652 * DAY_MICROS,
        issuer: publicKey,
      }
      const signature = toBase64(ed25519.sign(statementOf({ ...unsigned, signature: publicKey }), privateKey))
      return canonicalJson({ ...unsigned, signature })
    },
  }
}
