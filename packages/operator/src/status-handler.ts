import * as E from 'fp-ts/lib/Either.js'
import { type Clock, inTime, type Leniency } from '@hsmlab/ports'
import type { ControlMethods, LogStatus, InstanceStatus, ResultOf, UncheckedPart } from '@hsmlab/protocol/local'
import { callEach } from './call-each.ts'
import { clustersStatus } from './clusters-status.ts'
import type { Chaos } from './faults/fault-control.ts'
import type { CallResult, Hosts, ServiceApis } from './services.ts'

type InstanceFacts = Readonly<{
  version: string
  pid: number
  dataDirectory: string
  startedAtMicros: number
  /** The home Region. */
  region?: string
  strict?: boolean | undefined
  allowedRules?: ReadonlyArray<Leniency> | undefined
  /** Shell variables, in the order of printing. */
  variables: () => ReadonlyArray<Readonly<{ name: string; value: string }>>
  /** A warning that `hsmlab env` prints with them. */
  warning?: (() => string | undefined) | undefined
  /** The URL of the console, if there is one. */
  console: () => string | undefined
  /** The address that the console listens on, and its CA in PEM. */
  listener?: () => Readonly<{ host: string; ca: string }> | undefined
}>

export type StatusDeps = ServiceApis &
  Readonly<{
    facts: InstanceFacts
    clock: Clock
    chaos: Chaos
    /** Missing if all services are in this process. */
    hosts?: Hosts | undefined
    hostLosses: () => CallResult<ResultOf<ControlMethods['hostLosses']>>
  }>

/** How long `status` waits for the region, whose container may be paused. */
const REGION_TIMEOUT_MILLIS = 1000

/** Collects the status from all services. An unreachable service does not fail the call: it is listed in `unchecked`. */
export const statusHandler = (deps: StatusDeps): ((isFollowing: boolean) => CallResult<InstanceStatus>) => {
  const { facts, chaos, hosts } = deps
  /** The region's last response. Its losses and problems are still reported while it is unreachable. */
  let region: LogStatus = { losses: [], repairs: [], problems: [] }

  return async (isFollowing) => {
    const { version, pid, dataDirectory, startedAtMicros } = facts
    const url = facts.console()
    const {
      controllerProblems,
      unchecked: ofClusters,
      ...clusters
    } = await clustersStatus(deps, chaos.killed(), chaos.active(), isFollowing)
    const unchecked: UncheckedPart[] = [...ofClusters]

    const audit = await deps.audit.auditRepairs()
    if (E.isLeft(audit)) unchecked.push({ service: 'audit-sink', subject: 'losses and repairs of the audit log' })

    const ofRegion = Promise.all([deps.region.logStatus(), deps.region.awsPrograms()])
    const [regionNow, aws] = (await inTime(deps.clock, REGION_TIMEOUT_MILLIS, ofRegion)) ?? []
    if (regionNow !== undefined && E.isRight(regionNow)) region = regionNow.right
    else unchecked.push({ service: 'region', subject: 'the logs of the AWS services, and their callers' })

    const ofProxies = await callEach(deps.proxies, (proxy) => proxy.logProblems())
    for (const { target } of ofProxies.failures)
      unchecked.push({ service: target.title, subject: 'the log of key uses' })
    const logProblems = [
      ...controllerProblems,
      ...region.problems,
      ...ofProxies.results.flatMap(({ problems }) => problems),
    ]

    const ended = chaos.ended().at(-1)
    const hostLosses = await deps.hostLosses()
    if (E.isLeft(hostLosses)) {
      logProblems.push({ log: 'host-losses', kind: 'history-damaged', message: hostLosses.left.message })
    }
    const outdatedVolumes = (await hosts?.outdatedVolumes()) ?? []
    return E.right({
      version,
      pid,
      dataDirectory,
      startedAtMicros,
      ...(facts.region !== undefined && { region: facts.region }),
      ...clusters,
      ...(aws !== undefined && E.isRight(aws) && { awsPrograms: aws.right.programs }),
      ...(facts.strict === true && { strict: true }),
      ...(facts.strict === true && facts.allowedRules?.[0] !== undefined && { allowedRules: facts.allowedRules }),
      faults: chaos.active(),
      ...(hosts && { services: hosts.services(), forgottenProxies: hosts.forgotten() }),
      ...(E.isRight(hostLosses) && hostLosses.right.losses.length > 0 && { hostLosses: hostLosses.right.losses }),
      ...(outdatedVolumes.length > 0 && { outdatedVolumes }),
      ...(ended !== undefined && { lastEndedFault: ended.id }),
      ...(E.isRight(audit) && audit.right.lost.length > 0 && { auditLost: audit.right.lost }),
      ...(E.isRight(audit) && audit.right.repairs.length > 0 && { auditRepairs: audit.right.repairs }),
      ...(region.losses.length > 0 && { callsLost: region.losses }),
      ...(region.repairs.length > 0 && { logRepairs: region.repairs }),
      ...(logProblems.length > 0 && { logProblems }),
      ...(url !== undefined && { console: url }),
      ...(unchecked.length > 0 && { unchecked }),
    })
  }
}
