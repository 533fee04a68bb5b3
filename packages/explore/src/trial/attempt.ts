import { SHORT_SESSION_MILLIS } from '@hsmlab/protocol/local'
import { type CheckOutput, LONG_TIMEOUT_MILLIS, NO_ANSWER, OK, type Phase, type Result } from '@hsmlab/scenario/engine'
import { type Changes, changesOf } from '../compare/changes.ts'
import type { Call, RecordedCall } from '../plan/failure-modes.ts'
import { callFaultsOf, hasMode, hasRace, injectionOf, isSameCall, phaseOf, type Plan } from '../plan/plan.ts'
import { INTERRUPTION, type Lab, LabFailure, type RunningCommand } from './lab.ts'
import type { UnreleasedCounts } from './leaks.ts'
import {
  isLongOutage,
  type RequestCounts,
  sendMany,
  untilCalled,
  watchCleanRun,
  type WatchResult,
} from './long-serving.ts'
import { raceWith, type SecondCopy, type WaitCriteria } from './race.ts'
import { type RecoveryLimits, untilServing } from './recovery.ts'
import type { RetryStorm } from './retry-storm.ts'
import { type Cutoff, supervise, type SupervisionResult, type Supervision } from './supervise.ts'
import { hasCrashed } from './symptom.ts'

/** How the program ended. For a server, `succeeded` means that it serves after the faults were healed. */
export type Ending =
  /** `hasOneFailed`: in a race, only one of the two copies succeeded. */
  | Readonly<{ _tag: 'succeeded'; hasOneFailed?: boolean }>
  | Readonly<{ _tag: Cutoff }>
  /** A command failed, or a server exited before it was ready. */
  | Readonly<{ _tag: 'failed'; result: Result }>
  /** A server exited after it was ready. */
  | Readonly<{ _tag: 'exited'; result: Result }>
  | Readonly<{ _tag: 'not-ready'; why: string }>
  | Readonly<{ _tag: 'not-serving'; result: Result }>

/** One start of the program. `millis`: the run time of a command, or the longer phase of a server. */
export type Attempt = Readonly<{
  ending: Ending
  calls: ReadonlyArray<RecordedCall>
  unrecorded: number
  millis: number
  storm: RetryStorm | undefined
  waited: number | undefined
  /** The changes since the reset, before the check. */
  changes: Changes
  copy: SecondCopy | undefined
  check: CheckOutput | undefined
  /** The results of the profile, which does not include the check. */
  warnings: ReadonlyArray<string>
  held: UnreleasedCounts | undefined
}> &
  ServerFacts

/** What the long runs of a server show. */
export type ServerFacts = Readonly<{
  watched?: WatchResult
  outage?: RequestCounts
  /** A background call has failed, and was not made again. */
  hasTimerStopped?: boolean
  /** The milliseconds from the server's readiness to its last request. */
  servedMillis?: number
}>

export type AttemptOptions = Supervision &
  Readonly<{
    server: RecoveryLimits | undefined
    /** See `long-serving.ts`. `idleNames` come from the clean run that `isWatched`. */
    watch: number
    isWatched?: boolean
    idleNames: WatchResult['idleNames']
    /** The milliseconds that a circuit breaker may stay open after a long outage. */
    breaker: number
    isTest: boolean
    waiting: WaitCriteria
  }>

/** The first request may initialize what the second one uses. */
const REQUESTS_UNDER_FAULTS = 2
const POLL_MILLIS = 100
/** Workers may still initialize when a server's port is open. Their calls belong to the start-up. */
const SETTLE_POLLS_MAX = 20

/** The call of a plan that a server may not have made by the end of its first requests. */
const timedTarget = ({ clean, idleNames }: AttemptOptions, plan: Plan): Call | undefined =>
  callFaultsOf(plan).findLast(
    ({ call, mode }) =>
      call.phase === 'serving' &&
      mode !== 'stall' &&
      (idleNames.includes(call.name) || clean.some((each) => each.isTimed && isSameCall(each, call))),
  )?.call

/** Collects what the phases of an attempt observe. */
class Phases {
  private readonly lab: Lab
  private readonly options: AttemptOptions
  readonly facts: { -readonly [K in 'calls' | 'unrecorded' | 'millis' | 'storm' | 'waited']: Attempt[K] } = {
    calls: [],
    unrecorded: 0,
    millis: 0,
    storm: undefined,
    waited: undefined,
  }

  server: ServerFacts = {}
  copy: SecondCopy | undefined
  program: RunningCommand | undefined

  constructor(lab: Lab, options: AttemptOptions) {
    this.lab = lab
    this.options = options
  }

