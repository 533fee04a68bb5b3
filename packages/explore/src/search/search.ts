/**
 * The search of `hsmlab chaos explore`: it chooses the faults under which a user's program runs, and turns the failures into findings.
 *
 * A clean run, without faults, has recorded the program's calls. A plan is the list of faults for one run. A fault makes one call fail in
 * one way, or is an outage of a zone or an HSM. A trial is the evaluated run of a plan, and its symptom is what went wrong. Trying every
 * plan would exceed any time budget, and one bug would be reported once for each call that it affects. The search therefore has these
 * steps:
 *
 * 1. It tries single faults in rounds. The first round has the first call of each name, and later rounds have further calls (`plans.ts`). A
 *    small budget thus covers every kind of call.
 * 2. After `EARLY_ROUNDS`, it tries pairs: a fault that the program survived, and a second one on a later call, which tests the recovery
 *    code. The remaining rounds follow.
 * 3. It shrinks each failing plan at once, by removing the faults that the failure does not need.
 * 4. At the end it groups the failed trials into findings, and repeats an example of a finding alone, to see whether it fails again.
 *
 * A job is a worker with its own instance, and runs one plan at a time. A stall is a fault that leaves a call unanswered, so its run mostly
 * waits. With several jobs, stalls therefore run beside the other plans, on extra jobs. With one job nothing may overlap, and they take
 * turns with the other plans. Once the program has waited `LONG_WAIT_MILLIS` for a call, the remaining stalls are skipped.
 *
 * The plans that the budget did not reach are returned as `untried`.
 */

import { invariant } from '@hsmlab/event-sourcing'
import { type Call, serviceOf } from '../plan/failure-modes.ts'
import { type CallFault, keyOf, type Outage, type Plan } from '../plan/plan.ts'
import { hasPairs, isSelected, type Selection } from '../plan/selection.ts'
import { RANK } from '../trial/symptom.ts'
import type { Trial } from '../trial/trial.ts'
import { type Cause, causeOfFault, type FailedTrial, type Group, groupsOf, hasFailed } from './findings.ts'
import { drawPair, faultsOf, isMomentary, roundsOf } from './plans.ts'

export type SearchOptions = Readonly<{
  /** The calls of the clean run. */
  calls: ReadonlyArray<Call>
  outages: ReadonlyArray<Outage>
  selection: Selection
  seed: number
  jobs: number
  /** Runs one plan. No two runs with the same `job` overlap. `undefined`: the search was stopped, or `cancel` was aborted. */
  run: (plan: Plan, job: number, cancel?: AbortSignal) => Promise<Trial | undefined>
  /** Whether another plan may start. Shrinking and confirming findings ignore the budget. */
  hasTime: (isFirstRound: boolean) => boolean
  /** `planned` grows when pairs are drawn. */
  onProgress: (progress: Readonly<{ done: number; planned: number; findings: number }>) => void
}>

/** `example`: the run that is reported. `repeats`: false if the plan did not fail in the same way when it ran alone. */
export type Finding = Group & Readonly<{ example: FailedTrial; repeats: boolean }>

export type SearchResult = Readonly<{
  /** One trial for each plan that was run, by `keyOf`. */
  trials: ReadonlyMap<string, Trial>
  findings: ReadonlyArray<Finding>
  /** The plans that were not run within the time budget. */
  untried: ReadonlyArray<Plan>
  isFirstRoundComplete: boolean
}>

const FIRST_JOB = 0
const FIRST_ROUND = 0
const SECOND_ROUND = 1
/** The number of rounds of single faults that run before the pairs. */
const EARLY_ROUNDS = 3
const PAIRS_MAX = 200
/** The number of pairs that are drawn for each single fault that the program survived. */
const PAIRS_PER_SURVIVED_FAULT = 2
/** The maximum number of runs of one group that are repeated to confirm a finding. */
const CONFIRMATIONS_MAX = 3
/** After a program has waited this long for a stalled call, no further call is stalled. */
export const LONG_WAIT_MILLIS = 20_000
/** Stalled runs are idle, so they run beside the jobs. */
const STALL_JOBS_MAX = 4

