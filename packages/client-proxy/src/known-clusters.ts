import * as E from 'fp-ts/lib/Either.js'
import type { ClusterDirectory, KnownAddress } from '@hsmlab/domain'
import { type Base64, fromBase64, parseJson, parseJsonBytes, utf8Bytes } from '@hsmlab/event-sourcing'
import { type HasBus, type HasClock, type HasCryptoEngine, sleep, subject } from '@hsmlab/ports'
import { ClusterMemberships, Membership, subjects, trustAnchorStatement, TrustAnchorsRequest } from '@hsmlab/protocol'

/** The initialized clusters in order of creation, and the addresses that their HSMs have had since this process started. */
export type KnownClusters = ClusterDirectory &
  Readonly<{
    /** False if the controller has never responded. The lists are then empty. */
    hasAnswered: boolean
    /** Each cluster's customer CA as PEM. */
    customerCas: ReadonlyMap<string, string>
    /** The CIDR blocks of the clusters' subnets, except the default ones. */
    subnets: ReadonlyArray<string>
  }>

const REQUEST_MILLIS = 1000
/** How long to wait for the controller's first response, because it may still be starting. */
const TIMEOUT_MILLIS = 10_000
const PAUSE_MILLIS = 200
const ADDRESSES_MAX = 4096

/**
 * Queries the controller and caches its last response, so that programs can use their keys while the controller is down. Waits for the
 * controller only if it has never responded, and `waits` is true.
 */
export const rememberClusters = (
  { bus, clock, engine }: HasBus & HasCryptoEngine & HasClock,
  controllerKey: Uint8Array,
): ((waits?: boolean, millis?: number) => Promise<KnownClusters>) => {
  const customerCas = new Map<string, string>()
  let named: ReadonlyArray<string> | undefined
  let addresses: ReadonlyArray<KnownAddress> = []
  let subnets: ReadonlyArray<string> = []

  const isSigned = (message: Uint8Array, signature: Base64): boolean =>
    engine.ed25519.verify(controllerKey, message, fromBase64(signature))

  const ask = async (millis: number): Promise<void> => {
    const question = JSON.stringify(TrustAnchorsRequest.encode({ trustAnchorsBut: [...customerCas.keys()] }))
    const reply = await bus.request(subject(subjects.memberships), utf8Bytes(question), millis)()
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
      !present.some((one) => one.address === address && one.clusterId === clusterId)
    const gone = addresses.filter(isEarlier).map((known) => ({ ...known, isGone: true }))
    addresses = [...present, ...gone].slice(0, ADDRESSES_MAX)
    named = ids
    subnets = answer.right.subnets ?? []
  }

  return async (waits = true, millis = REQUEST_MILLIS) => {
    const begin = clock.monotonicMillis()
    for (;;) {
      await ask(millis)
      const hasAnswered = named !== undefined
      if (hasAnswered || !waits || clock.monotonicMillis() - begin > TIMEOUT_MILLIS)
        return { hasAnswered, ids: named ?? [], addresses, customerCas, subnets }
      await sleep(clock, PAUSE_MILLIS)
    }
  }
}