  /** Injects the faults of a phase, and supervises the work. `cutOff`, or else `prolong`, runs while the faults are still active. */
  async run<A>(
    phase: Phase | undefined,
    work: (over: AbortSignal) => Promise<A>,
    cutOff: (cutoff: Cutoff) => Promise<void>,
    prolong?: () => Promise<void>,
  ): Promise<SupervisionResult<A>['outcome']> {
    const { lab, options, facts } = this
    // A server may assume its role in one phase, and use it in the next.
    const plan = options.plan.filter(
      (fault) => phase === undefined || phaseOf(fault) === phase || hasMode([fault], 'expiry'),
    )
    const clean = options.clean.filter((call) => call.phase === phase)
    await lab.inject(plan.map((fault) => injectionOf(fault, clean)))
    const [begin, over] = [lab.now(), new AbortController()]
    let finished: Readonly<{ value: A }> | undefined
    const own = work(over.signal).then((value) => {
      if (!over.signal.aborted) finished = { value }
      return value
    })
    const race = hasRace(plan)
      ? raceWith(lab, { work: own, program: () => this.program }, options.waiting, over.signal)
      : undefined
    const all = Promise.all([own, race]).then(([value]) => value)
    // The copies of a race take turns, and the second may start late.
    const timeout =
      (race === undefined ? 1 : 3) * options.timeout +
      (hasMode(plan, 'expiry') ? SHORT_SESSION_MILLIS : 0) +
      (timedTarget(options, plan) === undefined ? 0 : 2 * options.watch + options.timeout)
    const { outcome, storm, waited, isHealed } = await supervise(lab, all, {
      ...options,
      plan,
      clean,
      timeout,
    }).finally(() => over.abort())
    this.copy ??= await race
    facts.millis = Math.max(facts.millis, lab.now() - begin)
    if (typeof outcome === 'string') await cutOff(outcome)
    else if (!isHealed && storm === undefined) await prolong?.()
    const { calls, dropped } = await lab.recording()
    await lab.heal()
    facts.calls = [...facts.calls, ...calls.map((call) => ({ ...call, ...(phase !== undefined && { phase }) }))]
    facts.unrecorded += dropped
    facts.storm ??= storm
    facts.waited ??= waited
    // A second copy that has not even begun its work says nothing about the first, which has finished.
    return outcome === 'hung' && this.copy?.hasOverlapped === false && finished !== undefined ? finished : outcome
  }
}

/** Runs one request, and stops it when the signal is aborted. */
const requestOnce = async (lab: Lab, over: AbortSignal): Promise<Result> => {
  const request = lab.startRequest()
  const kill = (): void => void request.kill()
  over.addEventListener('abort', kill)
  const result = await request.ended
  over.removeEventListener('abort', kill)
  return over.aborted ? { code: NO_ANSWER } : result
}

const settle = async (lab: Lab, over: AbortSignal): Promise<void> => {
  for (let polls = 0, before = -1; polls < SETTLE_POLLS_MAX && !over.aborted; polls += 1) {
    const { calls } = await lab.recording()
    if (calls.length === before && calls.every(({ result }) => result !== undefined)) return
    before = calls.length
    await lab.pause(POLL_MILLIS, over)
  }
}

const requestInTime = async (lab: Lab, options: AttemptOptions, timeout: number): Promise<Result> => {
  const over = new AbortController()
  const { outcome } = await supervise(lab, requestOnce(lab, over.signal), { ...options, plan: [], timeout }).finally(
    () => over.abort(),
  )
  return typeof outcome === 'string' ? { code: NO_ANSWER } : outcome.value
}

/** A request may fail while a fault is active. */
const serveUnderFaults = (
  lab: Lab,
  phases: Phases,
  options: AttemptOptions,
  cutOff: (cutoff: Cutoff) => Promise<void>,
): Promise<SupervisionResult<void>['outcome']> => {
  const { plan, watch, signal } = options
  const sendRequests = async (over: AbortSignal): Promise<void> => {
    const [send, target] = [(): Promise<Result> => requestOnce(lab, over), timedTarget(options, plan)]
    for (let sent = 0; sent < REQUESTS_UNDER_FAULTS && !over.aborted; sent += 1) await send()
    if (target !== undefined) await untilCalled({ lab, send, watch, signal: over }, target)
  }
  const prolong = async (): Promise<void> => {
    const serving = {
      lab,
      watch,
      signal,
      send: () => requestInTime(lab, options, options.timeout + phases.facts.millis),
    }
    if (options.isWatched === true) phases.server = { watched: await watchCleanRun(serving) }
    else if (isLongOutage(plan)) phases.server = { outage: await sendMany(serving, watch) }
  }
  return phases.run('serving', sendRequests, cutOff, prolong)
}

