import { countedApplications } from './application/call-counts.ts'
import { abandonCalls, callLost, callReplied, retryParked } from './application/calls.ts'
import { linkJoined, linkLeft, linkOpened, restoreSessions } from './application/members-changed.ts'
import { openApplication } from './application/open-application.ts'
import { bootstrap, needsBootstrap } from './cluster/bootstrap.ts'
import { lookForFullDisks } from './cluster/full-disks.ts'
import { certifyListener, greetHsms } from './cluster/greet-hsms.ts'
import { askMembership, type MemberEvents, startConnecting, applyMembership } from './cluster/members.ts'
import { anyAlive, isReachable, mayConnect } from './cluster/reach.ts'
import { notifyWaiters } from './cluster/waiters.ts'
import { startTicker } from './cluster/ticker.ts'
import type { ClusterClient, ClusterSettings, HsmConnection } from './api.ts'
import { BEAT_MILLIS, KEEP_ALIVE_MILLIS, RECONNECT_BACKOFF, TICK_MILLIS } from './limits.ts'
import { needsConnection } from './link/connect-link.ts'
import { beat, closeLink, tickLink } from './link/link.ts'
import { operationsOf, trafficOf } from './link/traffic.ts'
import type { ClientEnv, Cluster, Link } from './state.ts'

const newCluster = (env: ClientEnv, settings: ClusterSettings): Cluster => ({
  env,
  settings,
  clusterId: settings.clusterId,
  membership: undefined,
  links: [],
  applications: new Set(),
  callCounts: new Map(),
  parked: [],
  calls: 0,
  highestStamp: undefined,
  lastChangedAt: 0,
  now: env.clock.monotonicMillis(),
  awakeSince: env.clock.monotonicMillis(),
  waiters: [],
  isIdle: false,
  bootstrapping: false,
  bootstrapAt: 0,
  fullDisks: { hsmIds: [], askAt: 0 },
  bootstrapWait: RECONNECT_BACKOFF.first,
  closed: false,
})

const eventsOf = (cluster: Cluster, wake: () => void): MemberEvents => {
  const events: MemberEvents = {
    replied: (request, reply) => (request._tag === 'call' ? callReplied(request, reply) : request.resolve({ reply })),
    lost: (request, loss) => (request._tag === 'call' ? callLost(request, loss) : request.resolve({ loss })),
    opened: (link) => {
      linkOpened(cluster, link)
      notifyWaiters(cluster)
    },
    membershipChanged: (link) => {
      wake()
      void askMembership(cluster, link, events)
    },
    joined: (link) => linkJoined(cluster, link),
    left: (link) => linkLeft(cluster, link),
  }
  return events
}

/** The longest gap between two ticks that counts as HSM silence. A longer gap means that this process was suspended. */
const AWAKE_MILLIS_MAX = 2 * TICK_MILLIS

/** True if a heartbeat to the HSM is due. `ticks`: the number of ticks so far. */
const isBeatDue = ({ silence }: Link, ticks: number): boolean =>
  ticks % ((silence > BEAT_MILLIS ? BEAT_MILLIS : KEEP_ALIVE_MILLIS) / TICK_MILLIS) === 0

const tick = (cluster: Cluster, events: MemberEvents, ticks: number): void => {
  const now = cluster.env.clock.monotonicMillis()
  const elapsed = Math.min(now - cluster.now, AWAKE_MILLIS_MAX)
  cluster.now = now
  for (const link of cluster.links) {
    tickLink(cluster, link, elapsed, events)
    if (!cluster.isIdle && isBeatDue(link, ticks)) beat(cluster, link)
    if (needsConnection(cluster, link)) startConnecting(cluster, link, events)
  }
  if (!anyAlive(cluster)) cluster.awakeSince = now
  lookForFullDisks(cluster)
  if (needsBootstrap(cluster)) void bootstrap(cluster, (membership) => applyMembership(cluster, membership, events))
  restoreSessions(cluster)
  retryParked(cluster)
  notifyWaiters(cluster)
}

const connectionOf = (cluster: Cluster, link: Link): HsmConnection => ({
  hsmId: link.member.hsmId,
  availabilityZone: link.member.availabilityZone,
  connected: link.alive,
  isReachable: isReachable(link),
  isConnecting: anyAlive(cluster) && mayConnect(cluster, link),
  isRefused: link.refusal !== undefined,
  serving: link.alive && link.serving,
  silence: link.silence,
  outstanding: link.pending.size,
  droppedFrames: link.drops.count(),
  traffic: trafficOf(link.traffic),
  operations: () => operationsOf(link.traffic),
})

const closeCluster = async (
  cluster: Cluster,
  events: MemberEvents,
  applications: ReadonlyArray<() => Promise<void>>,
) => {
  const closed = Promise.all(applications.map((close) => close()))
  if (cluster.env.isDiscarding?.() !== true) await closed
  cluster.closed = true
  for (const application of cluster.applications) abandonCalls(application)
  for (const link of cluster.links) closeLink(link, events)
  notifyWaiters(cluster)
}

/**
 * Connects to all HSMs of a cluster, as CloudHSM's client SDK 5 does, and stays connected ("AWS CloudHSM Client SDK
 * 5"). It returns at once and connects in the background; calls wait up to 10 s for the connection. The customer's CA
 * must have signed the HSMs' certificates, and the controller the membership.
 */
export const connectCluster = (env: ClientEnv, settings: ClusterSettings): ClusterClient => {
  const cluster = newCluster(env, settings)
  const events = eventsOf(cluster, () => ticker.wake())
  const open = new Set<() => Promise<void>>()
  let ticks = 0
  const ticker = startTicker(cluster, () => {
    tick(cluster, events, ticks)
    ticks += 1
  })

  return {
    clusterId: () => cluster.clusterId,
    connections: () => cluster.links.map((link) => connectionOf(cluster, link)),
    applications: () => countedApplications(cluster),
    openApplication: (name, options) => {
      ticker.wake()
      const application = openApplication(cluster, name, options)
      const close = async (): Promise<void> => {
        await application.close()
        open.delete(close)
      }
      open.add(close)
      return { ...application, close }
    },
    greetHsms: (isEnough, millis) => {
      ticker.wake()
      return greetHsms(cluster, isEnough, millis)
    },
    certifyListener: () => {
      ticker.wake()
      return certifyListener(cluster)
    },
    close: async () => {
      await closeCluster(cluster, events, [...open])
      ticker.stop()
    },
  }
}
