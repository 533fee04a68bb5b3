import * as E from 'fp-ts/lib/Either.js'
import type { CertificateRejection } from '@hsmlab/ports'
import type { ParsedCertificate } from './certificate.ts'
import { checkLinks, firstFinding, readAll } from './chain.ts'
import {
  checkCaExtensions,
  checkCaKey,
  checkClientExtensions,
  checkSignatureAlgorithm,
  checkValidity,
} from './rules.ts'

type Verdict = E.Either<CertificateRejection, void>
type Certificates = ReadonlyArray<ParsedCertificate>

/** The maximum size of a chain in bytes ("Set up mutual TLS between client and AWS CloudHSM"). */
const CHAIN_SIZE_MAX = 6980
const CERTIFICATES_MAX = 4

const verdict = (finding: CertificateRejection | undefined): Verdict =>
  finding === undefined ? E.right(undefined) : E.left(finding)

const checkIssuers = (issuers: Certificates, nowMicros: number) =>
  issuers.flatMap((issuer, below) => [
    () => checkCaKey(issuer),
    () => checkSignatureAlgorithm(issuer),
    () => checkCaExtensions(issuer, below),
    () => checkValidity(issuer, nowMicros),
  ])

export const verifyTrustAnchor = (trustAnchor: string, nowMicros: number): Verdict => {
  const issuers = readAll(trustAnchor, 'TrustAnchor', CHAIN_SIZE_MAX, CERTIFICATES_MAX)
  if (E.isLeft(issuers)) return issuers
  const [leaf, ...above] = issuers.right
  if (leaf === undefined) return E.left({ _tag: 'CertificateMalformed', role: 'TrustAnchor' })
  const links = () => checkLinks({ leaf, issuers: above })
  return verdict(firstFinding([...checkIssuers(issuers.right, nowMicros), links]))
}

const isAmong = ({ x509 }: ParsedCertificate, others: Certificates): boolean =>
  others.some((other) => other.x509.fingerprint256 === x509.fingerprint256)

/** A client may send intermediates, including those of the trust anchor. The chain must end at the anchor's root. */
export const verifyClient = (clientCertificates: string, trustAnchor: string, nowMicros: number): Verdict => {
  const given = readAll(clientCertificates, 'SignedCert', CHAIN_SIZE_MAX, CERTIFICATES_MAX)
  if (E.isLeft(given)) return given
  const anchors = readAll(trustAnchor, 'TrustAnchor', CHAIN_SIZE_MAX, CERTIFICATES_MAX)
  if (E.isLeft(anchors)) return anchors
  const [leaf, ...intermediates] = given.right
  if (leaf === undefined) return E.left({ _tag: 'CertificateMalformed', role: 'SignedCert' })
  const issuers = [...intermediates.filter((each) => !isAmong(each, anchors.right)), ...anchors.right]
  return verdict(
    firstFinding([
      ...checkIssuers(issuers, nowMicros),
      () => checkLinks({ leaf, issuers }),
      () => checkSignatureAlgorithm(leaf),
      () => checkClientExtensions(leaf),
      () => checkValidity(leaf, nowMicros),
    ]),
  )
}
