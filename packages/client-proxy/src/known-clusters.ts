import * as E from 'fp-ts/lib/Either.js'
import { type Base64, fromBase64, parseJson, parseJsonBytes, utf8Bytes } from '@hsmlab/event-sourcing'
import { type HasBus, type HasClock, type HasCryptoEngine, sleep, subject } from '@hsmlab/ports'
import { ClusterMemberships, Membership, subjects, trustAnchorStatement, TrustAnchorsWanted } from '@hsmlab/protocol'

/** What the controller vouches for. */
export type KnownClusters = Readonly<{
  /** Ids of the initialized clusters, in the order of their creation; `undefined`: the controller has never answered. */
  ids: () => Promise<ReadonlyArray<string> | undefined>
  /** The customer's CA of a cluster, as PEM: what a client without settings trusts. */
  customerCa: (clusterId: string) => Promise<string | undefined>
}>

const REQUEST_MILLIS = 1000
/** A controller that was never heard may be starting. */
const TIMEOUT_MILLIS = 10_000
const PAUSE_MILLIS = 200

/**
 * Asks the controller. While it is away, what it named last holds: programs use their keys without it. Where it never
 * named any, it is waited for.
 */
export const rememberClusters = (
  { bus, clock, engine }: HasBus & HasCryptoEngine & HasClock,
  controllerKey: Uint8Array,
): KnownClusters => {
  const customerCas = new Map<string, string>()
  let named: ReadonlyArray<string> | undefined

  const isSigned = (message: Uint8Array, signature: Base64): boolean =>
    engine.ed25519.verify(controllerKey, message, fromBase64(signature))

  const ask = async (): Promise<void> => {
    const question = JSON.stringify(TrustAnchorsWanted.encode({ trustAnchorsBut: [...customerCas.keys()] }))
    const reply = await bus.request(subject(subjects.memberships), utf8Bytes(question), REQUEST_MILLIS)()
    const answer = ClusterMemberships.decode(E.isRight(reply) ? parseJsonBytes(reply.right) : undefined)
    if (E.isLeft(answer)) return
    for (const { clusterId, certificate, signature } of answer.right.trustAnchors ?? []) {
      if (isSigned(trustAnchorStatement(clusterId, certificate), signature)) customerCas.set(clusterId, certificate)
    }
    named = answer.right.memberships.flatMap(({ document, signature }) => {
      const membership = Membership.decode(parseJson(document))
      return E.isRight(membership) && isSigned(utf8Bytes(document), signature) ? [membership.right.clusterId] : []
    })
  }

  const ids: KnownClusters['ids'] = async () => {
    const begin = clock.monotonicMillis()
    for (;;) {
      await ask()
      if (named !== undefined || clock.monotonicMillis() - begin > TIMEOUT_MILLIS) return named
      await sleep(clock, PAUSE_MILLIS)
    }
  }

  return {
    ids,
    customerCa: async (clusterId) => {
      if (!customerCas.has(clusterId)) await ids()
      return customerCas.get(clusterId)
    },
  }
}
