import * as E from 'fp-ts/lib/Either.js'
import type {
  CallResult,
  DiskUsage,
  ExpectedHsm,
  FeedProblem,
  LogProblem,
  NatsConnection,
  Observation,
  ObserveMethods,
  OpenFiles,
  ParamsOf,
  Probe,
  ServiceApi,
  ServiceApis,
} from '@hsmlab/operator-api'
import { type Bus, type Clock, type Subject, subject } from '@hsmlab/ports'
import { subjects } from '@hsmlab/protocol'
import { prober } from './probes.ts'

/** The position from which a service sees the others. */
export type Vantage = Readonly<{
  /** The ports that the service works with, so that probes meet the same faults. */
  ports: Readonly<{ bus: Bus }>
  gate: Readonly<{ isClosed: () => boolean }>
  /** Whether the rules of the VPC let the service send to a subject. */
  isReachable?: (at: Subject) => boolean
  /** Facts that the service's API does not offer. */
  facts?: () => Partial<Observation>
}>

/** The bus of a service in its own process. */
export type NetworkBus = Bus &
  Readonly<{
    probeServers: () => Promise<ReadonlyArray<NatsConnection>>
    feedProblems?: () => ReadonlyArray<FeedProblem>
    lostNetworks?: (() => ReadonlyArray<string>) | undefined
  }>

export type Observe = ServiceApi<ObserveMethods>['observe']

type Target = readonly [name: string, subject: string]

const CONTROLLER: Target = ['controller', subjects.memberships]
const FORWARDED = ['controller', 'audit-sink'].map((title): Target => [title, subjects.calls(title)])

/** Each service probes subjects to which it sends anyway. */
const targetsOf = (
  { controller, audit, hsmNodes }: Partial<ServiceApis>,
  { hsms, zones }: ParamsOf<ObserveMethods['observe']>,
): ReadonlyArray<Target> => {
  const logOf = (hsm: ExpectedHsm): Target => [hsm.hsmId, subjects.logRecords(hsm)]
  if (controller) return zones.map((zone) => [`hsm-node-${zone}`, subjects.controlHandshake(zone)])
  if (hsmNodes) return hsms.filter((hsm) => hsm.availabilityZone !== hsmNodes[0]?.availabilityZone).map(logOf)
  return [CONTROLLER, ...hsms.map((hsm): Target => (audit ? logOf(hsm) : [hsm.hsmId, subjects.hello(hsm)]))]
}

const failingLogsOf = (problems: ReadonlyArray<LogProblem>): Partial<Observation> => ({
  failingLogs: problems.filter(({ kind }) => kind !== 'history-damaged').map(({ log }) => log),
  ...(problems.some(({ kind }) => kind === 'disk-full') && { isDiskFull: true }),
})

const ownFacts = async (apis: Partial<ServiceApis>): CallResult<Partial<Observation>> => {
  const { controller, region, hsmNodes: [hsmNode] = [], proxies: [proxy] = [] } = apis
  if (hsmNode) return hsmNode.describe()
  if (controller) {
    const listed = await controller.clusters()
    if (E.isLeft(listed)) return listed
    const { clusters, problems } = listed.right
    const expectedHsms = clusters.flatMap(({ clusterId, hsms, restoringBackupId }) =>
      hsms
        .filter(({ state }) => state === 'ACTIVE' || state === 'DEGRADED')
        .map(({ hsmId, availabilityZone }) => ({
          hsmId,
          availabilityZone,
          clusterId,
          ...(restoringBackupId !== undefined && { isOfClone: true }),
        })),
    )
    const isStopped = problems.some(({ kind }) => kind === 'damaged')
    return E.right({ ...failingLogsOf(problems), ...(!isStopped && { expectedHsms }) })
  }
  const logs = await (region?.logStatus() ?? proxy?.logProblems())
  if (logs === undefined) return E.right({})
  return logs._tag === 'Left' ? logs : E.right(failingLogsOf(logs.right.problems))
}

/** Implements `observe` for a service in this process. `network` is missing if the bus is in memory, `measure` without an own process. */
export const observeHandler = (
  clock: Clock,
  { apis, vantage }: Readonly<{ apis: Partial<ServiceApis>; vantage: Vantage }>,
  network?: NetworkBus,
  measure?: () => Promise<
    Readonly<{ disk?: DiskUsage; openFiles: OpenFiles | undefined; removedLogs?: ReadonlyArray<string> }>
  >,
): Observe => {
  const probeOn = (bus: Bus): ((target: Target) => Promise<Probe>) => {
    const isAnswered = prober(clock, bus, network === undefined)
    return async ([target, at]) =>
      vantage.isReachable?.(subject(at)) === false
        ? { target, result: 'blocked' }
        : { target, result: (await isAnswered(subject(at))) ? 'answered' : 'unanswered' }
  }
  const probe = probeOn(vantage.ports.bus)
  // Forwarded calls bypass injected network faults.
  const probeForwarding = apis.region && network && probeOn(network)
  return async (params) => {
    const [isPaused, facts] = [vantage.gate.isClosed(), vantage.facts?.()]
    const [own, probes, nats, forwarding, measured] = await Promise.all([
      ownFacts(apis),
      isPaused ? [] : Promise.all(targetsOf(apis, params).map(probe)),
      network?.probeServers(),
      probeForwarding && Promise.all(FORWARDED.map(probeForwarding)),
      measure?.(),
    ])
    if (E.isLeft(own)) return own
    const lostNetworks = network?.lostNetworks?.()
    const feedProblems = network?.feedProblems?.() ?? []
    const ofNetwork = {
      ...(feedProblems.length > 0 && { feedProblems }),
      ...(lostNetworks && { lostNetworks }),
      ...(nats && { nats }),
      ...(forwarding && { forwarding }),
    }
    const { disk, openFiles, removedLogs = [] } = measured ?? {}
    return E.right({
      isPaused,
      probes,
      ...own.right,
      ...facts,
      ...ofNetwork,
      ...(disk && { disk }),
      ...(openFiles && { openFiles }),
      ...(removedLogs.length > 0 && { removedLogs }),
    })
  }
}
