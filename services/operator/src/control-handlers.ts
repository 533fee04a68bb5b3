import * as E from 'fp-ts/lib/Either.js'
import type { KnownLogin } from '@hsmlab/hsm-node'
import {
  BACKUP_METHODS,
  type ControlMethods,
  diskMetrics,
  FORWARDED_REGION_METHODS,
  HEAL_MILLIS_MAX,
  type LocalHandlers,
  mergedMetrics,
  pickApi,
  type ScenarioMethods,
} from '@hsmlab/operator-api'
import { inTime, type MetricSource } from '@hsmlab/ports'
import { callAny, callEach } from './call-each.ts'
import { clockHandlers } from './clock/clock-handlers.ts'
import { clusterLogins } from './cluster-logins.ts'
import { type EveryLogDeps, everyLogHandlers } from './every-log.ts'
import { unlessHeldUp } from './faults/unless-held-up.ts'
import { untilReconnected } from './faults/until-reconnected.ts'
import { followCalls } from './follow-calls.ts'
import { recordedFaults } from './journal/fault-records.ts'
import { historyHandlers } from './journal/history-handlers.ts'
import { lossHandlers } from './loss-handlers.ts'
import { joinedProfile } from './profile.ts'
import { quorumTokens } from './quorum-tokens.ts'
import { joinedRecorder } from './recording.ts'
import { joinedRefusals } from './refusals.ts'
import { type RestoreDeps, restoreHandlers } from './restore-handlers.ts'
import type { HistoryReader } from './services.ts'
import { type StatusDeps, statusHandler, withTimeouts } from './status-handler.ts'
import { watchHandler } from './watch-handler.ts'

export type OperatorDeps = StatusDeps &
  EveryLogDeps &
  RestoreDeps &
  Readonly<{
    history: HistoryReader
    sign: LocalHandlers<ControlMethods>['sign']
    metrics: ReadonlyArray<MetricSource>
    /** Missing in a container, which has no command line to run scenarios with. */
    scenarios?: LocalHandlers<ScenarioMethods> | undefined
    runKeyTask: LocalHandlers<ControlMethods>['runKeyTask']
    /** The published logins of the ready-made cluster. */
    readyMadeLogins: ReadonlyArray<KnownLogin>
    /** Begins to stop the instance. If the operator cannot do that, this is a message that explains how to stop it. */
    stop: (() => void) | string
    /** What to use instead of checkpoints. The default is for processes over NATS. */
    checkpointHint?: string | undefined
    /** Returns when the hold has ended. Missing if the services are not child processes of the operator. */
    holdWrites?: ((pid: number) => void) | undefined
    /** Missing if there is no data folder. */
    resetRecord?: LocalHandlers<ControlMethods>['resetRecord']
    /** Missing if the logs are always on the disk. */
    writeLogs?: LocalHandlers<ControlMethods>['writeLogs'] | undefined
  }>

const noScenariosHere = async () =>
  E.left({
    code: 'NotPossibleHere',
    message: 'This instance runs in containers. Start scenarios on the host: hsmlab chaos run NAME --docker',
  })

const NO_SCENARIOS: LocalHandlers<ScenarioMethods> = {
  scenarios: noScenariosHere,
  runScenario: noScenariosHere,
  scenarioRun: async () => E.right({}),
  stopScenario: noScenariosHere,
  scenarioReport: noScenariosHere,
}

const WITHOUT_NATS = 'Start hsmlab without --nats, or use hsmlab save and --from.'

const oneProcess = E.left({
  code: 'NotPossibleHere',
  message: 'All services share one process here. For several hosts, start with: hsmlab up --nats URL --join-at ADDRESS',
})

