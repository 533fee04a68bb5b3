import { SHORT_SESSION_MILLIS } from '@hsmlab/operator-api'
import type { Phase } from '@hsmlab/scenario/engine'
import type { Call } from '../plan/failure-modes.ts'
import { callFaultsOf, hasMode, hasRace, injectionOf, isSameCall, phaseOf, type Plan } from '../plan/plan.ts'
import type { Attempt, AttemptOptions, ServerFacts } from './attempt.ts'
import type { Lab, RunningCommand } from './lab.ts'
import { raceWith, type SecondCopy } from './race.ts'
import { type Cutoff, supervise, type SupervisionResult } from './supervise.ts'

/** The call of a plan that a server may not have made by the end of its first requests. */
export const timedTarget = ({ clean, idleNames }: AttemptOptions, plan: Plan): Call | undefined =>
  callFaultsOf(plan).findLast(
    ({ call, mode }) =>
      call.phase === 'serving' &&
      mode !== 'stall' &&
      (idleNames.includes(call.name) || clean.some((each) => each.isTimed && isSameCall(each, call))),
  )?.call

/** Collects what the phases of an attempt observe. */
export class Phases {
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
