/*
 * A client needs a membership to find its first HSM, and only the controller lists the clusters. Asking on demand would tie each start of
 * a client to the controller. So a service follows the list by long polling, and stores each change before it uses it (P10).
 *
 * The stored list is verified like a response. The controller's first response replaces it entirely, because the data folder may have
 * been restored meanwhile. From then on, the version of a membership only increases, whether the controller or an HSM reports it.
 */
import * as E from 'fp-ts/lib/Either.js'
import { decodeJson, fromBase64, utf8Bytes } from '@hsmlab/base'
import type { Primitives } from '@hsmlab/crypto'
import {
  type HasClock,
  type HasLastKnown,
  inTime,
  LONG_POLL_MILLIS,
  type Requests,
  sleep,
  subject,
} from '@hsmlab/ports'
import {
  ClusterMemberships,
  type Membership,
  MembershipsRequest,
  type SignedMembership,
  subjects,
  trustAnchorStatement,
} from '@hsmlab/protocol'
import { readBytes } from './json.ts'
import { CONNECT_MILLIS } from './limits.ts'
import { verifyMembership } from './trust/verify-membership.ts'

type ListedCluster = Readonly<{
  membership: Membership
  signed: SignedMembership
  trustAnchor: NonNullable<ClusterMemberships['trustAnchors']>[number] | undefined
  /** The membership comes from an earlier process. */
  isStored: boolean
}>

/** The initialized clusters by id, in order of creation, and the CIDR blocks of their own subnets. */
type ClusterList = Readonly<{ clusters: ReadonlyMap<string, ListedCluster>; subnets: ReadonlyArray<string> }>

/** The clusters of an instance, as far as one service knows them. */
export interface ClusterFollower {
  /** `undefined` if the controller has not responded, and no cluster is stored. */
  readonly list: () => ClusterList | undefined
  /** Asks the controller now. Waits up to `millis`, but only briefly for a controller that has missed its last request. */
  readonly refresh: (millis?: number) => Promise<void>
  /** Takes a verified membership from an HSM. It never adds a cluster, because an HSM may outlive the deletion of its cluster. */
  readonly learn: (membership: Membership, signed: SignedMembership) => void
  readonly close: () => void
}

type FollowerEnv = HasClock & HasLastKnown & Readonly<{ bus: Requests; engine: Primitives }>

const STORED_NAME = 'clusters'
const SILENT_WAIT_MILLIS = 50
/** The shortest interval between polls that bring no change. */
const POLL_MILLIS_MIN = 200

/**
 * Leaves out all entries that the controller has not signed. A response with such an entry removes nothing from `before`, and is
 * `undefined` if no cluster remains. Documents that `before` has are not verified again.
 */
const verifiedList = (
  engine: Primitives,
  controllerKey: Uint8Array,
  { memberships, trustAnchors = [], subnets = [] }: ClusterMemberships,
  { before, isStored }: Readonly<{ before: ClusterList | undefined; isStored: boolean }>,
): ClusterList | undefined => {
  const byDocument = new Map([...(before?.clusters.values() ?? [])].map((known) => [known.signed.document, known]))
  const anchors = trustAnchors.filter(({ clusterId, certificate, signature }) =>
    engine.ed25519.verify(controllerKey, trustAnchorStatement(clusterId, certificate), fromBase64(signature)),
  )
  const clusters = new Map<string, ListedCluster>()
  for (const received of memberships) {
    const same = byDocument.get(received.document)
    const verified = same === undefined ? verifyMembership(engine, controllerKey, received) : E.right(same.membership)
    if (E.isLeft(verified)) continue
    const { clusterId, version } = verified.right
    const known = before?.clusters.get(clusterId)
    const isOutdated = known !== undefined && !known.isStored && known.membership.version > version
    const newest = isOutdated ? known : (same ?? { membership: verified.right, signed: received })
    const keepsAnchor = known?.isStored === false || anchors.length < trustAnchors.length
    const trustAnchor =
      anchors.find((anchor) => anchor.clusterId === clusterId) ?? (keepsAnchor ? known?.trustAnchor : undefined)
    clusters.set(clusterId, { ...newest, trustAnchor, isStored })
  }
  if (clusters.size === memberships.length) return { clusters, subnets }
  const merged = new Map([...(before?.clusters ?? []), ...clusters])
  return merged.size === 0 ? undefined : { clusters: merged, subnets }
}

const textOf = ({ clusters, subnets }: ClusterList): string => {
  const memberships = [...clusters.values()].map(({ signed }) => signed)
  const trustAnchors = [...clusters.values()].flatMap(({ trustAnchor }) => trustAnchor ?? [])
  return JSON.stringify(ClusterMemberships.encode({ memberships, trustAnchors, subnets }))
}

const storedList = ({ engine, lastKnown }: FollowerEnv, controllerKey: Uint8Array): ClusterList | undefined => {
  const stored = decodeJson(ClusterMemberships, lastKnown.get(STORED_NAME) ?? '')
  const list = stored && verifiedList(engine, controllerKey, stored, { before: undefined, isStored: true })
  return list?.clusters.size === 0 ? undefined : list
}

/** `controllerKey`: the controller's raw Ed25519 public key. */
export const followClusters = (env: FollowerEnv, controllerKey: Uint8Array): ClusterFollower => {
  const { bus, clock, engine, lastKnown } = env
  let list = storedList(env, controllerKey)
  /** The length of the controller's log at its last response. */
  let position: number | undefined
  let [isSilent, isClosed] = [false, false]

  const update = (next: ClusterList): void => {
    if (!isClosed) lastKnown.set(STORED_NAME, textOf(next))
    list = next
  }

  const ask = async (heldAt?: number): Promise<void> => {
    const positionBefore = position
    const trustAnchorsBut = [...(list?.clusters ?? [])].flatMap(([id, { trustAnchor, isStored }]) =>
      trustAnchor === undefined || isStored ? [] : [id],
    )
    const request = MembershipsRequest.encode({ trustAnchorsBut, ...(heldAt !== undefined && { heldAt }) })
    const millis = CONNECT_MILLIS + (heldAt === undefined ? 0 : LONG_POLL_MILLIS)
    const reply = await bus.request(subject(subjects.memberships), utf8Bytes(JSON.stringify(request)), millis)
    const answer = E.isRight(reply) ? readBytes(ClusterMemberships, reply.right) : undefined
    isSilent = answer === undefined
    if (answer === undefined) return
    const isOvertaken = position !== positionBefore && (answer.position ?? 0) < (position ?? 0)
    if (isOvertaken) return
    const next = verifiedList(engine, controllerKey, answer, { before: list, isStored: false })
    if (next === undefined) return
    position = answer.position
    update(next)
  }

  const follow = async (): Promise<void> => {
    while (!isClosed) {
      const [before, nextAt] = [position, clock.monotonicMillis() + POLL_MILLIS_MIN]
      await ask(isSilent ? undefined : position)
      const rest = nextAt - clock.monotonicMillis()
      if (position === before && rest > 0 && !isClosed) await sleep(clock, rest)
    }
  }
  void follow()

  return {
    list: () => list,
    refresh: (millis = CONNECT_MILLIS) => inTime(clock, isSilent && list ? SILENT_WAIT_MILLIS : millis, ask()),
    learn: (membership, signed) => {
      const known = list?.clusters.get(membership.clusterId)
      if (list === undefined || known === undefined || membership.version <= known.membership.version) return
      const newer = { ...known, membership, signed, isStored: false }
      update({ ...list, clusters: new Map(list.clusters).set(membership.clusterId, newer) })
    },
    close: () => {
      isClosed = true
    },
  }
}
