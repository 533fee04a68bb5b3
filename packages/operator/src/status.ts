import type { AvailabilityZone, HsmId } from '@hsmlab/domain'
import { fromBase64 } from '@hsmlab/event-sourcing'
import { bytesToHex } from '@noble/hashes/utils.js'
import type { HsmDescription } from '@hsmlab/protocol'
import type {
  ClusterStatus,
  HsmStatus,
  HsmTraffic,
  LogProblem,
  ProgramTraffic,
  ShownCluster,
} from '@hsmlab/protocol/local'
import type { ControllerHandle, ProxyHandle, HsmNodeHandle, ShownHsm } from './parts.ts'

export type Killed = Readonly<{ zones: ReadonlySet<AvailabilityZone>; hsms: ReadonlySet<HsmId> }>

/** The description of a stopped HSM has a reason, but no figures. */
const runs = ({ condition }: HsmDescription): boolean =>
  condition !== 'stopped' && condition !== 'failed' && condition !== 'zeroized'

/** Records of the HSM's peers that it has not applied yet. */
const lagOf = (description: HsmDescription, all: ReadonlyMap<HsmId, HsmDescription>): number => {
  let lag = 0
  for (const [peer, { position, clusterId }] of all) {
    if (peer === description.hsmId || clusterId !== description.clusterId) continue
    lag += Math.max(position - (description.lag[peer] ?? 0), 0)
  }
  return lag
}

const hsmStatus = (
  shown: ShownHsm,
  all: ReadonlyMap<HsmId, HsmDescription>,
  traffic: HsmTraffic | undefined,
  killed: Killed,
): HsmStatus => {
  const chaos = killed.zones.has(shown.availabilityZone)
    ? 'az-killed'
    : killed.hsms.has(shown.hsmId)
      ? 'killed'
      : 'none'
  const description = all.get(shown.hsmId)
  // In Node 20, `{ ...shown, chaos }` makes a new hidden class for each object, and only a full collection frees those.
  const seen = Object.assign({}, shown, { chaos } as const, traffic === undefined ? {} : { traffic })
  if (description === undefined) return seen
  const { position, keys, digest, served } = description
  const own = { position, keys, lag: lagOf(description, all), digest: bytesToHex(fromBase64(digest)) }
  return Object.assign(seen, own, served === undefined ? {} : { served })
}

/** Number of token keys that only one zone has. */
const keysInOneZone = async (
  { hsms }: ShownCluster,
  hsmNodes: ReadonlyArray<HsmNodeHandle>,
  all: ReadonlyMap<HsmId, HsmDescription>,
): Promise<number> => {
  const zonesOf = new Map<number, Set<AvailabilityZone>>()
  const running = hsms.filter(({ hsmId }) => all.has(hsmId))
  const digests = new Set(running.map(({ hsmId }) => all.get(hsmId)?.digest))
  const zones = new Set(running.map(({ availabilityZone }) => availabilityZone))
  // With equal digests all running HSMs have the same keys.
  if (digests.size === 1 && zones.size > 1) return 0
  for (const { hsmId, availabilityZone } of running) {
    const hsmNode = hsmNodes.find((each) => each.availabilityZone === availabilityZone)
    for (const handle of (await hsmNode?.keyHandles(hsmId)) ?? []) {
      zonesOf.set(handle, (zonesOf.get(handle) ?? new Set()).add(availabilityZone))
    }
  }
  return [...zonesOf.values()].filter((holders) => holders.size === 1).length
}

export type ClustersStatus = Readonly<{
  programs: ReadonlyArray<ProgramTraffic>
  controllerPosition: number
  keysInOneZone: number
  clusters: ReadonlyArray<ClusterStatus>
  controllerAway?: boolean
  controllerProblems: ReadonlyArray<LogProblem>
}>

export type StatusSources = Readonly<{
  controller: ControllerHandle
  hsmNodes: ReadonlyArray<HsmNodeHandle>
  proxy: ProxyHandle
}>

/** The clusters of the controller, with current figures from the HSMs and the client proxy. */
export const clustersStatus = async (
  { controller, hsmNodes, proxy }: StatusSources,
  killed: Killed,
): Promise<ClustersStatus> => {
  const { position, clusters, problems, isAway = false } = await controller.clusters()
  const descriptions = (await Promise.all(hsmNodes.map((hsmNode) => hsmNode.describe()))).flat()
  const { hsms, programs } = await proxy.traffic()
  const traffic = new Map(hsms.map((seen) => [seen.hsmId, seen.traffic]))
  const all = new Map(descriptions.filter(runs).map((description) => [description.hsmId, description]))
  // An hsm-node knows at once why an HSM has stopped. The controller's log is behind, or on the same full disk.
  const reasons = new Map(descriptions.map(({ hsmId, reason }) => [hsmId, reason]))
  const withReason = (hsm: ShownHsm): ShownHsm => {
    const stateMessage = reasons.get(hsm.hsmId)
    return stateMessage === undefined || hsm.stateMessage?.includes(stateMessage) ? hsm : { ...hsm, stateMessage }
  }
  const inOneZone = await Promise.all(clusters.map((cluster) => keysInOneZone(cluster, hsmNodes, all)))
  return {
    controllerPosition: position,
    controllerProblems: problems,
    programs,
    ...(isAway && { controllerAway: true }),
    keysInOneZone: inOneZone.reduce((sum, count) => sum + count, 0),
    clusters: clusters.map((cluster) => ({
      ...cluster,
      hsms: cluster.hsms.map((hsm) => hsmStatus(withReason(hsm), all, traffic.get(hsm.hsmId), killed)),
    })),
  }
}
