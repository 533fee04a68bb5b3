import * as E from 'fp-ts/lib/Either.js'
import { unlessThrown } from '@hsmlab/base'
import type { CertificateRejection, CertificateRole } from '@hsmlab/ports'
import { pemKind } from '@hsmlab/user-files'
import { parseCertificate, type ParsedCertificate } from './certificate.ts'
import { pemBlocks } from './pem.ts'
import { checkCaExtensions, checkCaKey, checkLeafExtensions, checkSignatureAlgorithm, checkValidity } from './rules.ts'

/** "Initialize the cluster" in the User Guide. The sizes are compared with the PEM text of the request. */
const SINGLE_CERTIFICATE_SIZE_MAX = 8192
const CHAIN_SIZE_MAX = 16_384
const TRUST_ANCHOR_CERTIFICATES_MAX = 4

type Verdict = CertificateRejection | undefined

export const readAll = (
  text: string,
  role: CertificateRole,
  sizeMax: number,
  countMax: number,
): E.Either<CertificateRejection, ReadonlyArray<ParsedCertificate>> => {
  if (Buffer.byteLength(text) > sizeMax) return E.left({ _tag: 'CertificateTooLarge', role, limit: sizeMax })
  const blocks = pemBlocks(text, 'CERTIFICATE')
  const found = pemKind(text)
  const malformed = { _tag: 'CertificateMalformed', role, ...(found !== undefined && { found }) } as const
  if (blocks.length === 0) return E.left(malformed)
  if (blocks.length > countMax) return E.left({ _tag: 'CertificateCount', role, count: blocks.length, limit: countMax })
  const certificates = blocks.map(parseCertificate).filter((certificate) => certificate !== undefined)
  return certificates.length === blocks.length ? E.right(certificates) : E.left(malformed)
}

/** The SignedCert, then its issuers in the order of the TrustAnchor. */
export type Chain = Readonly<{ leaf: ParsedCertificate; issuers: ReadonlyArray<ParsedCertificate> }>

export const readChain = (signedCert: string, trustAnchor: string): E.Either<CertificateRejection, Chain> => {
  const leaf = readAll(signedCert, 'SignedCert', SINGLE_CERTIFICATE_SIZE_MAX, 1)
  if (E.isLeft(leaf)) return leaf
  const sizeMax = pemBlocks(trustAnchor, 'CERTIFICATE').length > 1 ? CHAIN_SIZE_MAX : SINGLE_CERTIFICATE_SIZE_MAX
  const issuers = readAll(trustAnchor, 'TrustAnchor', sizeMax, TRUST_ANCHOR_CERTIFICATES_MAX)
  if (E.isLeft(issuers)) return issuers
  const [only] = leaf.right
  return only === undefined
    ? E.left({ _tag: 'CertificateMalformed', role: 'SignedCert' })
    : E.right({ leaf: only, issuers: issuers.right })
}

/** Checks the name and the signature. Extensions are checked and reported separately. */
const isIssuedBy = ({ x509 }: ParsedCertificate, issuer: ParsedCertificate): boolean =>
  unlessThrown(() => x509.issuer === issuer.x509.subject && x509.verify(issuer.x509.publicKey)) ?? false

/** Compares the names only, not the signature. */
const namesItself = ({ x509 }: ParsedCertificate): boolean => x509.subject === x509.issuer

/** Checks that each certificate is issued by the next, and that only the last one is self-signed. */
export const checkLinks = ({ leaf, issuers }: Chain): Verdict => {
  const chain = [leaf, ...issuers]
  for (const [index, certificate] of chain.entries()) {
    const { subject } = certificate
    const next = chain[index + 1]
    if (next === undefined) {
      return isIssuedBy(certificate, certificate) ? undefined : { _tag: 'TrustAnchorNotSelfSigned', subject }
    }
    if (index > 0 && namesItself(certificate)) return { _tag: 'IntermediateSelfSigned', subject }
    if (!isIssuedBy(certificate, next)) return { _tag: 'CertificateNotIssuedByNext', subject }
  }
  return undefined
}

/** Returns the first failure among `checks`. */
export const firstFinding = (checks: ReadonlyArray<() => Verdict>): Verdict => {
  for (const check of checks) {
    const finding = check()
    if (finding !== undefined) return finding
  }
  return undefined
}

export const checkChain = (chain: Chain, nowMicros: number): Verdict => {
  const { leaf, issuers } = chain
  const all = [leaf, ...issuers]
  return firstFinding([
    // Check the keys first: OpenSSL also rejects some keys that CloudHSM refuses, but with a less specific error.
    ...issuers.map((issuer) => () => checkCaKey(issuer)),
    () => checkLinks(chain),
    ...all.map((certificate) => () => checkSignatureAlgorithm(certificate)),
    () => checkLeafExtensions(leaf),
    ...issuers.map((issuer, below) => () => checkCaExtensions(issuer, below)),
    ...all.map((certificate) => () => checkValidity(certificate, nowMicros)),
  ])
}