const unlimitedHandlers = (deps: OperatorDeps): LocalHandlers<ControlMethods> => {
  const { facts, hsmNodes, controller, audit, region, proxies, chaos, clock } = deps
  const status = statusHandler(deps)
  /** An embedded instance replaces these handlers, because a reset replaces the services that the others call. */
  const notEmbedded = async () =>
    E.left({
      code: 'NotPossibleHere',
      message: `Checkpoints need all services in one process. ${deps.checkpointHint ?? WITHOUT_NATS}`,
    })
  const dueWork = [
    { ...controller, owner: 'controller' },
    { ...region, owner: 'region' },
  ]
  return {
    ...pickApi(FORWARDED_REGION_METHODS, region),
    ...pickApi(BACKUP_METHODS, controller),
    ...restoreHandlers(deps),
    audit: audit.audit,
    auditHeads: (params) => withTimeouts(deps).audit.auditHeads(params),
    auditRepairs: audit.auditRepairs,
    sinkPositions: () => withTimeouts(deps).audit.sinkPositions(),
    verifyBackups: controller.verifyBackups,
    customerCa: controller.customerCa,
    status: ({ diagnose }) => status(diagnose === true ? 'diagnose' : 'wait'),
    watch: watchHandler(() => status('follow'), clock),
    env: async () => {
      const [listener, warning] = [facts.listener?.(), facts.warning?.()]
      return E.right({ variables: facts.variables(), ...(listener && { listener }), ...(warning && { warning }) })
    },
    consoleLink: async ({ isRemote = false }) => {
      const url = facts.consoleLink?.(isRemote)
      const message = 'The instance runs without a console. Start it without --no-console.'
      return url === undefined ? E.left({ code: 'NoConsole', message }) : E.right({ url })
    },
    readyMadeLogins: () => clusterLogins(deps, deps.readyMadeLogins),
    quorumTokens: async () => E.right(await quorumTokens(hsmNodes)),
    down: async () => {
      if (typeof deps.stop === 'string') return E.left({ code: 'StoppedElsewhere', message: deps.stop })
      deps.stop()
      return E.right({ pid: facts.pid })
    },
    holdWrites: async ({ pid }) => {
      if (deps.holdWrites === undefined)
        return E.left({ code: 'NotPossibleHere', message: 'This instance cannot hold its writes.' })
      deps.holdWrites(pid)
      return E.right({})
    },
    writeLogs: deps.writeLogs ?? (async () => E.right({})),
    checkpoint: notEmbedded,
    reset: notEmbedded,
    resetRecord: deps.resetRecord ?? (async () => E.right({})),
    copyCheckpoint: notEmbedded,
    releaseWaits: notEmbedded,
    recordInstance: notEmbedded,
    beginTest: async () => E.right({}),
    takeMissedFaults: async () =>
      E.left({
        code: 'NotPossibleHere',
        message: 'The hits of faults are counted only if all services share one process.',
      }),
    requestCount: notEmbedded,
    followSuite: notEmbedded,
    continueSuite: notEmbedded,
    chaosInject: async ({ fault, forMillis, whileConnected, by, source, ownOutage, written }, { onGone }) => {
      const injected = await chaos.inject(fault, forMillis, by, source, ownOutage, written)
      if (whileConnected === true && E.isRight(injected))
        onGone(() => void chaos.heal({ id: injected.right.id, ...(by && { by }) }, 'abandoned'))
      return injected
    },
    ...historyHandlers(clock, chaos.journal),
    stoppableServices: async () => E.right({ services: chaos.stoppable() }),
    chaosList: async () => E.right({ active: chaos.active(), ended: chaos.ended() }),
    chaosHeal: async (which) => {
      const deadline = clock.monotonicMillis() + HEAL_MILLIS_MAX
      const result = await chaos.heal(which)
      const isLastHealed = E.isRight(result) && result.right.healed.length > 0 && chaos.active().length === 0
      if (isLastHealed && which.id === undefined)
        await inTime(clock, Math.max(0, deadline - clock.monotonicMillis()), untilReconnected(clock, proxies))
      return result
    },
    holdCall: async (params) => {
      const held = await callAny([...proxies, region], (service) => service.holdCall(params))
      return E.isLeft(held) ? held : E.right({ isHeld: held.right.some(({ isHeld }) => isHeld) })
    },
    ...clockHandlers({ clock, dueWork, proxies, controller }),
    ...lossHandlers(deps, deps.isTemporary === true),
    ...everyLogHandlers(deps),
    clientSettings: async () => {
      const { results, failures } = await callEach(proxies, (proxy) => proxy.clientSettings())
      return E.right({ proxies: results, silent: failures.length })
    },
    sign: deps.sign,
    keyStory: (params, { onGone }) => deps.history('keyStory', params, onGone),
    actions: (params, { onGone }) => deps.history('actions', params, onGone),
    keys: (params, { onGone }) => deps.history('keys', params, onGone),
    findings: (params, { onGone }) => deps.history('findings', params, onGone),
    evidence: (params, { onGone }) => deps.history('evidence', params, onGone),
    backupContents: (params, { onGone }) => deps.history('backupContents', params, onGone),
    searchCauses: (params, { onGone }) => deps.history('searchCauses', params, onGone),
    invite: async (params) => deps.hosts?.invite(params) ?? oneProcess,
    forget: async (params) => deps.hosts?.forget(params) ?? oneProcess,
    hostLosses: deps.hostLosses,
    calls: async () => {
      const each = await callAny(proxies, (proxy) => proxy.calls())
      return E.isLeft(each) ? each : E.right({ calls: each.right.flatMap(({ calls }) => calls) })
    },
    ...joinedRefusals(
      clock,
      deps,
      recordedFaults(chaos.journal),
      () => chaos.journal.history().unobserved[0]?.toMicros,
    ),
    followCalls: followCalls(clock, () => [{ title: 'region', feedPage: region.feedPage }, ...proxies], chaos),
    ...joinedRecorder(() => [region, ...proxies]),
    ...joinedProfile(() => [region, ...proxies]),
    metrics: async () => {
      const measured = await Promise.all(deps.metrics.map(async (source) => source()))
      const ofDisk = deps.measureDisk === undefined ? [] : diskMetrics(await deps.measureDisk())
      return E.right({ metrics: mergedMetrics([...measured.flat(), ...ofDisk]) })
    },
    runKeyTask: deps.runKeyTask,
    ...(deps.scenarios ?? NO_SCENARIOS),
  }
}

/** Implements the control socket, which the `hsmlab` command and the console call. */
export const controlHandlers = (deps: OperatorDeps): LocalHandlers<ControlMethods> =>
  unlessHeldUp(deps.clock, deps.chaos.active, unlimitedHandlers(deps))
