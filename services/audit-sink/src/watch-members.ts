import * as E from 'fp-ts/lib/Either.js'
import { fromBase64, parseJson, parseJsonBytes, utf8Bytes } from '@hsmlab/base'
import type { HsmId } from '@hsmlab/domain'
import { type HasBus, type HasClock, type HasCryptoEngine, LONG_POLL_MILLIS, subject } from '@hsmlab/ports'
import {
  ClusterMemberships,
  FormerHsms,
  Membership,
  MembershipsRequest,
  type SignedMembership,
  subjects,
} from '@hsmlab/protocol'
import { type FollowedHsm, REQUEST_MILLIS } from './hsm-follower.ts'

type WatchOptions = Readonly<{
  /** The raw Ed25519 public key that verifies memberships. */
  controllerKey: Uint8Array
  /** The minimum time between two requests that bring no change. */
  periodMillis: number
  /** Called once for each HSM. */
  onMember: (hsm: FollowedHsm) => void
}>

export interface MemberWatch {
  /** Asks the controller for the current members. */
  readonly refresh: () => Promise<void>
  /** Whether the controller did not reply to the last request. */
  readonly isSilent: () => boolean
  readonly close: () => void
}

const hsmsIn = (document: unknown) => {
  const [membership, former] = [Membership.decode(document), FormerHsms.decode(document)]
  if (E.isRight(membership)) {
    const { clusterId, members } = membership.right
    return members.map((hsm) => ({ ...hsm, clusterId, standing: 'member' as const }))
  }
  return (E.isRight(former) ? former.right.formerHsms : []).map((hsm) => ({
    ...hsm,
    standing: hsm.isDecommissioned ? ('decommissioned' as const) : ('former' as const),
  }))
}

/**
 * Reports the members and former members that the controller has signed. Invalid ones are ignored: anybody can send a reply.
 * An HSM can be created and deleted within one period, so the controller holds a request until its log changes.
 */
export const watchMembers = (
  { bus, clock, engine }: HasBus & HasClock & HasCryptoEngine,
  { controllerKey, periodMillis, onMember }: WatchOptions,
): MemberWatch => {
  const known = new Map<HsmId, string>()
  let [isSilent, isClosed] = [false, false]

  const report = ({ document, signature }: SignedMembership): void => {
    const added = hsmsIn(parseJson(document)).filter(({ hsmId }) => !known.has(hsmId))
    if (added.length === 0 || !engine.ed25519.verify(controllerKey, utf8Bytes(document), fromBase64(signature))) return
    for (const { hsmId, clusterId, availabilityZone, identityKey, standing } of added) {
      known.set(hsmId, clusterId)
      onMember({ hsmId, clusterId, availabilityZone, identityKey: fromBase64(identityKey), standing })
    }
  }

  /** Returns the length of the controller's log. `heldAt`: the controller waits while its log has this length. */
  const ask = async (heldAt?: number): Promise<number | undefined> => {
    const trustAnchorsBut = [...new Set(known.values())]
    const request = MembershipsRequest.encode({
      trustAnchorsBut,
      withFormer: true,
      ...(heldAt !== undefined && { heldAt }),
    })
    const millis = REQUEST_MILLIS + (heldAt === undefined ? 0 : LONG_POLL_MILLIS)
    const reply = await bus.request(subject(subjects.memberships), utf8Bytes(JSON.stringify(request)), millis)
    isSilent = E.isLeft(reply)
    const decoded = ClusterMemberships.decode(E.isRight(reply) ? parseJsonBytes(reply.right) : undefined)
    if (isClosed || E.isLeft(decoded)) return undefined
    const { memberships, former, position } = decoded.right
    for (const signed of former === undefined ? memberships : [...memberships, former]) report(signed)
    return position
  }

  const watch = async (before?: number): Promise<void> => {
    const nextAt = clock.monotonicMillis() + periodMillis
    const position = await ask(before)
    if (isClosed) return
    const hasChanged = position !== undefined && position !== before
    const rest = hasChanged ? 0 : nextAt - clock.monotonicMillis()
    if (rest > 0) cancel = clock.after(rest, () => void watch(position))
    else void watch(position)
  }
  let cancel = clock.after(0, () => void watch())

  return {
    refresh: async () => void (await ask()),
    isSilent: () => isSilent,
    close: () => {
      isClosed = true
      cancel()
    },
  }
}
