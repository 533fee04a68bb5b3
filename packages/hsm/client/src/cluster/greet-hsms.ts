import * as E from 'fp-ts/lib/Either.js'
import type { ListenerIdentity } from '@hsmlab/protocol'
import type { ClientResult, GreetedHsm } from '../api.ts'
import { unreachableFailure } from '../failure.ts'
import { ABSENT_MILLIS } from '../limits.ts'
import { ask, type AskResult } from '../link/ask.ts'
import type { Cluster, Link } from '../state.ts'
import { lastKnown } from './bootstrap.ts'
import { isReachable, isReachSettled } from './reach.ts'
import { notifyWaiters, waitUntil } from './waiters.ts'

const askIdentity = (cluster: Cluster, link: Link): Promise<AskResult<ListenerIdentity>> =>
  ask(cluster, link, 'certifyDoor', {}, { session: 0, silenceTimeout: ABSENT_MILLIS })

/** All HSMs have the cluster's key, so the first response is enough. An HSM that refuses this client has sent it with the refusal. */
export const certifyListener = async (cluster: Cluster): ClientResult<ListenerIdentity> => {
  let why = unreachableFailure(cluster)
  for (const link of cluster.links.filter(({ alive }) => alive)) {
    const answer = await askIdentity(cluster, link)
    if (E.isRight(answer)) return answer
    why = answer.left.failure
  }
  const refusal = cluster.links.find((link) => link.refusal !== undefined)?.refusal
  return refusal === undefined ? E.left(why) : E.right(refusal)
}

/** An open channel is no proof for a client with a certificate, because the certificate may have expired since the handshake. */
const askPolicies = (cluster: Cluster): ReadonlyMap<Link, ListenerIdentity> => {
  const answers = new Map<Link, ListenerIdentity>()
  const askOne = async (link: Link): Promise<void> => {
    const answer = await askIdentity(cluster, link)
    if (E.isRight(answer)) answers.set(link, answer.right)
    notifyWaiters(cluster)
  }
  for (const link of cluster.links) if (link.alive) void askOne(link)
  return answers
}

/** A link outlives the deletion of its HSM until another HSM announces that. The controller's list may be ahead. */
const isDeleted = (cluster: Cluster, { member }: Link): boolean => {
  const { membership } = cluster
  const known = membership && lastKnown(cluster, membership.clusterId)
  if (membership === undefined || known === undefined || known.version <= membership.version) return false
  return !known.members.some(({ hsmId }) => hsmId === member.hsmId)
}

/**
 * Reports the HSMs as a client that starts now would find them. Resolves as soon as `isEnough` accepts the list, when every HSM has had
 * its time to respond and at least one did, or after `millis`.
 */
export const greetHsms = async (
  cluster: Cluster,
  isEnough: (hsms: ReadonlyArray<GreetedHsm>) => boolean,
  millis: number,
): Promise<ReadonlyArray<GreetedHsm>> => {
  const hasCertificate = cluster.settings.credentials !== undefined
  const earlier = new Set(cluster.links.map(({ refusal }) => refusal))
  for (const link of cluster.links) if (link.refusal !== undefined) link.connectAt = 0
  const known = new Map(cluster.links.filter(({ alive }) => alive).map((link) => [link, link.generation]))
  const answers = hasCertificate ? askPolicies(cluster) : undefined

  const greeted = (link: Link): GreetedHsm => {
    const address = link.member.eniIp
    if (isDeleted(cluster, link)) return { address, isReachable: false }
    const mtls = earlier.has(link.refusal) ? answers?.get(link)?.mtls : link.refusal?.mtls
    if (mtls !== undefined) return { address, isReachable: true, mtls }
    const awaitsPolicy = hasCertificate && known.get(link) === link.generation
    return { address, isReachable: isReachable(link) && !awaitsPolicy }
  }
  const isAwaited = (link: Link): boolean =>
    !greeted(link).isReachable && (isReachable(link) || link.refusal !== undefined)
  const isComplete = (): boolean => {
    const hsms = cluster.links.map(greeted)
    if (isEnough(hsms)) return true
    if (cluster.membership !== undefined && hsms.every((hsm) => hsm.isReachable)) return true
    return hsms.some((hsm) => hsm.isReachable) && isReachSettled(cluster) && !cluster.links.some(isAwaited)
  }
  if (millis > 0) await waitUntil(cluster, isComplete, cluster.now + millis)
  return cluster.links.map(greeted)
}
