import * as E from 'fp-ts/lib/Either.js'
import { type GreetedHsm, ofHsms, SEE_STATUS } from '@hsmlab/client'
import {
  acceptsCertificate,
  type AdmissionRefusal,
  admissionRefusal,
  type CertificateStatus,
  type HsmAtStart,
  PROGRAMS_MAX,
} from '@hsmlab/domain'
import type { TrustAnchor } from '@hsmlab/domain/hsm'
import { type Rejection, rejection, rejectionFor } from '@hsmlab/pkcs11'
import { type ClientTool, type HasCertificateVerifier, type HasClock, ruleNote, type Strictness } from '@hsmlab/ports'
import type { ClusterClients } from './cluster-clients.ts'
import type { SelectedCluster } from './cluster-selector.ts'
import { settingsRefusal } from './settings-refusal.ts'

type AdmissionEnv = HasCertificateVerifier & HasClock

export type Start = Readonly<{
  strictness: Strictness
  /** A running program connects again. */
  isResumed: boolean
  /** Waits for silent HSMs even where the program would be admitted without them. */
  waitsForHsms: boolean
  /** Replaces all waits for HSMs. */
  waitMillis?: number
}>

/** Admits a program to one cluster. Right: a function that frees its connection, and may be called more than once. */
export type AdmitProgram = (cluster: SelectedCluster, start: Start) => Promise<E.Either<Rejection, () => void>>

/** Every start waits this long for silent HSMs. */
const FIRST_WAIT_MILLIS = 1000
/** The longest wait of a start. The client libraries give up after 10 s. */
export const START_MILLIS = 8000

/** AWS publishes neither a code nor a text ("Known issues for hsm2m.medium instances"). */
export const MASS_START: Rejection = {
  ...rejection(
    'CKR_GENERAL_ERROR',
    'The connection to the cluster failed to initialize, because the fault mass-start is active.',
    'Retry the start. To end the fault: hsmlab chaos heal',
  ),
  component: 'client-proxy',
}

const statusOf = (
  { certificates: verifier, clock }: AdmissionEnv,
  certificates: string | undefined,
  anchors: ReadonlyArray<TrustAnchor>,
): CertificateStatus => {
  if (certificates === undefined) return 'missing'
  const results = anchors.map(({ certificate }) => verifier.verifyClient(certificates, certificate, clock.wallMicros()))
  if (results.some(E.isRight)) return 'trusted'
  const reasons = new Set(results.flatMap((result) => (E.isLeft(result) ? [result.left._tag] : [])))
  if (reasons.has('CertificateExpired')) return 'expired'
  return reasons.has('CertificateNotYetValid') ? 'not-yet-valid' : 'untrusted'
}

const CERTIFICATE_PROBLEMS = {
  missing: 'The cluster wants a client certificate, and this program has none.',
  untrusted: 'No trust anchor of the cluster has signed the client certificate.',
  expired: 'The client certificate, or a certificate of its chain, has expired.',
  'not-yet-valid': 'The client certificate, or a certificate of its chain, is not valid yet.',
} as const

const certificateFix = (tool: ClientTool): string =>
  `Name a valid one with: configure-${tool} --client-cert-hsm-tls-file FILE --client-key-hsm-tls-file FILE`

/** C_Initialize of AWS's library returns CKR_GENERAL_ERROR if it cannot connect (measured with Client SDK 5.18). */
const rejectionOf = (
  refusal: AdmissionRefusal,
  { client, addresses, tool, certificates, whyNoCertificate }: SelectedCluster,
) => {
  const clusterId = client.clusterId() ?? 'ID'
  const failed = (cause: string, fix: string): Rejection => rejection('CKR_GENERAL_ERROR', cause, fix)
  switch (refusal._tag) {
    case 'CertificateRefused': {
      const detail = whyNoCertificate === undefined ? '' : ` ${whyNoCertificate}.`
      return failed(CERTIFICATE_PROBLEMS[refusal.certificate] + detail, certificateFix(tool))
    }
    case 'NoHsmReachable':
      return ofHsms(
        rejectionFor(
          'no-hsm-reachable',
          'CKR_GENERAL_ERROR',
          `No HSM of the cluster can be reached.${certificates === undefined ? ` ${ruleNote('start-without-hsm')}` : ''}`,
          SEE_STATUS,
        ),
      )
    case 'AddressesStale':
      return rejectionFor(
        'stale-address',
        'CKR_GENERAL_ERROR',
        `No reachable HSM of ${clusterId} has a configured address (${addresses.join(', ')}). ${ruleNote('stale-address')}`,
        `Write the current addresses before each start: configure-${tool} --cluster-id ${clusterId}`,
      )
    case 'TooManyPrograms':
      return failed(
        `${PROGRAMS_MAX} programs are connected to ${clusterId}, which is the quota of a cluster. ${ruleNote('connection-quota')}`,
        'Stop some of them. Each process counts, forked workers too.',
      )
  }
}

export const programAdmission =
  (env: AdmissionEnv, clients: Pick<ClusterClients, 'addProgram' | 'programsBeside'>): AdmitProgram =>
  async (cluster, { strictness, isResumed, waitsForHsms, waitMillis }) => {
    const { client, addresses, certificates } = cluster
    const unusable = !isResumed && strictness.isChecked() ? await settingsRefusal(env, cluster, strictness) : undefined
    if (unusable !== undefined) return E.left(unusable)
    const statuses = new Map<string, CertificateStatus>()
    const atStart = ({ address, isReachable, mtls }: GreetedHsm): HsmAtStart => {
      if (mtls?.level !== 'cluster') return { address, isReachable, mtlsLevel: 'none', certificate: 'trusted' }
      const key = JSON.stringify(mtls.anchors)
      const certificate = statuses.getOrInsertComputed(key, () => statusOf(env, certificates, mtls.anchors))
      return { address, isReachable, mtlsLevel: 'cluster', certificate }
    }
    const needsAddress = addresses.length > 0 && !isResumed && strictness.isChecked()
    const isEnough = (hsms: ReadonlyArray<GreetedHsm>): boolean =>
      hsms.some(
        (hsm) =>
          hsm.isReachable && (!needsAddress || addresses.includes(hsm.address)) && acceptsCertificate(atStart(hsm)),
      )
    // Only an HSM can tell whether a certificate is still trusted, so a program with a certificate never starts without one.
    const needsHsm = certificates !== undefined || (!isResumed && strictness.enforces('start-without-hsm'))

    let hsms = await client.greetHsms(isEnough, waitMillis ?? FIRST_WAIT_MILLIS)
    if (waitMillis === undefined && client.clusterId() !== undefined && !isEnough(hsms) && (needsHsm || waitsForHsms)) {
      hsms = await client.greetHsms(isEnough, START_MILLIS - FIRST_WAIT_MILLIS)
    }
    const refusal: AdmissionRefusal | undefined =
      needsHsm && !hsms.some(({ isReachable }) => isReachable)
        ? { _tag: 'NoHsmReachable' }
        : admissionRefusal(
            { addresses, hsms: hsms.map(atStart), programs: clients.programsBeside(client), isResumed },
            strictness.refuses,
          )
    return refusal === undefined ? E.right(clients.addProgram(client)) : E.left(rejectionOf(refusal, cluster))
  }