type QueuedPlan = Readonly<{ plan: Plan; round: number }>

const isStall = ({ plan: [fault] }: QueuedPlan): boolean => fault?._tag === 'call' && fault.mode === 'stall'

/** Splits plans into those up to and including `lastRound`, and the later ones. */
const splitAfter = (lastRound: number, plans: ReadonlyArray<QueuedPlan>) =>
  [plans.filter(({ round }) => round <= lastRound), plans.filter(({ round }) => round > lastRound)] as const

const range = (from: number, length: number): ReadonlyArray<number> =>
  Array.from({ length }, (_, index) => from + index)

/** Sorts trials by plan, so that the result does not depend on which job finished first. */
const sortedByPlan = <A extends Trial>(list: Iterable<A>): ReadonlyArray<A> =>
  [...list].toSorted((a, b) => keyOf(a.plan).localeCompare(keyOf(b.plan), 'en', { numeric: true }))

/** The selected single faults. A timeout is usually a setting of a client, so the first round stalls only one call of each service. */
export const singleFaults = ({
  calls,
  outages,
  selection,
}: Pick<SearchOptions, 'calls' | 'outages' | 'selection'>): ReadonlyArray<QueuedPlan> => {
  const stalled = new Set<string>()
  const queued = (fault: CallFault, round: number): QueuedPlan => {
    if (fault.mode !== 'stall' || round > FIRST_ROUND) return { plan: [fault], round }
    const isFirst = !stalled.has(serviceOf(fault.call))
    stalled.add(serviceOf(fault.call))
    return { plan: [fault], round: isFirst ? FIRST_ROUND : SECOND_ROUND }
  }
  const rounds = roundsOf(calls.flatMap(faultsOf).filter((fault) => isSelected(selection, fault)))
  const singles = rounds.flatMap((faults, round) => faults.map((fault) => queued(fault, round)))
  const round = singles.length === 0 ? FIRST_ROUND : EARLY_ROUNDS - 1
  const outagePlans = outages
    .filter((outage) => isSelected(selection, outage))
    .map((outage) => ({ plan: [outage], round }))
  return [...singles, ...outagePlans].toSorted((a, b) => a.round - b.round)
}

class Search {
  private readonly options: SearchOptions
  private readonly trials = new Map<string, Trial>()
  private readonly failed: FailedTrial[] = []
  private readonly untried: QueuedPlan[] = []
  /** The causes of the findings so far. */
  private readonly knownCauses = new Set<Cause>()
  private readonly cancelStalls = new AbortController()
  private hasWaitedLong = false
  /** The runs that were repeated to confirm a finding, by `keyOf`. */
  private readonly repeated = new Map<string, Trial | undefined>()
  private findingCount = 0
  private done = 0
  private planned = 0

  constructor(options: SearchOptions) {
    this.options = options
  }

  private async trialOf(plan: Plan, job: number, cancel?: AbortSignal): Promise<Trial | undefined> {
    const trial = this.trials.get(keyOf(plan)) ?? (await this.options.run(plan, job, cancel))
    if (trial !== undefined) this.trials.set(keyOf(plan), trial)
    return trial
  }

  /** Removes faults from the plan one at a time, as long as the run does at least the same harm. */
  private async shrink(trial: FailedTrial, job: number): Promise<FailedTrial> {
    const { plan, symptom } = trial
    for (const index of plan.length > 1 ? [...plan.keys()].toReversed() : []) {
      const smaller = await this.trialOf(plan.toSpliced(index, 1), job)
      if (smaller !== undefined && hasFailed(smaller) && smaller.isReached && smaller.symptom.rank <= symptom.rank)
        return this.shrink(smaller, job)
    }
    return trial
  }

