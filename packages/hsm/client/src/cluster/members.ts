import * as E from 'fp-ts/lib/Either.js'
import type { Member, Membership } from '@hsmlab/protocol'
import { ABSENT_MILLIS } from '../limits.ts'
import { ask } from '../link/ask.ts'
import { connectLink } from '../link/connect-link.ts'
import { closeLink, type LinkEvents, createLink } from '../link/link.ts'
import type { Cluster, Link } from '../state.ts'
import { trustFailureText } from '../trust/trust-failure.ts'
import { verifyMembership } from '../trust/verify-membership.ts'
import { notifyWaiters } from './waiters.ts'

/** Callbacks for HSMs that join or leave the cluster. */
export interface MemberEvents extends LinkEvents {
  readonly joined: (link: Link) => void
  readonly left: (link: Link) => void
}

export const startConnecting = (cluster: Cluster, link: Link, events: MemberEvents): void => {
  void connectLink(cluster, link, events, (membership) => applyMembership(cluster, membership, events)).then(() =>
    notifyWaiters(cluster),
  )
}

/**
 * Applies a new membership: connects to new HSMs and disconnects from removed ones. An older version changes nothing, so a replayed
 * document has no effect. The caller has verified the document.
 */
export const applyMembership = (cluster: Cluster, membership: Membership, events: MemberEvents): void => {
  if (cluster.closed) return
  if (membership.clusterId !== (cluster.clusterId ?? membership.clusterId)) return
  if (membership.version <= (cluster.membership?.version ?? -1)) return
  const before = new Map(cluster.links.map((link) => [link.member.hsmId, link]))
  const joined: Link[] = []
  const linkTo = (member: Member): Link => {
    const known = before.get(member.hsmId)
    if (known !== undefined) return known
    const link = createLink(cluster, member, events)
    before.set(member.hsmId, link)
    joined.push(link)
    return link
  }
  const links = membership.members.map(linkTo)
  const left = cluster.links.filter((link) => !links.includes(link))
  cluster.clusterId = membership.clusterId
  cluster.membership = membership
  cluster.links = [...new Set(links)]
  cluster.env.logger.log('info', 'membership learned', {
    clusterId: membership.clusterId,
    version: membership.version,
    members: cluster.links.length,
  })
  // Calls pending on a removed HSM fail over immediately, so that HSM must already be gone from every list.
  for (const link of left) {
    events.left(link)
    closeLink(link, events)
  }
  for (const link of joined) {
    events.joined(link)
    startConnecting(cluster, link, events)
  }
  notifyWaiters(cluster)
}

/** Gets the newer membership that an HSM has announced. */
export const askMembership = async (cluster: Cluster, link: Link, events: MemberEvents): Promise<void> => {
  if (link.asksMembership) return
  link.asksMembership = true
  const answer = await ask(cluster, link, 'membership', {}, { session: 0, silenceTimeout: ABSENT_MILLIS })
  link.asksMembership = false
  if (E.isLeft(answer)) return
  const { env, settings } = cluster
  const membership = verifyMembership(env.engine, settings.controllerKey, answer.right)
  if (E.isRight(membership)) {
    env.clusters?.learn(membership.right, answer.right)
    return applyMembership(cluster, membership.right, events)
  }
  env.logger.log('warn', 'membership refused', { hsmId: link.member.hsmId, why: trustFailureText(membership.left) })
}
