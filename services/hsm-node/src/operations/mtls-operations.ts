import * as E from 'fp-ts/lib/Either.js'
import { fromBase64, parseJsonBytes, toBase64, utf8Bytes } from '@hsmlab/base'
import {
  decideDeregisterTrustAnchor,
  decideRegisterTrustAnchor,
  decideSetMtlsLevel,
  mtlsPolicyOf,
  type TrustAnchor,
} from '@hsmlab/domain/hsm'
import { refuse } from '@hsmlab/pkcs11'
import { ClientProof, clientStatement, ListenerIdentity, listenerStatement } from '@hsmlab/protocol'
import type { Admission } from '../channel/channel-server.ts'
import type { ClientCertificate } from '../channel/proxy-channel.ts'
import type { HsmCore } from '../device/hsm-core.ts'
import { listenerIdentity } from './listener-operations.ts'
import { approvedCaller, commitApproved } from './quorum-tokens.ts'
import type { Handler } from './handler.ts'
import { whenSettled } from './when-settled.ts'

type Identity = Readonly<{ clusterId: string; hsmId: string }>

const chainsTo = (core: HsmCore, anchors: ReadonlyArray<TrustAnchor>, certificates: string, micros: number): boolean =>
  anchors.some(({ certificate }) => E.isRight(core.certificates.verifyClient(certificates, certificate, micros)))

const isTrustedNow = (core: HsmCore, client: ClientCertificate | undefined): boolean =>
  client !== undefined &&
  chainsTo(core, mtlsPolicyOf(core.log.state).anchors, client.certificates, core.clock.wallMicros())

/** A certificate that has expired since its handshake keeps its connection. */
const staysTrusted = (core: HsmCore, anchors: ReadonlyArray<TrustAnchor>, client: ClientCertificate | undefined) =>
  client !== undefined &&
  [client.provedAtMicros, core.clock.wallMicros()].some((micros) =>
    chainsTo(core, anchors, client.certificates, micros),
  )

/** The client's own key has signed the statement, or the TLS listener's key has for a program on the network. */
const isProved = (core: HsmCore, { certificates, signature }: ClientProof, statement: Uint8Array): boolean => {
  const isSigned = (signer: string, message: Uint8Array): boolean =>
    core.certificates.verifySignature(signer, message, fromBase64(signature))
  if (isSigned(certificates, statement)) return true
  const listener = listenerIdentity(core)
  return E.isRight(listener) && isSigned(listener.right.certificates, listenerStatement(statement, certificates))
}

/**
 * Admits or refuses a client by its first handshake message. The signature covers the client's ephemeral key, so a replayed message gives
 * no access.
 */
export const admission = (
  core: HsmCore,
  { clusterId, hsmId }: Identity,
  payload: Uint8Array,
  ephemeralKey: Uint8Array,
): Admission => {
  const proof = payload.length === 0 ? undefined : ClientProof.decode(parseJsonBytes(payload))
  const statement = utf8Bytes(clientStatement(clusterId, hsmId, toBase64(ephemeralKey)))
  const client =
    proof !== undefined && E.isRight(proof) && isProved(core, proof.right, statement)
      ? { certificates: proof.right.certificates, provedAtMicros: core.clock.wallMicros() }
      : undefined
  if (mtlsPolicyOf(core.log.state).level === 'none' || isTrustedNow(core, client)) return E.right(client)
  const identity = listenerIdentity(core)
  return E.left(utf8Bytes(E.isLeft(identity) ? '' : JSON.stringify(ListenerIdentity.encode(identity.right))))
}

/** Needs no login ("List trust anchors with CloudHSM CLI"). */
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

/** Closes the connections that depended on the anchor once the change is durable ("Deregister a trust anchor with CloudHSM CLI"). */
export const deregisterTrustAnchor: Handler<'deregisterTrustAnchor'> = async (core, session, request) => {
  const before = mtlsPolicyOf(core.log.state).anchors
  const decision = decideDeregisterTrustAnchor(core.log.state, approvedCaller(core, session), request)
  const committed = await commitApproved(core, session, decision)
  const { anchors } = mtlsPolicyOf(core.log.state)
  const hasLostTrust = (client: ClientCertificate | undefined): boolean =>
    staysTrusted(core, before, client) && !staysTrusted(core, anchors, client)
  if (E.isRight(committed)) core.closeChannels(hasLostTrust, session.channel)
  return committed
}

/** Closes the connections of clients without a trusted certificate once the new level is durable. */
export const setMtlsLevel: Handler<'setMtlsLevel'> = async (core, session, request) => {
  const isMutual = isTrustedNow(core, core.certificateOf(session.channel))
  const decision = decideSetMtlsLevel(core.log.state, approvedCaller(core, session), request, isMutual)
  const committed = await commitApproved(core, session, decision)
  const { anchors, level } = mtlsPolicyOf(core.log.state)
  if (E.isRight(committed) && level === 'cluster') {
    core.closeChannels((client) => !staysTrusted(core, anchors, client), session.channel)
  }
  return committed
}