  private async runOne(queued: QueuedPlan, job: number): Promise<void> {
    const trial = await this.trialOf(queued.plan, job, isStall(queued) ? this.cancelStalls.signal : undefined)
    if (trial === undefined) return void this.untried.push(queued)
    if (isStall(queued) && (trial.waited ?? 0) >= LONG_WAIT_MILLIS) this.hasWaitedLong = true
    if (hasFailed(trial)) {
      const smallest = await this.shrink(trial, job)
      const [fault, more] = smallest.plan
      if (fault !== undefined && more === undefined) this.knownCauses.add(causeOfFault(fault))
      this.failed.push(smallest)
      this.findingCount = groupsOf(this.failed, this.trials, this.options.calls).length
    }
    this.options.onProgress({ done: (this.done += 1), planned: this.planned, findings: this.findingCount })
  }

  /** Takes the next plan of the current round. Plans that would probably repeat a known finding come last in their round. */
  private takeNext(queue: QueuedPlan[]): QueuedPlan | undefined {
    const round = queue[0]?.round
    const isNew = ({ plan }: QueuedPlan): boolean => !plan.some((fault) => this.knownCauses.has(causeOfFault(fault)))
    const index = queue.findIndex((each) => each.round !== round || isNew(each))
    return queue.splice(queue[index]?.round === round ? index : 0, 1)[0]
  }

  private async runAll(plans: ReadonlyArray<QueuedPlan>, jobs: ReadonlyArray<number>): Promise<void> {
    const queue = [...plans]
    const work = async (job: number): Promise<void> => {
      while (queue[0] !== undefined && this.options.hasTime(queue[0].round === FIRST_ROUND)) {
        const next = this.takeNext(queue)
        if (next !== undefined && isStall(next) && this.hasWaitedLong) this.planned -= 1
        else if (next !== undefined) await this.runOne(next, job)
      }
    }
    await Promise.all(jobs.map(work))
    for (const each of queue) if (!(isStall(each) && this.hasWaitedLong)) this.untried.push(each)
  }

  private drawPairs(): ReadonlyArray<QueuedPlan> {
    const { outages, selection, seed } = this.options
    const survived = sortedByPlan(this.trials.values()).filter(
      ({ plan: [fault], symptom, isReached }) =>
        symptom === undefined && isReached && fault?._tag === 'call' && isMomentary(fault.mode),
    )
    const survivedOutages = outages.filter((outage) => {
      const trial = this.trials.get(keyOf([outage]))
      return trial !== undefined && trial.symptom === undefined
    })
    // A pair with a fault whose cause is known would only repeat that finding.
    const isWorthTrying = (fault: CallFault): boolean =>
      !this.knownCauses.has(causeOfFault(fault)) && isSelected(selection, fault)
    const count = hasPairs(selection) ? Math.min(PAIRS_MAX, PAIRS_PER_SURVIVED_FAULT * survived.length) : 0
    const drawn = range(0, count).flatMap((turn) => {
      const plan = drawPair(seed, turn, survived, survivedOutages, isWorthTrying)
      return plan === undefined ? [] : [[keyOf(plan), { plan, round: EARLY_ROUNDS }] as const]
    })
    this.planned += new Map(drawn).size
    return [...new Map(drawn).values()]
  }

