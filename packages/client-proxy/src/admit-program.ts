import * as E from 'fp-ts/lib/Either.js'
import type { HasCertificateVerifier, HasClock } from '@hsmlab/ports'
import type { ListenerIdentity } from '@hsmlab/protocol'

const HOW = 'Name one with: configure-pkcs11 --client-cert-hsm-tls-file FILE --client-key-hsm-tls-file FILE'

/** A program that connects over the network. `certificates` is its PEM chain, leaf first, or empty if it presented none. */
export type RemoteProgram = Readonly<{ certificates: string }>

/**
 * Checks a remote program against the cluster's mTLS enforcement ("cluster mtls set-enforcement"). Returns the reason for refusing it, or
 * `undefined` if it is admitted.
 */
export const programRefusal = (
  { certificates: verifier, clock }: HasCertificateVerifier & HasClock,
  { mtls }: ListenerIdentity,
  { certificates }: RemoteProgram,
): string | undefined => {
  if (mtls.level !== 'cluster') return undefined
  if (certificates === '') return `The cluster wants a client certificate, and this program has none. ${HOW}`
  const isTrusted = mtls.anchors.some((anchor) =>
    E.isRight(verifier.verifyClient(certificates, anchor.certificate, clock.wallMicros())),
  )
  return isTrusted ? undefined : `No trust anchor of the cluster has signed the client certificate. ${HOW}`
}