/** Resolves to the last failure if the server does not serve again. The end of a timer shows only when its work is due. */
const testRecovery = async (
  lab: Lab,
  phases: Phases,
  options: AttemptOptions,
  limits: RecoveryLimits,
  hasExited: () => boolean,
): Promise<Result | undefined> => {
  const { plan, idleNames, watch, breaker, signal } = options
  const requests = { ...lab, hasExited, signal, send: () => requestInTime(lab, options, limits.recovery) }
  const struck = phases.facts.calls.filter((call) => call.struck === true)
  // A circuit breaker lets some calls fail, and then refuses requests by itself.
  const mayBeOpen = struck.length > REQUESTS_UNDER_FAULTS && struck.length < (phases.server.outage?.failed ?? 0)
  const failure = await untilServing(
    requests,
    mayBeOpen ? { ...limits, recovery: Math.max(limits.recovery, breaker) } : limits,
  )
  const name = callFaultsOf(plan).find(({ call }) => idleNames.includes(call.name))?.call.name
  if (name === undefined || struck.length === 0) return failure
  const before = (await lab.recording()).calls.length
  await lab.pause(watch, signal)
  const hasTimerStopped = (await lab.recording()).calls.slice(before).every((call) => call.name !== name)
  phases.server = { ...phases.server, hasTimerStopped }
  return failure ?? untilServing(requests, limits)
}

const runServer = async (
  lab: Lab,
  phases: Phases,
  start: () => Promise<RunningCommand>,
  options: AttemptOptions,
  limits: RecoveryLimits,
): Promise<Ending> => {
  let exit: Result | undefined
  let why: string | undefined
  const hasExited = (): boolean => exit !== undefined
  const cutOff = async (cutoff: Cutoff): Promise<void> => (cutoff === 'hung' ? undefined : phases.program?.kill())
  const untilReady = async (over: AbortSignal): Promise<void> => {
    const server = await start()
    void server.ended.then((result) => (exit = result))
    while (!hasExited() && !over.aborted) {
      const lacking = await lab.whyNotReady(over)
      if (lacking === undefined) return settle(lab, over)
      if (!over.aborted) why = lacking
      await lab.pause(POLL_MILLIS, over)
    }
  }
  const started = await phases.run('start-up', untilReady, cutOff)
  if (started === 'hung') return { _tag: 'not-ready', why: why ?? 'it does not respond' }
  if (typeof started === 'string') return { _tag: started }
  if (exit !== undefined) return { _tag: 'failed', result: exit }

  const readyAt = lab.now()
  const served = await serveUnderFaults(lab, phases, options, cutOff)
  if (served === 'killed' || served === 'no-timeout') return { _tag: served }
  const failure = await testRecovery(lab, phases, options, limits, hasExited)
  phases.server = { ...phases.server, servedMillis: lab.now() - readyAt }
  if (failure === undefined) return { _tag: 'succeeded' }
  // The exit of a process is reported a little later than its closed port.
  await lab.pause(POLL_MILLIS, options.signal)
  return exit === undefined ? { _tag: 'not-serving', result: failure } : { _tag: 'exited', result: exit }
}

const runCommand = async (phases: Phases, start: () => Promise<RunningCommand>): Promise<Ending> => {
  const work = async (): Promise<Result> => (await start()).ended
  const outcome = await phases.run(undefined, work, async () => phases.program?.kill())
  if (typeof outcome === 'string') return { _tag: outcome }
  const results = [outcome.value, phases.copy?.result ?? []].flat()
  const failures = results.filter(({ code }) => code !== OK).map((result) => ({ _tag: 'failed', result }) as const)
  const failure = failures.find(hasCrashed) ?? (failures.length === results.length ? failures[0] : undefined)
  return failure ?? { _tag: 'succeeded', hasOneFailed: failures.length > 0 }
}

/** Starts the program once under the faults of a plan, heals them, reads the resources, and runs the check. Rejects with `LabFailure`. */
export const attempt = async (lab: Lab, options: AttemptOptions): Promise<Attempt> => {
  const phases = new Phases(lab, options)
  let started: Promise<RunningCommand> | undefined
  const start = async (): Promise<RunningCommand> => (phases.program = await (started = lab.startProgram()))
  try {
    const endProfile = await lab.profile()
    const ending = await (options.server === undefined
      ? runCommand(phases, start)
      : runServer(lab, phases, start, options, options.server))
    const profile = await endProfile()
    const changes = changesOf(await lab.stretches())
    // A killed program is evaluated after its second run. The check of a server may need that server.
    const isChecked = options.server === undefined ? ending._tag !== 'killed' : ending._tag === 'succeeded'
    const check = isChecked ? await lab.check(LONG_TIMEOUT_MILLIS) : undefined
    if (options.signal.aborted) throw new LabFailure(INTERRUPTION)
    return { ...phases.facts, ...phases.server, ...profile, ending, changes, copy: phases.copy, check }
  } finally {
    await (await started)?.stop()
  }
}
