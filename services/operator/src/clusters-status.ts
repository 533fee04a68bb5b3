import * as E from 'fp-ts/lib/Either.js'
import { fromBase64 } from '@hsmlab/base'
import type { AvailabilityZone, HsmId } from '@hsmlab/domain'
import {
  type ActiveFault,
  type CallResult,
  type ClusterStatus,
  type ClusterSummary,
  type HsmNodeHandle,
  type HsmStatus,
  type HsmTraffic,
  joinedTraffic,
  lockedUsersOf,
  type LogProblem,
  type NamedProgram,
  type ProgramTraffic,
  type ServiceApis,
  type ToolClusters,
  type UncheckedPart,
} from '@hsmlab/operator-api'
import { type HsmDescription, isRunning } from '@hsmlab/protocol'
import { callEach } from './call-each.ts'
import { namedPrograms } from './named-programs.ts'
import type { HsmSummary } from './services.ts'

export type KilledTargets = Readonly<{ zones: ReadonlySet<AvailabilityZone>; hsms: ReadonlySet<HsmId> }>

/** The number of records from the HSM's peers that it has not applied yet. */
const lagOf = (description: HsmDescription, all: ReadonlyMap<HsmId, HsmDescription>): number => {
  let lag = 0
  for (const [peer, { position, clusterId }] of all) {
    if (peer === description.hsmId || clusterId !== description.clusterId) continue
    lag += Math.max(position - (description.lag[peer] ?? 0), 0)
  }
  return lag
}

const hsmStatus = (
  summary: HsmSummary,
  all: ReadonlyMap<HsmId, HsmDescription>,
  traffic: HsmTraffic | undefined,
  killed: KilledTargets,
): HsmStatus => {
  const chaos = killed.zones.has(summary.availabilityZone)
    ? 'az-killed'
    : killed.hsms.has(summary.hsmId)
      ? 'killed'
      : 'none'
  const description = all.get(summary.hsmId)
  const seen = { ...summary, chaos, ...(traffic && { traffic }) } as const
  if (description === undefined) return seen
  const { position, keys, digest, served, sessionKeys } = description
  const own = { position, keys, lag: lagOf(description, all), digest: fromBase64(digest).toHex() }
  return { ...seen, ...own, ...(served !== undefined && { served }), ...(sessionKeys !== undefined && { sessionKeys }) }
}

/** Counts the token keys of a cluster that only one zone has. `undefined`: an HSM did not list its keys. */
const keysInOneZone = async (
  { hsms }: ClusterSummary,
  hsmNodes: ReadonlyArray<HsmNodeHandle>,
  all: ReadonlyMap<HsmId, HsmDescription>,
): Promise<number | undefined> => {
  const zonesOf = new Map<number, Set<AvailabilityZone>>()
  const running = hsms.filter(({ hsmId }) => all.has(hsmId))
  const digests = new Set(running.map(({ hsmId }) => all.get(hsmId)?.digest))
  const zones = new Set(running.map(({ availabilityZone }) => availabilityZone))
  // With equal digests all running HSMs have the same keys.
  if (digests.size === 1 && zones.size > 1) return 0
  for (const { hsmId, availabilityZone } of running) {
    const listed = await hsmNodes.find((each) => each.availabilityZone === availabilityZone)?.keyHandles({ hsmId })
    if (listed === undefined || E.isLeft(listed)) return undefined
    for (const handle of listed.right.handles) {
      zonesOf.set(handle, (zonesOf.get(handle) ?? new Set()).add(availabilityZone))
    }
  }
  return [...zonesOf.values()].filter((holders) => holders.size === 1).length
}

const describeNode = async (
  node: HsmNodeHandle,
): CallResult<Readonly<{ node: HsmNodeHandle; hsms: ReadonlyArray<HsmDescription> }>> => {
  const described = await node.describe()
  return E.isLeft(described) ? described : E.right({ ...described.right, node })
}

export type ClustersStatus = Readonly<{
  programs: ReadonlyArray<ProgramTraffic>
  namedPrograms: ReadonlyArray<NamedProgram>
  controllerPosition: number
  keysInOneZone: number
  clusters: ReadonlyArray<ClusterStatus>
  clientClusters?: ReadonlyArray<ToolClusters>
  controllerAway?: boolean
  controllerProblems: ReadonlyArray<LogProblem>
  unchecked: ReadonlyArray<UncheckedPart>
  running: ReadonlyArray<HsmDescription>
}>

