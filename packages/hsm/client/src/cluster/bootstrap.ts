import * as E from 'fp-ts/lib/Either.js'
import { subject } from '@hsmlab/ports'
import { ClusterMemberships, type Membership, subjects } from '@hsmlab/protocol'
import { readBytes } from '../json.ts'
import { CONNECT_MILLIS, RECONNECT_BACKOFF } from '../limits.ts'
import { jittered } from '../link/connect-link.ts'
import type { Cluster } from '../state.ts'
import { trustFailureText } from '../trust/trust-failure.ts'
import { verifyHello } from '../trust/verify-hello.ts'
import { verifyMembership } from '../trust/verify-membership.ts'
import { anyAlive, isRefused } from './reach.ts'
import { notifyWaiters } from './waiters.ts'

const NO_BYTES = new Uint8Array(0)

/** Requests the membership from a configured address ("configure -a"). Any HSM of the cluster knows the others. */
const askAddress = async (cluster: Cluster, address: string): Promise<Membership | undefined> => {
  const { env, settings, clusterId } = cluster
  const answer = await env.bus.request(subject(subjects.helloAt(address)), NO_BYTES, CONNECT_MILLIS)
  if (E.isLeft(answer)) return undefined
  const trust = { engine: env.engine, certificates: env.certificates, ...settings }
  const hsm = verifyHello(trust, { clusterId, hsmId: undefined }, answer.right, env.clock.wallMicros())
  if (E.isRight(hsm)) return hsm.right.membership
  env.logger.log('warn', 'HSM failed verification', { address, why: trustFailureText(hsm.left) })
  return undefined
}

/** Returns `undefined` if the controller does not respond. */
export const askMemberships = async ({ env }: Cluster): Promise<ClusterMemberships | undefined> => {
  const answer = await env.bus.request(subject(subjects.memberships), NO_BYTES, CONNECT_MILLIS)
  return E.isRight(answer) ? readBytes(ClusterMemberships, answer.right) : undefined
}

/** The newest membership that this service has got from the controller or from any HSM. */
export const lastKnown = ({ env }: Cluster, clusterId: string): Membership | undefined =>
  env.clusters?.list()?.clusters.get(clusterId)?.membership

/** Requests the membership from the controller, for clients without an address. The cluster must be unambiguous. */
const askController = async (cluster: Cluster): Promise<Membership | undefined> => {
  const { env, settings, clusterId } = cluster
  if (env.clusters !== undefined && clusterId !== undefined) {
    await env.clusters.refresh()
    return lastKnown(cluster, clusterId)
  }
  const received = await askMemberships(cluster)
  const memberships = (received?.memberships ?? []).flatMap((signed) => {
    const verified = verifyMembership(env.engine, settings.controllerKey, signed)
    if (E.isRight(verified)) return [verified.right]
    env.logger.log('warn', 'membership refused', { why: trustFailureText(verified.left) })
    return []
  })
  if (clusterId !== undefined) return memberships.find((membership) => membership.clusterId === clusterId)
  return memberships.length === 1 ? memberships[0] : undefined
}

const newest = (memberships: ReadonlyArray<Membership | undefined>): Membership | undefined => {
  const [first, ...rest] = memberships.filter((membership) => membership !== undefined)
  // The configured HSMs must belong to one cluster. The first address decides which.
  return rest.reduce(
    (best, next) => (best && next.clusterId === best.clusterId && next.version > best.version ? next : best),
    first,
  )
}

export const needsBootstrap = (cluster: Cluster): boolean =>
  !cluster.bootstrapping && cluster.now >= cluster.bootstrapAt && !anyAlive(cluster) && !isRefused(cluster)

/**
 * Networks of different accounts and Regions may use the same addresses, so an HSM of another cluster may respond. The client then gets the
 * membership from the controller.
 */
const askAll = async (cluster: Cluster): Promise<Membership | undefined> => {
  const { settings, clusterId } = cluster
  const received = newest(await Promise.all(settings.servers.map((server) => askAddress(cluster, server))))
  // A deleted HSM may still run at its address, with a membership that lists it.
  if (received !== undefined) return newest([received, lastKnown(cluster, received.clusterId)])
  const isUnclear = settings.servers.length > 0 && clusterId === undefined
  return isUnclear ? undefined : askController(cluster)
}

/** Makes one attempt to get the membership. It runs again when no known HSM responds, because all of them may have been replaced. */
export const bootstrap = async (cluster: Cluster, learn: (membership: Membership) => void): Promise<void> => {
  cluster.bootstrapping = true
  const membership = await askAll(cluster)
  cluster.bootstrapping = false
  cluster.bootstrapAt = cluster.now + jittered(cluster, cluster.bootstrapWait)
  cluster.bootstrapWait =
    membership === undefined ? Math.min(cluster.bootstrapWait * 2, RECONNECT_BACKOFF.max) : RECONNECT_BACKOFF.max
  if (membership !== undefined) learn(membership)
  notifyWaiters(cluster)
}
