import * as E from 'fp-ts/lib/Either.js'
import { inSteps } from '@hsmlab/faults'
import {
  type CallResult,
  type ControlMethods,
  type DiskUsage,
  type InstanceStatus,
  LOCAL_ERROR,
  type LogProblem,
  type LogStatus,
  type OpenFiles,
  openFileWarnings,
  removedLogWarnings,
  type ResultOf,
  type ServiceApis,
  type UncheckedPart,
  warningsOf,
} from '@hsmlab/operator-api'
import { type Clock, defaultRulesOff, type Leniency } from '@hsmlab/ports'
import { callEach } from './call-each.ts'
import { clustersStatus } from './clusters-status.ts'
import { ANSWER_STEPS, type Monitor } from './diagnosis/monitor.ts'
import { ONLY_PROCESS, withResourceCauses } from './diagnosis/resource-causes.ts'
import { withDiagnosis } from './diagnosis/with-diagnosis.ts'
import type { Chaos } from './faults/fault-control.ts'
import { markRemovedTargets } from './faults/removed-targets.ts'
import type { Hosts } from './services.ts'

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
  /** Creates a link that opens the console once, if there is a console. */
  consoleLink?: (isRemote: boolean) => string | undefined
  /** The address that the console listens on, and its CA in PEM. */
  listener?: () => Readonly<{ host: string; ca: string }> | undefined
}>

export type StatusDeps = ServiceApis &
  Readonly<{
    facts: InstanceFacts
    clock: Clock
    chaos: Chaos
    /** Missing in the playground. */
    monitor?: Monitor | undefined
    /** The operator's log. Missing in the playground. */
    ownLog?: Readonly<{ problems: () => ReadonlyArray<LogProblem>; loaded: () => Promise<unknown> }> | undefined
    /** The instance's data ends with it. */
    isTemporary?: boolean | undefined
    /** Missing for a temporary instance, and in the playground. */
    measureDisk?: (() => Promise<DiskUsage>) | undefined
    /** Missing in the playground. */
    measureOpenFiles?: (() => OpenFiles | undefined) | undefined
    /** The open logs of this process whose files are gone. Missing for logs in memory. */
    findRemovedLogs?: (() => ReadonlyArray<string>) | undefined
    /** Missing if all services are in this process. */
    hosts?: Hosts | undefined
    hostLosses: () => CallResult<ResultOf<ControlMethods['hostLosses']>>
  }>

/** Even a caller that waits gives the region only this many quarters of a second, because its container may be paused. */
const REGION_STEPS = 4
/** A caller that waits gives a restarting service this long. */
const WAIT_STEPS = 40
/** A working audit sink waits up to 5 seconds after a repair, and 5 more for silent HSMs. */
const REFRESH_STEPS = 60

/** `wait`: no diagnosis or disks, and a service that restarts is awaited. `follow`: the caller polls, and accepts the latest diagnosis. */
type StatusMode = 'wait' | 'diagnose' | 'follow'

const LATE = E.left({ code: LOCAL_ERROR.serviceAway, message: 'The service did not answer in time.' })

/** Adds a timeout to the calls that must not wait for a paused service. */
export const withTimeouts = (
  { clock, chaos, controller, audit, hsmNodes, proxies, region }: StatusDeps,
  answerSteps = ANSWER_STEPS,
): ServiceApis => {
  // The timers of a paused proxy stand still, so its check of the programs cannot end.
  const isProxyPaused = chaos.active().some(({ fault }) => fault.fault === 'pause-service' && fault.service === 'proxy')
  const limited =
    <Args extends ReadonlyArray<unknown>, A>(call: (...args: Args) => CallResult<A>, steps = answerSteps) =>
    async (...args: Args): CallResult<A> =>
      (await inSteps(clock, steps, call(...args))) ?? LATE
  return {
    region,
    controller: { ...controller, clusters: limited(controller.clusters) },
    audit: {
      ...audit,
      auditRepairs: limited(audit.auditRepairs),
      sinkPositions: limited(audit.sinkPositions),
      auditHeads: limited(audit.auditHeads, REFRESH_STEPS),
    },
    hsmNodes: hsmNodes.map((node) => ({
      ...node,
      describe: limited(node.describe),
      keyHandles: limited(node.keyHandles),
    })),
    proxies: proxies.map((proxy) => ({
      ...proxy,
      traffic: limited(proxy.traffic, isProxyPaused ? ANSWER_STEPS : answerSteps),
      clientClusters: limited(proxy.clientClusters, ANSWER_STEPS),
      logProblems: limited(proxy.logProblems),
    })),
  }
}

