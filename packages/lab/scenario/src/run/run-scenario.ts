import { setMaxListeners } from 'node:events'
import * as E from 'fp-ts/lib/Either.js'
import { countText } from '@hsmlab/base'
import type { AsyncResult, InstanceStatus, Problem, Recording, RunFootprint } from '@hsmlab/operator-api'
import { LENIENCIES } from '@hsmlab/ports'
import { commands as commandsOf } from '../command/commands.ts'
import { secretsIn } from '../file/secrets.ts'
import { LONG_TIMEOUT_MILLIS, setClusterVariables } from '../command/user-commands.ts'
import type { Evidence } from '../evaluate/evidence.ts'
import { countsHits } from '../evaluate/hits.ts'
import { untriedBy } from '../evaluate/untried.ts'
import { expandedSource } from '../file/expanded-source.ts'
import type { Subject } from '../file/explore-step.ts'
import { footprintOf } from '../file/footprint.ts'
import type { Scenario } from '../file/scenario.ts'
import { actionsOf, hasBackgroundLoad, isOwnClient, runsCommands, usesAlias } from '../file/uses.ts'
import { OK, recorder } from '../load/samples.ts'
import { type RunClock, runClock } from '../ports/clock.ts'
import type { RunEvent } from '../ports/events.ts'
import type { RunningInstance } from '../ports/instance.ts'
import { makeReport } from '../report/make-report.ts'
import type { Report } from '../report/report.ts'
import { actions } from './actions.ts'
import { alarmWatch } from './alarm-watch.ts'
import { chooseFaults } from './choose-faults.ts'
import { cleanUp } from './clean-up.ts'
import { clusterPlaces } from './cluster-places.ts'
import { finalState } from './final-state.ts'
import { holdCall } from './hold-call.ts'
import { loadTarget } from './load-target.ts'
import { requireOneCluster } from './one-cluster.ts'
import { recordInParts } from './record-in-parts.ts'
import { notRun, prepareInstance, requireOwnSettings, runSetup, untilSteady } from './prepare.ts'
import { testRecovery, untilServicesWork } from './recovery.ts'
import type { IncidentObserver, IncidentStage, SearchPort } from './search-port.ts'
import { type Stage, stageOf } from './stage.ts'
import { type Load, startLoad } from './start-load.ts'
import { type Timeline, timeline } from './timeline.ts'
import { watch } from './watch.ts'

export type RunOptions = Readonly<{
  file: string
  source: string
  /** The scenario as `source` has it. */
  own: Scenario
  seed: number
  /** The program from the command line, which has replaced the scenario's clients. */
  subject?: Subject | undefined
  isShipped: boolean
  observeIncident: (stage: IncidentStage) => IncidentObserver
  fixOfCall: SearchPort['fixOfCall']
  /** Whether the instance was started for this run, and is removed afterwards. */
  isFresh: boolean
  /** Whether the run removes what its clients have created, because somebody goes on using the instance. */
  cleansUp: boolean
  /** Called before the run creates a key or a user, or injects a fault. */
  onBegin?: ((footprint: RunFootprint) => void) | undefined
  environment: Readonly<Record<string, string>>
  /** The complete environment of the scenario's commands. */
  variables: NodeJS.ProcessEnv
  pin: string
  admin: Readonly<{ username: string; password: string }>
  emit: (event: RunEvent) => void
  /** Interrupts the run. Its faults are still healed, and it is reported as interrupted. */
  signal: AbortSignal
}>

/** The wait for services that still restart or reconnect when the HSMs have converged. */
const SERVICES_MILLIS_MAX = 15_000

/** Converts the times of a recording to milliseconds since the load began. */
const recordedCalls = (
  recording: E.Either<Problem, Recording>,
  clock: RunClock,
): Pick<Evidence, 'calls' | 'unrecorded' | 'recordingFailure'> => {
  if (E.isLeft(recording)) return { calls: [], unrecorded: 0, recordingFailure: recording.left.message }
  const calls = recording.right.calls.map((call) => ({
    ...call,
    at: clock.fromWall(call.atMicros / 1000),
    millis: (call.micros ?? 0) / 1000,
  }))
  return { calls, unrecorded: recording.right.dropped }
}

