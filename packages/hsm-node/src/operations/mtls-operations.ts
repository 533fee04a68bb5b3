import * as E from 'fp-ts/lib/Either.js'
import {
  decideDeregisterTrustAnchor,
  decideRegisterTrustAnchor,
  decideSetMtlsLevel,
  type HsmState,
  mtlsPolicyOf,
} from '@hsmlab/domain/hsm'
import { fromBase64, parseJsonBytes, toBase64, utf8Bytes } from '@hsmlab/event-sourcing'
import { refuse } from '@hsmlab/pkcs11'
import type { HasCertificateVerifier, HasClock } from '@hsmlab/ports'
import { ClientProof, clientStatement } from '@hsmlab/protocol'
import { approvedCaller, commitApproved } from './quorum-tokens.ts'
import type { Handler } from './handler.ts'
import { whenSettled } from './when-settled.ts'

/** The result of a handshake. `mutual`: the client has presented a certificate that chains to a trust anchor. */
export type Admission = 'mutual' | 'plain' | 'refused'

type Identity = Readonly<{ clusterId: string; hsmId: string }>

/**
 * Admits or refuses a client by its first handshake message. The client's signature covers its ephemeral key, so a replayed message gives
 * no access.
 */
export const admission = (
  { certificates, clock }: HasCertificateVerifier & HasClock,
  state: HsmState,
  { clusterId, hsmId }: Identity,
  payload: Uint8Array,
  ephemeralKey: Uint8Array,
): Admission => {
  const { anchors, level } = mtlsPolicyOf(state)
  const proof = payload.length === 0 ? undefined : ClientProof.decode(parseJsonBytes(payload))
  const isTrusted = (given: ClientProof): boolean =>
    certificates.verifySignature(
      given.certificates,
      utf8Bytes(clientStatement(clusterId, hsmId, toBase64(ephemeralKey))),
      fromBase64(given.signature),
    ) &&
    anchors.some(({ certificate }) =>
      E.isRight(certificates.verifyClient(given.certificates, certificate, clock.wallMicros())),
    )
  if (proof !== undefined && E.isRight(proof) && isTrusted(proof.right)) return 'mutual'
  return level === 'cluster' ? 'refused' : 'plain'
}

/** Requires a login ("cluster mtls list-trust-anchors", "get-enforcement"). */
export const mtlsPolicy: Handler<'mtlsPolicy'> = (core) =>
  whenSettled(core, () => E.right(mtlsPolicyOf(core.log.state)))

export const registerTrustAnchor: Handler<'registerTrustAnchor'> = async (core, session, request) => {
  const verified = core.certificates.verifyTrustAnchor(request.certificate, core.clock.wallMicros())
  if (E.isLeft(verified))
    return refuse('CKR_ARGUMENTS_BAD', `The certificate cannot be a trust anchor: ${verified.left._tag}.`)
  const decision = decideRegisterTrustAnchor(core.log.state, approvedCaller(core, session), request)
  const committed = await commitApproved(core, session, decision)
  return E.isLeft(committed) ? committed : E.right({ reference: committed.right })
}

export const deregisterTrustAnchor: Handler<'deregisterTrustAnchor'> = (core, session, request) =>
  commitApproved(core, session, decideDeregisterTrustAnchor(core.log.state, approvedCaller(core, session), request))

/** Closes the connections of clients without a certificate once the new level is durable. */
export const setMtlsLevel: Handler<'setMtlsLevel'> = async (core, session, request) => {
  const isMutual = core.isMutual(session.channel)
  const decision = decideSetMtlsLevel(core.log.state, approvedCaller(core, session), request, isMutual)
  const committed = await commitApproved(core, session, decision)
  if (E.isRight(committed) && mtlsPolicyOf(core.log.state).level === 'cluster') core.dropOthers()
  return committed
}
