import type { MtlsLevel } from './mtls/mtls-policy.ts'

/** "AWS CloudHSM quotas": concurrent client connections of a cluster. With Client SDK 5, each process is one. */
export const PROGRAMS_MAX = 900

/** A program's client certificate, checked against the trust anchors of one HSM at the time of the start. */
export type CertificateStatus = 'trusted' | 'missing' | 'untrusted' | 'expired' | 'not-yet-valid'

/** One HSM of the cluster, as a starting program finds it. */
export type HsmAtStart = Readonly<{
  address: string
  isReachable: boolean
  mtlsLevel: MtlsLevel
  certificate: CertificateStatus
}>

export type ProgramStart = Readonly<{
  /** The HSM addresses that a user has configured. Empty if the program's settings follow the cluster. */
  addresses: ReadonlyArray<string>
  hsms: ReadonlyArray<HsmAtStart>
  /** The number of other programs that are connected to the cluster. */
  programs: number
  /** A running program that connects again already knows the cluster's HSMs. */
  isResumed: boolean
}>

export type AdmissionRefusal =
  | Readonly<{ _tag: 'CertificateRefused'; certificate: Exclude<CertificateStatus, 'trusted'> }>
  | Readonly<{ _tag: 'NoHsmReachable' | 'AddressesStale' | 'TooManyPrograms' }>

/** True if the leniency is refused. It is called only for a start that needs the leniency. */
type Refuses = (leniency: 'start-without-hsm' | 'stale-address' | 'connection-quota') => boolean

/** Whether the HSM completes a handshake with the program. */
export const acceptsCertificate = ({
  mtlsLevel,
  certificate,
}: Pick<HsmAtStart, 'mtlsLevel' | 'certificate'>): boolean => mtlsLevel === 'none' || certificate === 'trusted'

/**
 * Decides whether a program may start, and returns `undefined` if so. A program needs one reachable HSM that accepts its certificate and
 * has one of its addresses ("Connect the client SDK to the AWS CloudHSM cluster"), and a free connection.
 */
export const admissionRefusal = (
  { addresses, hsms, programs, isResumed }: ProgramStart,
  refuses: Refuses,
): AdmissionRefusal | undefined => {
  const reachable = hsms.filter(({ isReachable }) => isReachable)
  const accepting = reachable.filter(acceptsCertificate)
  const certificate = reachable[0]?.certificate ?? 'trusted'
  if (accepting.length === 0 && certificate !== 'trusted') return { _tag: 'CertificateRefused', certificate }
  if (!isResumed && accepting.length === 0) {
    if (refuses('start-without-hsm')) return { _tag: 'NoHsmReachable' }
  } else if (!isResumed && addresses.length > 0 && !accepting.some(({ address }) => addresses.includes(address))) {
    if (refuses('stale-address')) return { _tag: 'AddressesStale' }
  }
  return programs >= PROGRAMS_MAX && refuses('connection-quota') ? { _tag: 'TooManyPrograms' } : undefined
}