/** Runs the user's check as a last step, while the program is still up. */
const checkAfterHealing = async (stage: Stage, emit: RunOptions['emit']): Promise<void> => {
  await stage.heal()
  const step = { from: stage.now(), isCommand: true }
  const result = await stage.check(LONG_TIMEOUT_MILLIS)
  if (result === undefined) return
  const text = `check: ${result.code === OK ? 'done' : [result.code, result.why ?? []].flat().join(': ')}`
  emit({ at: stage.now(), kind: 'action', text, step, ...(result.code !== OK && { isUnexpected: true }) })
}

/** Heals the faults, and tests the recovery if the scenario asserts it. The clients keep the connections of the load until then. */
const recoveryOf = async (stage: Stage, instance: RunningInstance, load: Load): Promise<Evidence['recovery']> => {
  const limits = (stage.scenario.assertions ?? []).flatMap(({ _tag, params }) =>
    _tag === 'recovers' ? params.within : [],
  )
  if (limits.length === 0) return undefined
  await stage.healFaults()
  const [recovery] = await Promise.all([
    testRecovery(instance, load.probes, Math.max(...limits), stage.signal),
    stage.heal(),
  ])
  return recovery
}

/** `onEnd` gets the function that ends the run, whatever its result is. `hasFailed`: the verdict is `failed`. */
const runPhases = async (
  asked: Scenario,
  instance: RunningInstance,
  options: RunOptions,
  onEnd: (end: (hasFailed: boolean) => Promise<void>) => void,
): AsyncResult<Report> => {
  const { signal, emit: onEvent, seed, isFresh, subject } = options
  const startedAt = new Date().toISOString()
  const prepared = await prepareInstance(asked, instance, isFresh)
  if (E.isLeft(prepared)) return prepared

  const events: RunEvent[] = []
  const clock = runClock()
  const drawn: string[] = []
  const { variables } = options
  const own = secretsIn(variables, [asked, options.own, subject]).map(({ value }) => value)
  const known = [options.admin.password, options.pin.slice(options.pin.indexOf(':') + 1), ...own]
  const commands = commandsOf({ variables, signal, now: clock.now, secrets: () => [...known, ...drawn] })
  const emit = (unmasked: RunEvent): void => {
    const event = { ...unmasked, text: commands.masked(unmasked.text) }
    events.push(event)
    onEvent(event)
  }
  const phase = (text: string): void => emit({ at: clock.now(), kind: 'phase', text })
  const run = Date.now().toString(36)
  const labelOf = (key: string): string => `${asked.name}-${run}-${key}`
  const loadEnd = new AbortController()
  // Every thread of every client listens to these signals.
  for (const each of [loadEnd.signal, signal]) setMaxListeners(0, each)
  const target = loadTarget(instance, options, drawn, loadEnd.signal)
  const { duration } = asked

  phase('steady state')
  const first = await untilSteady(asked, instance, signal)
  if (E.isLeft(first)) return first
  const chosen = await chooseFaults(asked, instance, first.right, seed)
  if (E.isLeft(chosen)) return chosen
  const scenario = chosen.right
  const expanded =
    scenario === asked ? undefined : expandedSource(options.source, options.own, scenario, seed, variables)
  if (expanded !== undefined) {
    const faults = countText(
      (scenario.timeline ?? []).filter((step) => asked.timeline?.includes(step) !== true).length,
      'fault',
    )
    emit({ at: 0, kind: 'clock', text: `seed ${seed} has chosen ${faults}` })
  }
  const checks = await instance.logChecks()

  const places = clusterPlaces(instance, seed, (key) => actor.labelOf(key))
  let named: string | undefined
  const follow = (status: InstanceStatus): void => {
    places.number(status)
    // The variables change only with the cluster, because a command may need the address of an HSM that is gone.
    const [cluster] = status.clusters
    if (cluster?.clusterId !== named) setClusterVariables(commands, status)
    if (cluster?.hsms[0] !== undefined) named = cluster.clusterId
  }
  follow(first.right)
  let load: Load | undefined
  const actor = actions({
    instance,
    places,
    target,
    commands,
    labelOf,
    usesAlias: usesAlias(scenario, isFresh),
    onLoad: (step) => load?.take(step),
    signal,
  })
  let stopped: Promise<void> | undefined
  const stopAll = async (): Promise<void> => {
    loadEnd.abort()
    actor.close()
    await (stopped ??= load?.stop())
  }
  const watchEnd = new AbortController()
  const prefix = `${scenario.name}-${run}`
  onEnd(async (hasFailed) => {
    watchEnd.abort()
    await stopAll()
    // The keys of a shipped scenario's steps are of no use after an interruption.
    const prefixes =
      signal.aborted && options.isShipped
        ? [`${prefix}-`]
        : (scenario.load ?? []).map(({ name }) => `${prefix}-${name}.`)
    const lines = options.cleansUp ? await cleanUp(instance, target, prefixes, hasFailed) : []
    for (const text of lines) onEvent({ at: clock.now(), kind: 'action', text })
  })
  options.onBegin?.(footprintOf(scenario, `${prefix}-`))
  phase('setup')
  const created = await runSetup(scenario, actor, commands)
  if (E.isLeft(created)) return created
  // A command of the setup may have configured another cluster.
  const configured = runsCommands(scenario) ? await requireOneCluster(scenario, instance, isFresh) : first
  if (E.isLeft(configured)) return configured
  follow(configured.right)
  const record = recorder()
  const parts = { load: () => load, timeline: (): Timeline => line, events: () => events, recorder: record }
  const stage = stageOf({
    ...parts,
    scenario,
    subject,
    instance,
    isFresh,
    commands,
    now: clock.now,
    onPhase: phase,
    signal,
  })
  const isObserved = scenario.incident !== undefined && countsHits(scenario) && !hasBackgroundLoad(scenario)
  const observer = isObserved ? options.observeIncident(stage) : undefined
  await observer?.beforeStart()
  const started = await startLoad(scenario, {
    instance,
    target,
    commands,
    subject,
    around: observer?.around,
    prefix,
    labelOf: actor.labelOf,
    now: clock.now,
    onPhase: phase,
    onEnd: (text, evidence) =>
      emit({ at: clock.now(), kind: 'problem', text, isUnexpected: true, isExit: true, ...evidence }),
    onDockerFailure: (text) => emit({ at: clock.now(), kind: 'problem', text, isUnexpected: true }),
    signal,
  })
  if (E.isLeft(started)) return started
  load = started.right
  const { cleanMillis, gate, turns } = load
  const observed = (await observer?.beforeLoad()) ?? E.right(undefined)
  if (E.isLeft(observed)) return observed
  const settings = await requireOwnSettings(scenario, instance)
  if (E.isLeft(settings)) return settings
  const isShippedIncident = observer !== undefined && options.isShipped
  if (isShippedIncident && !actionsOf(scenario).some((action) => action.do === 'restart')) {
    const status = await instance.status()
    if (E.isLeft(status)) return status
    places.aimAtSessionKeys(status.right)
  }

  const recorded = await recordInParts(instance)
  clock.begin()
  phase('load')
  const watching = watch(instance, clock.now, emit, follow, watchEnd.signal, duration)
  const alarms = alarmWatch({ scenario, instance, now: clock.now, emit, signal })
  const hsms = () => watching.observations().at(-1)?.hsms ?? first.right.clusters.flatMap((cluster) => cluster.hsms)
  const runMillis = (): number =>
    record.samples().reduce((longest, { millis }) => Math.max(longest, millis), cleanMillis)
  const isAimed = (scenario.load ?? []).some(isOwnClient)
  const callCount = observer && subject && (() => record.samples().length)
  const isPaused = (): boolean => gate.isClosed() || loadEnd.signal.aborted
  const hold = isAimed
    ? holdCall({ instance, beginTurn: turns.begin, hsms, runMillis, callCount, isPaused, signal })
    : undefined
  const beforeFault = async (): Promise<void> => {
    // A shipped incident has one fault. The next run of a command would cover up what the run that it hits has left.
    if (isShippedIncident && scenario.program === undefined) loadEnd.abort()
    await observer?.beforeFault()
  }
  const line = timeline({
    instance,
    places,
    actions: actor,
    alarms,
    holdCall: hold,
    toleratesLateTargets: scenario.assertions?.some(({ _tag }) => _tag === 'recovers') === true,
    prepareFor: isAimed ? recorded.prepareFor : undefined,
    beforeFault,
    now: clock.now,
    fromWall: clock.fromWall,
    emit,
    signal,
  })
  let endedAt = Infinity
  const paced = { now: clock.now, ended: loadEnd.signal, endedAt: () => endedAt, recorder: record }
  const loads = load.run(paced)
  await line.run(scenario.timeline ?? [], duration)
  endedAt = clock.now()
  loadEnd.abort()
  await loads
  const observedEnd = (await observer?.afterLoad()) ?? E.right(undefined)
  if (observer !== undefined && subject !== undefined) endedAt = clock.now()
  const recording = await recorded.stop()
  const recovery = await recoveryOf(stage, instance, load)
  if (observer === undefined && scenario.check !== undefined) await checkAfterHealing(stage, emit)
  await stopAll()
  await stage.heal()
  // A service that stays down is no error here. The checks that need it say so.
  void (await untilServicesWork(
    instance,
    recovery !== undefined || stage.convergedMillis() === undefined ? 0 : SERVICES_MILLIS_MAX,
    signal,
  ))
  const alarmFacts = await alarms.finish()
  watchEnd.abort()
  await watching.done
  if (E.isLeft(observedEnd) && !signal.aborted) return observedEnd
  const dockerProblem = commands.dockerProblem()
  if (dockerProblem !== undefined) return E.left(dockerProblem)

  phase('promises')
  const state = await finalState(scenario, instance, checks, drawn, {
    spans: line.spans(),
    fromWall: clock.fromWall,
    zonesAt: places.zonesAt,
    labelOf: actor.labelOf,
  })
  if (state.pidAfter === undefined && !signal.aborted)
    return notRun('hsmlab has stopped during the run, or its operator does not answer. See: hsmlab logs')
  const evidence: Evidence = {
    scenario,
    samples: record.samples(),
    missed: record.missed(),
    ...recordedCalls(recording, clock),
    output: commands.output(),
    isStrict: first.right.strict === true,
    rulesOff: LENIENCIES.filter((rule) => first.right.rulesOff?.includes(rule)),
    isInterrupted: signal.aborted,
    endedAt,
    schedule: line.schedule(),
    loadPauses: gate.pauses(),
    clientPauses: turns.pauses(),
    loadUser: options.pin.slice(0, options.pin.indexOf(':')),
    recovery,
    observations: watching.observations(),
    spans: line.spans(),
    events,
    alarms: alarmFacts,
    ledger: target.ledger.facts(),
    labelOf: actor.labelOf,
    convergedMillis: stage.convergedMillis(),
    pidBefore: first.right.pid,
    ...state,
  }
  const { file, fixOfCall } = options
  const environment = Object.fromEntries(
    Object.entries(options.environment).map(([key, text]) => [key, commands.masked(text)]),
  )
  const source = commands.masked(options.source)
  const facts = {
    file,
    source,
    expanded,
    untried: expanded === undefined ? undefined : untriedBy(evidence.spans, first.right),
    seed,
    startedAt,
    environment,
    isFresh,
    composeProject: instance.containers?.project,
    fixOfCall,
    hasCommand: subject !== undefined,
  }
  return E.right(
    makeReport(evidence, { ...facts, evaluateIncident: observer?.evaluate, isInterrupted: signal.aborted }),
  )
}

/** Runs a scenario on an instance. Left: why the scenario could not run. */
export const runScenario = async (
  scenario: Scenario,
  instance: RunningInstance,
  options: RunOptions,
): AsyncResult<Report> => {
  let end: ((hasFailed: boolean) => Promise<void>) | undefined
  let result: E.Either<Problem, Report> | undefined
  try {
    return (result = await runPhases(scenario, instance, options, (given) => (end = given)))
  } finally {
    await end?.(result !== undefined && E.isRight(result) && result.right.verdict === 'failed')
  }
}
