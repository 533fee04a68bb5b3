import * as E from 'fp-ts/lib/Either.js'
import { allClusters, type Cluster, type ClusterReport, type Hsm, hsmsOf } from '@hsmlab/domain/cluster'
import type { AvailabilityZone, ClusterId, HsmId } from '@hsmlab/domain'
import { inTime } from '@hsmlab/ports'
import type { HsmCondition, HsmDescription } from '@hsmlab/protocol'
import type { ControllerEnv, ControllerSettings } from './controller-env.ts'
import type { ControllerLog } from './controller-log.ts'
import type { HsmNodes } from './hsm-nodes.ts'
import { isBroken, type Sighting, type Sightings } from './sightings.ts'

const REFRESH_MILLIS_MAX = 250
const REFRESH_ALL_MILLIS_MAX = 1000
/** A broken HSM is replaced at once. It is remembered for this long, so that CloudWatch and Prometheus can read the failure. */
const BROKEN_KEPT_MILLIS = 15_000
/** The state messages of an HSM that the controller has not heard from, and of a zeroized one. Stored logs have them as codes, so neither may change. */
export const [SILENT, ZEROIZED] = ['The HSM does not answer.', 'The HSM was zeroized.']

/** Conditions of a healthy HSM. Only the first HSM of a cluster has the first two. */
const WELL: ReadonlySet<HsmCondition> = new Set(['provisioned', 'initialized', 'serving'])

const whyUnwell = ({ description, silentMillis }: Sighting, { silenceMillis }: ControllerSettings) => {
  if (silentMillis >= silenceMillis) return SILENT
  if (description?.condition === 'stopped') return description.reason ?? 'The HSM cannot write its log.'
  if (description?.condition === 'failed') return description.reason ?? 'The storage of the HSM is damaged.'
  if (description?.condition === 'zeroized') return ZEROIZED
  return undefined
}

/** Changes in an HSM's condition that the log does not have yet. */
const reportsOn = (
  cluster: Cluster,
  { hsmId, state, creationFailed }: Hsm,
  sighting: Sighting,
  settings: ControllerSettings,
  at: number,
): ReadonlyArray<ClusterReport> => {
  if (creationFailed) return []
  const { clusterId } = cluster
  const { description } = sighting
  const reports: ClusterReport[] = []
  const reason = whyUnwell(sighting, settings)
  if (state === 'ACTIVE' && reason !== undefined) {
    reports.push({ type: 'ReportHsmDegraded', at, clusterId, hsmId, reason })
  }
  if (state === 'DEGRADED' && reason === undefined && description !== undefined && WELL.has(description.condition)) {
    reports.push({ type: 'ReportHsmRecovered', at, clusterId, hsmId })
  }
  return reports
}

export interface Watch {
  /** Polls a zone's hsm-node immediately. */
  readonly look: (zone: AvailabilityZone) => void
  /** Polls the ACTIVE HSMs that were last seen joining, as after a restart, and waits briefly for the answers. */
  readonly refreshJoining: () => Promise<void>
  /** Polls all hsm-nodes, and waits up to a second for the answers. */
  readonly refreshAll: () => Promise<void>
  readonly recentlyBroken: () => ReadonlyArray<HsmId>
  readonly stop: () => void
}

type WatchOptions = Readonly<{
  log: ControllerLog
  hsmNodes: HsmNodes
  sightings: Sightings
  settings: ControllerSettings
  /** Called after each answer or time-out of an hsm-node. */
  onSight: () => void
}>

