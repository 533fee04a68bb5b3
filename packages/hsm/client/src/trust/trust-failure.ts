import type { Tagged } from '@hsmlab/base'
import type { CertificateRejection } from '@hsmlab/ports'

/** The reason why an HSM's hello or a membership is rejected. */
export type TrustFailure =
  | Tagged<'HelloMalformed'>
  /** The answer comes from another HSM or another cluster. */
  | Tagged<'HelloUnexpected'>
  | Tagged<'CertificateRejected', { rejection: CertificateRejection }>
  /** The static key is not signed by the key of the cluster certificate. */
  | Tagged<'StaticKeyForged'>
  | Tagged<'MembershipMalformed'>
  /** Not signed by the controller, or for another cluster. */
  | Tagged<'MembershipForged'>

/** Formats the failure for the log, with error names only. */
export const trustFailureText = (why: TrustFailure): string =>
  why._tag === 'CertificateRejected' ? `${why._tag}: ${why.rejection._tag}` : why._tag
