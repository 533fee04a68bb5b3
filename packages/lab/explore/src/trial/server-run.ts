import { NO_ANSWER, type Result } from '@hsmlab/scenario/engine'
import { allowsFailure, callFaultsOf, hasRace } from '../plan/plan.ts'
import type { AttemptOptions, Ending, ServerFacts } from './attempt.ts'
import type { Lab, RunningCommand } from './lab.ts'
import { failedCallsIn, isLateExit } from './late-exit.ts'
import { isLongOutage, sendMany, untilCalled, watchCleanRun } from './long-serving.ts'
import { type Phases, timedTarget } from './phases.ts'
import { FULL_WAIT_MILLIS, lastingErrorsIn, type RecoveryLimits, untilServing } from './recovery.ts'
import { type Cutoff, supervise, type SupervisionResult } from './supervise.ts'

/** The first request may initialize what the second one uses. */
const REQUESTS_UNDER_FAULTS = 2
const POLL_MILLIS = 100
/** Workers may still initialize when a server's port is open. Their calls belong to the start-up. */
const SETTLE_POLLS_MAX = 20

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

/** One start of a server: its start-up, requests under the faults, and the test of its recovery. */
export class ServerRun {
  private readonly lab: Lab
  private readonly phases: Phases
  private readonly options: AttemptOptions
  private readonly limits: RecoveryLimits
  private exit: Result | undefined
  private whyNotReady = 'it does not respond'
  private laterRequests: Readonly<{ results: Result[]; failedBefore: number }> | undefined

  constructor(lab: Lab, phases: Phases, options: AttemptOptions, limits: RecoveryLimits) {
    this.lab = lab
    this.phases = phases
    this.options = options
    this.limits = limits
  }

  private readonly hasExited = (): boolean => this.exit !== undefined

  private readonly cutOff = async (cutoff: Cutoff): Promise<void> =>
    cutoff === 'hung' ? undefined : this.phases.program?.kill()

  private record(facts: ServerFacts): void {
    this.phases.server = { ...this.phases.server, ...facts }
  }

  /** Returns the milliseconds that the server was given. */
  private recordNoRecovery(): number {
    const millis = Math.max(this.limits.recovery, this.options.hasFullWait === true ? FULL_WAIT_MILLIS : 0)
    this.record({ recovery: millis < FULL_WAIT_MILLIS ? 'not-in-short-wait' : 'not-in-full-wait' })
    return millis
  }

  /** `undefined`: the work has exceeded `timeout` milliseconds. */
  private async inTime<A>(
    timeout: number,
    work: (over: AbortSignal) => Promise<A>,
  ): Promise<Readonly<{ value: A }> | undefined> {
    const over = new AbortController()
    const supervision = { ...this.options, plan: [], timeout }
    const { outcome } = await supervise(this.lab, work(over.signal), supervision).finally(() => over.abort())
    return typeof outcome === 'string' ? undefined : outcome
  }

  private async send(over: AbortSignal): Promise<Result> {
    const result = await requestOnce(this.lab, over)
    this.laterRequests?.results.push(result)
    return result
  }

  private async sendInTime(timeout: number): Promise<Result> {
    return (await this.inTime(timeout, (over) => this.send(over)))?.value ?? { code: NO_ANSWER }
  }

  /** Passes the result of a request on, and notes whether a call of an outage has failed by now. */
  private readonly noteFailedCalls = async (result: Result): Promise<Result> => {
    if (this.laterRequests !== undefined || !allowsFailure(this.options.plan)) return result
    const failedBefore = failedCallsIn((await this.lab.recording()).calls).length
    if (failedBefore > 0) this.laterRequests = { results: [], failedBefore }
    return result
  }

  private async untilReady(over: AbortSignal): Promise<void> {
    while (!this.hasExited() && !over.aborted) {
      const lacking = await this.lab.whyNotReady(over)
      if (lacking === undefined) return settle(this.lab, over)
      if (!over.aborted) this.whyNotReady = lacking
      await this.lab.pause(POLL_MILLIS, over)
    }
  }

  /** A circuit breaker can open during the start-up too. The faults are healed by now. */
  private async becomesReadyLate(): Promise<boolean> {
    const { plan, hasFullWait = false } = this.options
    if (hasRace(plan) || !this.phases.facts.calls.some(({ struck }) => struck === true)) return false
    const isReady = hasFullWait && (await this.inTime(FULL_WAIT_MILLIS, (over) => this.untilReady(over))) !== undefined
    if (isReady) this.record({ recovery: 'slow' })
    else this.recordNoRecovery()
    return isReady
  }