/** Collects the status from all services. An unreachable service does not fail the call: it is listed in `unchecked`. */
export const statusHandler = (deps: StatusDeps): ((mode: StatusMode) => CallResult<InstanceStatus>) => {
  const { facts, chaos, hosts, monitor } = deps
  /** The region's last response. Its losses and problems are still reported while it is unreachable. */
  let region: LogStatus = { losses: [], repairs: [], problems: [] }

  return async (mode) => {
    const { version, pid, dataDirectory, startedAtMicros } = facts
    const url = facts.console()
    const apis = withTimeouts(deps, mode === 'wait' ? WAIT_STEPS : ANSWER_STEPS)
    const regionSteps = mode === 'wait' ? REGION_STEPS : ANSWER_STEPS
    const [
      { controllerProblems, unchecked: ofClusters, running, ...clusters },
      audit,
      ofRegion,
      ofProxies,
      fresh,
      disk,
    ] = await Promise.all([
      clustersStatus(apis, chaos.killed(), chaos.active(), mode === 'follow'),
      apis.audit.auditRepairs(),
      inSteps(
        deps.clock,
        regionSteps,
        Promise.all([apis.region.logStatus(), apis.region.awsPrograms(), apis.region.keyStores()]),
      ),
      callEach(apis.proxies, (proxy) => proxy.logProblems()),
      mode === 'wait' ? undefined : monitor?.[mode](),
      mode === 'wait' ? undefined : deps.measureDisk?.(),
      // The log opens in the background, and its losses belong into the first status too.
      deps.ownLog?.loaded(),
    ])
    // The calls above may have taken seconds.
    const diagnosis = mode === 'follow' ? await monitor?.follow() : fresh
    const unchecked: UncheckedPart[] = [...ofClusters]

    if (E.isLeft(audit)) unchecked.push({ service: 'audit-sink', subject: 'losses and repairs of the audit log' })

    const [regionNow, aws, keyStores] = ofRegion ?? []
    if (regionNow !== undefined && E.isRight(regionNow)) region = regionNow.right
    const stores = keyStores !== undefined && E.isRight(keyStores) ? keyStores.right.stores : undefined
    if (regionNow?._tag !== 'Right' || stores === undefined)
      unchecked.push({ service: 'region', subject: 'the logs of the AWS services, their callers and key stores' })

    for (const { target } of ofProxies.failures)
      unchecked.push({ service: target.title, subject: 'the log of key uses' })
    const logProblems = [
      ...controllerProblems,
      ...region.problems,
      ...ofProxies.results.flatMap(({ problems }) => problems),
      ...(deps.ownLog?.problems() ?? []),
    ]

    const ended = chaos.ended().at(-1)
    const hostLosses = await deps.hostLosses()
    if (E.isLeft(hostLosses)) {
      logProblems.push({ log: 'host-losses', kind: 'history-damaged', message: hostLosses.left.message })
    }
    const outdatedVolumes = (await hosts?.outdatedVolumes())?.map(({ note }) => note) ?? []
    const ofServices = diagnosis?.services.flatMap((each) => (each.disk ? { service: each.name, ...each.disk } : []))
    const disks = [...(disk ? [disk] : []), ...(ofServices ?? [])]
    const ownFiles = mode === 'wait' ? undefined : deps.measureOpenFiles?.()
    const ownName = hosts ? 'operator' : ONLY_PROCESS
    const processes = [
      ...(ownFiles ? [{ name: ownName, files: ownFiles }] : []),
      ...(diagnosis?.services.flatMap(({ name, openFiles }) => (openFiles ? { name, files: openFiles } : [])) ?? []),
    ]
    const warnings = [
      ...removedLogWarnings(ownName, deps.findRemovedLogs?.() ?? []),
      ...(diagnosis?.services.flatMap(({ name, removedLogs = [] }) => removedLogWarnings(name, removedLogs)) ?? []),
      ...warningsOf(disks, running, E.isRight(audit) ? audit.right.forked : []),
      ...processes.flatMap(({ name, files }) => openFileWarnings(name, files)),
    ]
    const rulesOff = defaultRulesOff(facts)
    const status: InstanceStatus = {
      version,
      pid,
      dataDirectory,
      startedAtMicros,
      ...(facts.region !== undefined && { region: facts.region }),
      ...(deps.isTemporary === true && { isTemporary: true }),
      ...clusters,
      ...(aws !== undefined && E.isRight(aws) && { awsPrograms: aws.right.programs }),
      ...(facts.strict !== undefined && { strict: facts.strict }),
      ...(facts.allowedRules?.[0] !== undefined && { allowedRules: facts.allowedRules }),
      ...(rulesOff.length > 0 && { rulesOff }),
      faults: clusters.controllerAway === true ? chaos.active() : markRemovedTargets(chaos.active(), clusters.clusters),
      ...(hosts && { services: hosts.services(), forgottenProxies: hosts.forgotten() }),
      ...(E.isRight(hostLosses) && hostLosses.right.losses.length > 0 && { hostLosses: hostLosses.right.losses }),
      ...(outdatedVolumes.length > 0 && { outdatedVolumes }),
      ...(ended !== undefined && { lastEndedFault: ended.id }),
      ...(mode !== 'wait' && { operatorEvents: chaos.journal.count() }),
      ...(E.isRight(audit) && audit.right.lost.length > 0 && { auditLost: audit.right.lost }),
      ...(E.isRight(audit) && audit.right.repairs.length > 0 && { auditRepairs: audit.right.repairs }),
      ...(region.losses.length > 0 && { callsLost: region.losses }),
      ...(region.repairs.length > 0 && { logRepairs: region.repairs }),
      ...(logProblems.length > 0 && { logProblems }),
      ...(disks.length > 0 && { disks }),
      ...(warnings.length > 0 && { warnings }),
      ...(url !== undefined && { console: url }),
      ...(unchecked.length > 0 && { unchecked }),
    }
    if (diagnosis === undefined) return E.right(status)
    const resources = { clusters: status.clusters, stores: stores ?? [], processes }
    return E.right({ ...withDiagnosis(status, diagnosis), diagnosis: withResourceCauses(diagnosis, resources) })
  }
}
