import * as E from 'fp-ts/lib/Either.js'
import { type Base64, fromBase64, parseJson, parseJsonBytes, utf8Bytes } from '@hsmlab/event-sourcing'
import { type HasBus, type HasClock, type HasCryptoEngine, sleep, subject } from '@hsmlab/ports'
import { ClusterMemberships, Membership, subjects, trustAnchorStatement, TrustAnchorsRequest } from '@hsmlab/protocol'

/** The address of an HSM. `isGone` is true if the HSM has left its cluster since this process started. */
type KnownAddress = Readonly<{ address: string; clusterId: string; isGone: boolean }>

/** The clusters and CAs that the controller has signed. */
export type KnownClusters = Readonly<{
  /** Returns the ids of the initialized clusters in order of creation, or `undefined` if the controller has never responded. */
  ids: () => Promise<ReadonlyArray<string> | undefined>
  /** Returns a cluster's customer CA as PEM. A client without settings trusts this CA. */
  customerCa: (clusterId: string) => Promise<string | undefined>
  /** Returns the addresses of the HSMs, in the order of the clusters. Does not wait for the controller's first response. */
  addresses: () => Promise<ReadonlyArray<KnownAddress>>
  /** Returns the addresses of a cluster's HSMs from the controller's last response, without a request. */
  lastAddresses: (clusterId: string | undefined) => ReadonlyArray<string>
}>

const REQUEST_MILLIS = 1000
/** How long to wait for the controller's first response, because it may still be starting. */
const TIMEOUT_MILLIS = 10_000
const PAUSE_MILLIS = 200
/** The steps of one program's start use the same response of the controller. */
const FRESH_MILLIS = 20
const ADDRESSES_MAX = 4096

/**
 * Queries the controller and caches its last response, so that programs can use their keys while the controller is down. Waits for the
 * controller only if it has never responded.
 */
export const rememberClusters = (
  { bus, clock, engine }: HasBus & HasCryptoEngine & HasClock,
  controllerKey: Uint8Array,
): KnownClusters => {
  const customerCas = new Map<string, string>()
  let named: ReadonlyArray<string> | undefined
  let addresses: ReadonlyArray<KnownAddress> = []
  let askedAt = -Infinity

  const isSigned = (message: Uint8Array, signature: Base64): boolean =>
    engine.ed25519.verify(controllerKey, message, fromBase64(signature))

  const ask = async (): Promise<void> => {
    const question = JSON.stringify(TrustAnchorsRequest.encode({ trustAnchorsBut: [...customerCas.keys()] }))
    const reply = await bus.request(subject(subjects.memberships), utf8Bytes(question), REQUEST_MILLIS)()
    askedAt = clock.monotonicMillis()
    const answer = ClusterMemberships.decode(E.isRight(reply) ? parseJsonBytes(reply.right) : undefined)
    if (E.isLeft(answer)) return
    for (const { clusterId, certificate, signature } of answer.right.trustAnchors ?? []) {
      if (isSigned(trustAnchorStatement(clusterId, certificate), signature)) customerCas.set(clusterId, certificate)
    }
    const memberships = answer.right.memberships.flatMap(({ document, signature }) => {
      const membership = Membership.decode(parseJson(document))
      return E.isRight(membership) && isSigned(utf8Bytes(document), signature) ? [membership.right] : []
    })
    const ids = memberships.map(({ clusterId }) => clusterId)
    const present = memberships.flatMap(({ clusterId, members }) =>
      members.map(({ eniIp }) => ({ address: eniIp, clusterId, isGone: false })),
    )
    const isEarlier = ({ address, clusterId }: KnownAddress): boolean =>
      ids.some((id) => id === clusterId) &&
      !present.some((one) => one.address === address && one.clusterId === clusterId)
    const gone = addresses.filter(isEarlier).map((known) => ({ ...known, isGone: true }))
    addresses = [...present, ...gone].slice(0, ADDRESSES_MAX)
    named = ids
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
    addresses: async () => {
      if (clock.monotonicMillis() - askedAt > FRESH_MILLIS) await ask()
      return addresses
    },
    lastAddresses: (id) =>
      addresses.flatMap(({ address, clusterId, isGone }) => (clusterId === id && !isGone ? [address] : [])),
    customerCa: async (clusterId) => {
      if (!customerCas.has(clusterId)) await ids()
      return customerCas.get(clusterId)
    },
  }
}
