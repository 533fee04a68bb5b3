import type { Resource } from '@hsmlab/audit'
import { NO_ANSWER, OK, type Phase, type Result } from '@hsmlab/scenario/engine'
import { type Changes, changesOf } from '../compare/changes.ts'
import type { RecordedCall } from '../plan/failure-modes.ts'
import { hasRace, injectionOf, phaseOf } from '../plan/plan.ts'
import { type CheckResult, INTERRUPTION, type Lab, LabFailure, type RunningCommand } from './lab.ts'
import type { UnreleasedCounts } from './leaks.ts'
import { raceWith, type SecondCopy, type WaitCriteria } from './race.ts'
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
  /** In a race: what the second copy created while the first was held. */
  ofCopy: ReadonlyArray<Resource> | undefined
  check: CheckResult | undefined
  /** The results of the profile, which does not include the check. */
  warnings: ReadonlyArray<string>
  held: UnreleasedCounts | undefined
}>

export type AttemptOptions = Supervision &
  Readonly<{
    /** For a server: the milliseconds that it gets to recover, and how many requests in a row must then succeed. */
    server: Readonly<{ recovery: number; successes: number }> | undefined
    isTest: boolean
    waiting: WaitCriteria
  }>

/** The time limit for the setup, the check, and the program in a clean run. */
export const DEFAULT_TIMEOUT_MILLIS = 600_000
/** The first request may initialize what the second one uses. */
const REQUESTS_UNDER_FAULTS = 2
const POLL_MILLIS = 100
/** Workers may still initialize when a server's port is open. Their calls belong to the start-up. */
const SETTLE_POLLS_MAX = 20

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

  copy: SecondCopy | undefined

  constructor(lab: Lab, options: AttemptOptions) {
    this.lab = lab
    this.options = options
  }

  /** Injects the faults of a phase, and supervises the work. `cutOff` runs while the faults are still active. */
  async run<A>(
    phase: Phase | undefined,
    work: (over: AbortSignal) => Promise<A>,
    cutOff: (cutoff: Cutoff) => Promise<void>,
  ): Promise<SupervisionResult<A>['outcome']> {
    const { lab, options, facts } = this
    const plan = options.plan.filter((fault) => phase === undefined || phaseOf(fault) === phase)
    const clean = options.clean.filter((call) => call.phase === phase)
    await lab.inject(plan.map((fault) => injectionOf(fault, clean)))
    const [begin, over] = [lab.now(), new AbortController()]
    const own = work(over.signal)
    const race = hasRace(plan) ? raceWith(lab, own, options.waiting, over.signal) : undefined
    const all = Promise.all([own, race]).then(([value]) => value)
    // The copies of a race take turns.
    const timeout = race === undefined ? options.timeout : 2 * options.timeout + options.waiting.quiet
    const { outcome, storm, waited } = await supervise(lab, all, { ...options, plan, clean, timeout }).finally(() =>
      over.abort(),
    )
    this.copy ??= await race
    facts.millis = Math.max(facts.millis, lab.now() - begin)
    if (typeof outcome === 'string') await cutOff(outcome)
    const { calls, dropped } = await lab.recording()
    await lab.heal()
    facts.calls = [...facts.calls, ...calls.map((call) => ({ ...call, ...(phase !== undefined && { phase }) }))]
    facts.unrecorded += dropped
    facts.storm ??= storm
    facts.waited ??= waited
    return outcome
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

/** Sends requests until enough succeed in a row, because a pool or a worker may still be broken. Resolves to the last failure. */
const untilServing = async (
  lab: Lab,
  options: AttemptOptions,
  hasExited: () => boolean,
): Promise<Result | undefined> => {
  const { recovery = 0, successes = 1 } = options.server ?? {}
  const end = lab.now() + recovery
  for (let inARow = 0; inARow < successes;) {
    const over = new AbortController()
    const supervision = { ...options, plan: [], timeout: recovery }
    const { outcome } = await supervise(lab, requestOnce(lab, over.signal), supervision).finally(() => over.abort())
    const result = typeof outcome === 'string' ? { code: NO_ANSWER } : outcome.value
    inARow = result.code === OK ? inARow + 1 : 0
    if (inARow > 0) continue
    if (lab.now() > end || hasExited()) return result
    await lab.pause(POLL_MILLIS, options.signal)
  }
  return undefined
}

const runServer = async (
  lab: Lab,
  phases: Phases,
  start: () => Promise<RunningCommand>,
  options: AttemptOptions,
): Promise<Ending> => {
  let [server, exit, why]: [RunningCommand | undefined, Result | undefined, string | undefined] = [
    undefined,
    undefined,
    undefined,
  ]
  const hasExited = (): boolean => exit !== undefined
  const cutOff = async (cutoff: Cutoff): Promise<void> => (cutoff === 'hung' ? undefined : server?.kill())
  const untilReady = async (over: AbortSignal): Promise<void> => {
    server = await start()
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

  // A request may fail while a fault is active.
  const sendRequests = async (over: AbortSignal): Promise<void> => {
    for (let sent = 0; sent < REQUESTS_UNDER_FAULTS && !over.aborted; sent += 1) await requestOnce(lab, over)
  }
  const served = await phases.run('serving', sendRequests, cutOff)
  if (served === 'killed' || served === 'no-timeout') return { _tag: served }
  const failure = await untilServing(lab, options, hasExited)
  if (failure === undefined) return { _tag: 'succeeded' }
  // The exit of a process is reported a little later than its closed port.
  await lab.pause(POLL_MILLIS, options.signal)
  return exit === undefined ? { _tag: 'not-serving', result: failure } : { _tag: 'exited', result: exit }
}

const runCommand = async (phases: Phases, start: () => Promise<RunningCommand>): Promise<Ending> => {
  let program: RunningCommand | undefined
  const work = async (): Promise<Result> => (program = await start()).ended
  const outcome = await phases.run(undefined, work, async () => program?.kill())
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
  const start = (): Promise<RunningCommand> => (started = lab.startProgram())
  try {
    const endProfile = await lab.profile()
    const ending = await (options.server === undefined
      ? runCommand(phases, start)
      : runServer(lab, phases, start, options))
    const profile = await endProfile()
    const changes = changesOf(await lab.stretches())
    // A killed program is evaluated after its second run. The check of a server may need that server.
    const isChecked = options.server === undefined ? ending._tag !== 'killed' : ending._tag === 'succeeded'
    const check = isChecked ? await lab.check(DEFAULT_TIMEOUT_MILLIS) : undefined
    if (options.signal.aborted) throw new LabFailure(INTERRUPTION)
    return { ...phases.facts, ...profile, ending, changes, ofCopy: phases.copy?.created, check }
  } finally {
    await (await started)?.stop()
  }
}