  /** Repeats runs of a group one at a time, so that runs which share a file or a port cannot disturb each other. */
  private async confirm(group: Group, earlier: ReadonlyArray<Finding>): Promise<Finding> {
    const [first] = group.trials
    // A finding is not repeated if an earlier one has confirmed the same symptom, unless it concerns resources or the user's check.
    const isKnownByKindAlone = first.symptom.rank > RANK.silentFailure && first.symptom.lead === undefined
    if (isKnownByKindAlone && earlier.some(({ prefix, repeats }) => prefix === group.prefix && repeats))
      return { ...group, example: first, repeats: true }
    // A long wait for a stalled call is its own evidence, and would take as long again.
    if ((first.waited ?? 0) >= LONG_WAIT_MILLIS) return { ...group, example: first, repeats: true }
    for (const example of group.trials.slice(0, CONFIRMATIONS_MAX)) {
      const again = this.repeated.get(keyOf(example.plan)) ?? (await this.options.run(example.plan, FIRST_JOB))
      this.repeated.set(keyOf(example.plan), again)
      if (again === undefined) break
      if (again.symptom?.kind === example.symptom.kind && again.isReached) return { ...group, example, repeats: true }
    }
    return { ...group, example: first, repeats: false }
  }

  /** Runs the early rounds of `singles`, then the pairs, which are drawn from their results, and then the later rounds. */
  private async runSinglesAndPairs(singles: ReadonlyArray<QueuedPlan>): Promise<void> {
    const jobs = range(FIRST_JOB, this.options.jobs)
    const [early, later] = splitAfter(EARLY_ROUNDS - 1, singles)
    await this.runAll(early, jobs)
    await this.runAll([...this.drawPairs(), ...later], jobs)
  }

  /** The schedule for one job. The stalls of the first two rounds follow the first round, and the other stalls come last. */
  private async runSerially(stalls: ReadonlyArray<QueuedPlan>, others: ReadonlyArray<QueuedPlan>): Promise<void> {
    const [firstRound, laterRounds] = splitAfter(FIRST_ROUND, others)
    const [earlyStalls, laterStalls] = splitAfter(SECOND_ROUND, stalls)
    await this.runAll([...firstRound, ...earlyStalls], [FIRST_JOB])
    await this.runSinglesAndPairs(laterRounds)
    await this.runAll(laterStalls, [FIRST_JOB])
  }

  /** The schedule for several jobs. The stalls get extra jobs: `STALL_JOBS_MAX` in the first round, and one afterwards. */
  private async runInParallel(stalls: ReadonlyArray<QueuedPlan>, others: ReadonlyArray<QueuedPlan>): Promise<void> {
    const { jobs: firstExtraJob, hasTime } = this.options
    const runStalls = async (): Promise<void> => {
      const [firstRound, laterRounds] = splitAfter(FIRST_ROUND, stalls)
      await this.runAll(firstRound, range(firstExtraJob, STALL_JOBS_MAX))
      await this.runAll(laterRounds, [firstExtraJob])
    }
    const runOthers = async (): Promise<void> => {
      await this.runSinglesAndPairs(others)
      // If the budget is spent and the search can no longer pass, the running stalls are not worth waiting for.
      const cannotPass = this.failed.length > 0 || this.untried.some(({ round }) => round === FIRST_ROUND)
      if (cannotPass && !hasTime(true)) this.cancelStalls.abort()
    }
    await Promise.all([runStalls(), runOthers()])
  }

  async run(): Promise<SearchResult> {
    invariant(this.options.jobs >= 1, 'a search has at least one job')
    const singles = singleFaults(this.options)
    this.planned = singles.length
    const stalls = singles.filter(isStall)
    const others = singles.filter((each) => !isStall(each))
    await (this.options.jobs === 1 ? this.runSerially(stalls, others) : this.runInParallel(stalls, others))
    const findings: Finding[] = []
    for (const group of groupsOf(sortedByPlan(this.failed), this.trials, this.options.calls))
      findings.push(await this.confirm(group, findings))
    return {
      trials: this.trials,
      findings,
      untried: this.untried.map(({ plan }) => plan),
      isFirstRoundComplete: this.untried.every(({ round }) => round > FIRST_ROUND),
    }
  }
}

/** Tries single faults, outages and pairs. Then shrinks the failing plans, and confirms one run of each finding. */
export const search = (options: SearchOptions): Promise<SearchResult> => new Search(options).run()
