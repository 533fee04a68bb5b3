import type { Either } from 'fp-ts/lib/Either.js'
import type { Tagged } from '@hsmlab/base'

/** Identifies the text that an error refers to. */
export type CertificateRole = 'SignedCert' | 'TrustAnchor' | 'ClusterCsr'

/**
 * Why a cluster certificate or its chain is not accepted (AWS CloudHSM User Guide: "Initialize the cluster in AWS
 * CloudHSM"; RFC 5280 §6). `subject` names the certificate at fault, as RFC 2253 text.
 */
export type CertificateRejection =
  /** The text is not PEM, or does not contain a DER X.509 certificate. `found` describes the actual content, if it is recognized. */
  | Tagged<'CertificateMalformed', { role: CertificateRole; found?: string }>
  /** PEM text over `limit` bytes. */
  | Tagged<'CertificateTooLarge', { role: CertificateRole; limit: number }>
  /** SignedCert must be one certificate, a TrustAnchor one to four. */
  | Tagged<'CertificateCount', { role: CertificateRole; count: number; limit: number }>
  /** The certified key differs from the CSR's key. */
  | Tagged<'CertificateKeyMismatch'>
  /** A certificate of the chain did not issue the one before it, or its signature over that one is wrong. */
  | Tagged<'CertificateNotIssuedByNext', { subject: string }>
  /** The last certificate of the TrustAnchor must be self-signed. */
  | Tagged<'TrustAnchorNotSelfSigned', { subject: string }>
  /** Only the last certificate may be self-signed. */
  | Tagged<'IntermediateSelfSigned', { subject: string }>
  | Tagged<'CertificateExpired', { subject: string; notAfterMicros: number }>
  | Tagged<'CertificateNotYetValid', { subject: string; notBeforeMicros: number }>
  /** An issuer has a key that CloudHSM does not accept. `key` describes that key. */
  | Tagged<'CertificateKeyUnsupported', { subject: string; key: string }>
  | Tagged<'CertificateSignatureUnsupported', { subject: string; algorithm: string }>
  /** An issuer with extensions must have Basic Constraints, and they must say CA. */
  | Tagged<'BasicConstraintsMissing', { subject: string }>
  | Tagged<'NotACertificationAuthority', { subject: string }>
  /** More intermediates than `pathlen` allows. */
  | Tagged<'PathTooLong', { subject: string }>
  /** An extension that contradicts the certificate's use, or a critical one that is not known. */
  | Tagged<'ExtensionConflict', { subject: string; extension: string }>

/** Checks X.509 certificates. Times are microseconds since 1970; texts are PEM; nothing is fetched from anywhere. */
export interface CertificateVerifier {
  /**
   * Checks that `clusterCertificate` currently chains to the customer's CA, as clients do for an HSM's certificate. `trustAnchor` is one
   * self-signed root, or the issuers in order with the root last.
   */
  readonly verifyChain: (
    clusterCertificate: string,
    trustAnchor: string,
    nowMicros: number,
  ) => Either<CertificateRejection, void>
  /** Like `verifyChain`, with the rules of InitializeCluster. Also checks that the certificate is for the key of `clusterCsr`. */
  readonly verifyClusterCertificate: (
    signedCert: string,
    trustAnchor: string,
    clusterCsr: string,
    nowMicros: number,
  ) => Either<CertificateRejection, void>
  /** SHA-256 with RSA PKCS#1 v1.5, or ECDSA in DER, by the type of the certified key. False for anything malformed. */
  readonly verifySignature: (certificate: string, message: Uint8Array, signature: Uint8Array) => boolean
  /** Validates a trust anchor for clients: one self-signed root, or intermediates in order with the root last. */
  readonly verifyTrustAnchor: (trustAnchor: string, nowMicros: number) => Either<CertificateRejection, void>
  /** Checks that a client's certificate, followed by its intermediates, currently chains to the trust anchor. */
  readonly verifyClient: (
    clientCertificates: string,
    trustAnchor: string,
    nowMicros: number,
  ) => Either<CertificateRejection, void>
  /** True when `certificate` certifies the public half of this PKCS#8 key. An HSM checks this before it installs a certificate. */
  readonly certifiesKey: (certificate: string, privateKeyPkcs8: Uint8Array) => boolean
}

export type HasCertificateVerifier = Readonly<{ certificates: CertificateVerifier }>

/** The input for the certificates that prove the identity of a cluster's first HSM. */
export type IdentityRequest = Readonly<{
  /** The cluster's private key, PKCS#8 DER, RSA or EC. */
  clusterKey: Uint8Array
  serialNumber: string
  /** Number of the HSM's partition on its hardware. */
  partition: number
  mode: 'FIPS' | 'NON_FIPS'
  nowMicros: number
}>

/** PEM texts, as DescribeClusters shows them before initialization. */
export type IdentityTexts = Readonly<{
  clusterCsr: string
  hsmCertificate: string
  awsHardwareCertificate: string
  manufacturerHardwareCertificate: string
}>

/** A request to certify a TLS listener's key with the cluster's key. */
export type ListenerRequest = Readonly<{
  /** The cluster's private key, PKCS#8 DER, RSA or EC. */
  clusterKey: Uint8Array
  /** The PEM certificate that the customer's CA issued for the cluster's key. */
  clusterCertificate: string
  /** An uncompressed point of P-256, or a raw Ed25519 key. */
  listenerKey: Uint8Array
  nowMicros: number
}>

/**
 * Simulates manufacturing: generates a hardware key, which AWS and the manufacturer certify. The hardware key then certifies the cluster's
 * key ("Verify the identity and authenticity of your cluster's HSM in AWS CloudHSM").
 */
export interface HardwareIssuer {
  /** PEM of the two published roots, against which a customer verifies. */
  readonly roots: Readonly<{ aws: string; manufacturer: string }>
  readonly issueIdentity: (request: IdentityRequest) => IdentityTexts
  /** PEM of the listener's certificate. With the cluster's certificate it chains to the customer's CA. */
  readonly certifyListener: (request: ListenerRequest) => string
}

export type HasHardwareIssuer = Readonly<{ hardware: HardwareIssuer }>