/** The controller's clusters, with current counters from the HSMs and the client proxies. */
export const clustersStatus = async (
  { controller, hsmNodes, proxies }: Pick<ServiceApis, 'controller' | 'hsmNodes' | 'proxies'>,
  killed: KilledTargets,
  faults: ReadonlyArray<ActiveFault>,
  isFollowing: boolean,
): Promise<ClustersStatus> => {
  const [listed, proxied, described] = await Promise.all([
    controller.clusters(),
    callEach(proxies, (proxy) => proxy.traffic({ isFollowing })),
    callEach(hsmNodes, describeNode),
  ])
  const descriptions = described.results.flatMap((result) => result.hsms)
  const all = new Map(descriptions.filter(isRunning).map((description) => [description.hsmId, description]))
  const nodes = new Map(described.results.flatMap((result) => result.hsms.map(({ hsmId }) => [hsmId, result.node])))
  const named = await namedPrograms(
    proxied.results.flatMap((result) => result.named ?? []),
    faults,
    { running: all, nodes, full: descriptions.filter(({ isDiskFull }) => isDiskFull) },
  )
  const { hsms, programs } = joinedTraffic(proxied.results)
  const unchecked = proxied.failures.map(({ target }) => ({
    service: target.title,
    subject: 'the requests of programs',
  }))
  if (E.isLeft(listed)) {
    return {
      controllerAway: true,
      controllerPosition: 0,
      controllerProblems: [],
      programs,
      namedPrograms: named,
      keysInOneZone: 0,
      clusters: [],
      running: [...all.values()],
      unchecked: [{ service: 'controller', subject: 'the clusters and their keys' }, ...unchecked],
    }
  }
  const { position, clusters, problems } = listed.right
  // A zone that a fault has killed is known to be off. The state of any other unreachable zone is unknown.
  const unknownZones = described.failures
    .map(({ target }) => target.availabilityZone)
    .filter((zone) => !killed.zones.has(zone))
  for (const zone of unknownZones)
    unchecked.push({ service: `hsm-node-${zone}`, subject: `the HSMs in ${zone} and their keys` })

  // The first proxy reads this instance's client settings. A proxy that has just been silent must not delay the status again.
  const [proxy] = clusters.length > 1 ? proxies : []
  const used = proxied.failures.some(({ target }) => target === proxy) ? undefined : await proxy?.clientClusters()
  const clientClusters = used !== undefined && E.isRight(used) ? used.right.tools : undefined
  if (proxy !== undefined && clientClusters === undefined)
    unchecked.push({ service: proxy.title, subject: 'which cluster the clients use' })

  let inOneZone = 0
  for (const cluster of clusters) {
    const count = await keysInOneZone(cluster, hsmNodes, all)
    const unknown = cluster.hsms.find(({ availabilityZone }) => unknownZones.includes(availabilityZone))
    // An unreachable HSM may hold the second copy of a key.
    if (count !== undefined && (count === 0 || unknown === undefined)) inOneZone += count
    else {
      const service = unknown === undefined ? 'an HSM' : `hsm-node-${unknown.availabilityZone}`
      unchecked.push({ service, subject: `whether each key of ${cluster.clusterId} is in two zones` })
    }
  }

  const traffic = new Map(hsms.map((seen) => [seen.hsmId, seen.traffic]))
  // An hsm-node knows at once why an HSM has stopped. The controller's log lags behind, or is on the same full disk.
  const reasons = new Map(descriptions.map(({ hsmId, reason }) => [hsmId, reason]))
  const withReason = (hsm: HsmSummary): HsmSummary => {
    const stateMessage = reasons.get(hsm.hsmId)
    return stateMessage === undefined || hsm.stateMessage?.includes(stateMessage) ? hsm : { ...hsm, stateMessage }
  }
  return {
    controllerPosition: position,
    controllerProblems: problems,
    programs,
    namedPrograms: named,
    keysInOneZone: inOneZone,
    clusters: clusters.map((cluster) => {
      const lockedUsers = lockedUsersOf(cluster.hsms.flatMap(({ hsmId }) => all.get(hsmId) ?? []))
      const seen = cluster.hsms.map((hsm) => hsmStatus(withReason(hsm), all, traffic.get(hsm.hsmId), killed))
      return { ...cluster, hsms: seen, ...(lockedUsers.length > 0 && { lockedUsers }) }
    }),
    ...(clientClusters && { clientClusters }),
    unchecked,
    running: clusters.flatMap((cluster) => cluster.hsms.flatMap(({ hsmId }) => all.get(hsmId) ?? [])),
  }
}