  /** `undefined`: the server is ready. */
  private async startUp(start: () => Promise<RunningCommand>): Promise<Ending | undefined> {
    const work = async (over: AbortSignal): Promise<void> => {
      const server = await start()
      void server.ended.then((result) => (this.exit = result))
      await this.untilReady(over)
    }
    const started = await this.phases.run('start-up', work, this.cutOff)
    if (started === 'killed' || started === 'no-timeout') return { _tag: started }
    if (started === 'hung' && !(await this.becomesReadyLate())) return { _tag: 'not-ready', why: this.whyNotReady }
    return this.exit && { _tag: 'failed', result: this.exit }
  }

  /** A request may fail while a fault is active. */
  private serveUnderFaults(): Promise<SupervisionResult<void>['outcome']> {
    const { lab, phases, options } = this
    const { plan, watch, signal } = options
    const sendRequests = async (over: AbortSignal): Promise<void> => {
      const send = (): Promise<Result> => this.send(over).then(this.noteFailedCalls)
      const target = timedTarget(options, plan)
      for (let sent = 0; sent < REQUESTS_UNDER_FAULTS && !over.aborted; sent += 1) await send()
      if (target !== undefined) await untilCalled({ lab, send, watch, signal: over }, target)
    }
    const prolong = async (): Promise<void> => {
      const send = (): Promise<Result> =>
        this.sendInTime(options.timeout + phases.facts.millis).then(this.noteFailedCalls)
      const serving = { lab, watch, signal, send }
      if (options.isWatched === true) this.record({ watched: await watchCleanRun(serving) })
      else if (isLongOutage(plan)) this.record({ outage: await sendMany(serving, watch) })
    }
    return phases.run('serving', sendRequests, this.cutOff, prolong)
  }

  private async serveAgain(): Promise<Result | undefined> {
    const { lab, limits, hasExited } = this
    const { signal, hasFullWait = false } = this.options
    const requests = { ...lab, hasExited, signal, send: () => this.sendInTime(limits.recovery) }
    const { failure, isSlow } = await untilServing(requests, limits, hasFullWait)
    if (isSlow && failure === undefined) this.record({ recovery: 'slow' })
    return failure
  }

  /** Resolves to the last failure if the server does not serve again. The end of a timer shows only when its work is due. */
  private async testRecovery(): Promise<Result | undefined> {
    const { lab } = this
    const { plan, idleNames, watch, signal } = this.options
    const failure = await this.serveAgain()
    const name = callFaultsOf(plan).find(({ call }) => idleNames.includes(call.name))?.call.name
    if (name === undefined || !this.phases.facts.calls.some(({ struck }) => struck === true)) return failure
    const before = (await lab.recording()).calls.length
    await lab.pause(watch, signal)
    this.record({ hasTimerStopped: (await lab.recording()).calls.slice(before).every((call) => call.name !== name) })
    return failure ?? this.serveAgain()
  }

  /** Rejects with `LabFailure`. */
  async run(start: () => Promise<RunningCommand>): Promise<Ending> {
    const { lab, options } = this
    const failedStart = await this.startUp(start)
    if (failedStart !== undefined) return failedStart
    const [readyAt, { calls: ofStartUp }] = [lab.now(), await lab.recording()]
    const served = await this.serveUnderFaults()
    if (served === 'killed' || served === 'no-timeout') return { _tag: served }
    const { calls: untilHeal } = await lab.recording()
    const failure = await this.testRecovery()
    const { calls } = await lab.recording()
    const allCalls = [...ofStartUp, ...calls]
    this.record({ servedMillis: lab.now() - readyAt, allCalls })
    if (failure === undefined) return { _tag: 'succeeded' }
    this.record({ lastingErrors: lastingErrorsIn(calls.slice(untilHeal.length)) })
    // The exit of a process is reported a little later than its closed port.
    await lab.pause(POLL_MILLIS, options.signal)
    if (this.exit === undefined) return { _tag: 'not-serving', result: failure, millis: this.recordNoRecovery() }
    const evidence = this.phases.program?.evidence?.()
    const isLate =
      allowsFailure(options.plan) &&
      isLateExit({ text: this.exit.code, ...evidence }, calls, this.laterRequests, options.idleNames)
    return { _tag: 'exited', result: this.exit, failedCalls: failedCallsIn(allCalls).length, isLate, ...evidence }
  }
}