/** Polls each hsm-node about its HSMs, and records changes in the log. */
export const watchHsmNodes = (
  { clock }: Pick<ControllerEnv, 'clock'>,
  { log, hsmNodes, sightings, settings, onSight }: WatchOptions,
): Watch => {
  const underWay = new Set<AvailabilityZone>()
  const again = new Set<AvailabilityZone>()
  const timers = new Map<AvailabilityZone, () => void>()
  const overtaken = new Set<ClusterId>()
  const brokenAt = new Map<HsmId, number>()
  let isStopped = false

  /**
   * Raises the membership version above that of an HSM. It runs once per cluster and start, so that two controllers cannot outbid each
   * other forever.
   */
  const overtake = async (clusterId: ClusterId, version: number): Promise<void> => {
    const submitted = await log.submit({ type: 'ReportNewerMembership', at: log.now(), clusterId, version })
    if (E.isRight(submitted)) overtaken.add(clusterId)
  }

  const report = async (zone: AvailabilityZone): Promise<void> => {
    for (const cluster of allClusters(log.durable().plane)) {
      for (const hsm of hsmsOf(cluster).filter(({ place }) => place.availabilityZone === zone)) {
        if (hsm.state !== 'DELETE_IN_PROGRESS' && isBroken(sightings.of(hsm.hsmId)))
          brokenAt.set(hsm.hsmId, clock.monotonicMillis())
        const { membershipVersion = 0 } = sightings.of(hsm.hsmId)
        const own = log.speculative().clusters[cluster.clusterId]?.membership.version ?? Infinity
        if (membershipVersion > own && !overtaken.has(cluster.clusterId))
          await overtake(cluster.clusterId, membershipVersion)
        const reports = reportsOn(cluster, hsm, sightings.of(hsm.hsmId), settings, log.now())
        // A report that is refused or not stored is derived again at the next poll.
        for (const each of reports) void (await log.submit(each))
      }
    }
  }

  /** With `onlyAnswers`, a poll without a reply has no effect: it may have timed out because the controller itself is paused. */
  const ask = async (zone: AvailabilityZone, onlyAnswers = false): Promise<void> => {
    const answer = await hsmNodes.ask(zone, 'describeHsmNode', {})
    if (E.isRight(answer)) sightings.hearHsmNode()
    else if (onlyAnswers) return
    // Without a reply there is no new sighting, so the zone's HSMs count as silent.
    const seen: ReadonlyArray<HsmDescription> = E.isRight(answer) ? answer.right.hsms : []
    for (const { hsmId, place } of allClusters(log.durable().plane).flatMap(hsmsOf))
      if (place.availabilityZone === zone) sightings.miss(hsmId)
    for (const description of seen) sightings.describe(description)
    if (isStopped) return
    await report(zone)
    onSight()
  }
  const refresh = async (zones: ReadonlyArray<AvailabilityZone>, millisMax: number): Promise<void> => {
    if (zones.length > 0 && !isStopped)
      await inTime(clock, millisMax, Promise.all(zones.map((zone) => ask(zone, true))))
  }

  const look = (zone: AvailabilityZone): void => {
    if (isStopped) return
    if (underWay.has(zone)) {
      again.add(zone)
      return
    }
    timers.get(zone)?.()
    underWay.add(zone)
    void ask(zone).finally(() => {
      underWay.delete(zone)
      if (isStopped) return
      if (again.delete(zone)) look(zone)
      else
        timers.set(
          zone,
          clock.after(settings.pollMillis, () => look(zone)),
        )
    })
  }

  for (const zone of hsmNodes.zones()) look(zone)
  return {
    look,
    refreshJoining: async () => {
      const zones = allClusters(log.durable().plane)
        .flatMap(hsmsOf)
        .filter(({ hsmId, state }) => state === 'ACTIVE' && sightings.of(hsmId).description?.condition === 'joining')
        .map(({ place }) => place.availabilityZone)
      await refresh([...new Set(zones)], REFRESH_MILLIS_MAX)
    },
    refreshAll: () => refresh(hsmNodes.zones(), REFRESH_ALL_MILLIS_MAX),
    recentlyBroken: () =>
      [...brokenAt].flatMap(([hsmId, at]) => (clock.monotonicMillis() - at < BROKEN_KEPT_MILLIS ? hsmId : [])),
    stop: () => {
      isStopped = true
      for (const cancel of timers.values()) cancel()
    },
  }
}
