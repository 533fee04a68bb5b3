/**
 * The search of `hsmlab chaos explore`: it runs a user's program under each plan of a list, and turns the failures into findings.
 *
 * A clean run, without faults, has recorded the program's calls. A plan is the list of faults for one run. A fault makes one call fail in
 * one way, or is an outage of a zone or an HSM. A trial is the evaluated run of a plan, and its symptom is what went wrong. One bug shows in
 * many trials, and a trial can fail by chance. The search therefore has these steps:
 *
 * 1. It runs the list of single faults (`run-list.ts`).
 * 2. On request it tries pairs: a fault that the program survived, and a second one on a later call, which tests the recovery code. It
 *    shrinks each failing pair at once, by removing the faults that the failure does not need.
 * 3. It groups the failed trials into findings, and repeats an example of a finding alone, to see whether it fails again.
 *
 * A server with an open circuit breaker looks like a broken one for a minute, and to wait that long in every failing run would be slow. The
 * runs of steps 1 and 2 therefore wait briefly. The example of each finding is then repeated with the full wait, and that result replaces
 * the first. If the server recovers, the next run of that finding becomes its example, because it may have another cause.
 *
 * A job is a worker with its own instance, and runs one plan at a time. A stall is a fault that leaves a call unanswered, so its run mostly
 * waits. With several jobs, stalls therefore run beside the other plans, on extra jobs. The stalls of one service run in turn, and end once
 * the program has waited `LONG_WAIT_MILLIS` for one, because a timeout is usually a setting of that service's client.
 */

import { invariant } from '@hsmlab/base'
import { serviceOf } from '../plan/failure-modes.ts'
import { type CallFault, callFaultsOf, hasMode, keyOf, type Plan } from '../plan/plan.ts'
import { hasPairs, isSelected } from '../plan/selection.ts'
import { RANK } from '../trial/symptom.ts'
import type { Trial } from '../trial/trial.ts'
import {
  causeOfFault,
  type FailedTrial,
  type Group,
  groupsOf,
  hasFailed,
  plainErrorOf,
  sentenceOf,
} from './findings.ts'
import { drawPair, isMomentary } from './pairs.ts'
import { type ListOptions, type Omission, runListOf } from './run-list.ts'
import { isInShard } from './shard.ts'

/** `findings` are not confirmed yet. Those of one `kind` differ only in their call. */
export type SearchProgress = Readonly<{
  done: number
  planned: number
  findings: ReadonlyArray<Readonly<{ kind: string; sentence: string }>>
}>

/** `hasFullWait`: see `recovery.ts`. */
type RunOptions = Readonly<{ hasFullWait: boolean; cancel?: AbortSignal | undefined }>

export type SearchOptions = ListOptions &
  Readonly<{
    seed: number
    jobs: number
    /** Runs one plan. No two runs with the same `job` overlap. `undefined`: the search was stopped, `cancel` was aborted, or the plan's test cannot run. */
    run: (plan: Plan, job: number, options: RunOptions) => Promise<Trial | undefined>
    /** Whether another plan may start. Shrinking and confirming findings ignore the time limit. */
    hasTime: () => boolean
    /** `planned` grows when pairs are drawn. */
    onProgress: (progress: SearchProgress) => void
  }>

/** `example`: the run that is reported. `repeats`: false if the plan did not fail in the same way when it ran alone. */
export type Finding = Group & Readonly<{ example: FailedTrial; repeats: boolean }>

export type SearchResult = Readonly<{
  /** One trial for each plan that was run, by `keyOf`. */
  trials: ReadonlyMap<string, Trial>
  findings: ReadonlyArray<Finding>
  omitted: ReadonlyArray<Omission>
}>

const FIRST_JOB = 0
const PAIRS_MAX = 200
/** The number of pairs that are drawn for each single fault that the program survived. */
const PAIRS_PER_SURVIVED_FAULT = 2
/** The maximum number of runs of one group that are repeated to confirm a finding. */
const CONFIRMATIONS_MAX = 3
/** After a program has waited this long for a stalled call, no further call of that service is stalled. */
export const LONG_WAIT_MILLIS = 20_000
/** Stalled runs are idle, so they run beside the jobs. */
const STALL_JOBS_MAX = 4

const FULL_WAIT: RunOptions = { hasFullWait: true }
const UNREPEATED_OUTAGE =
  'the server stopped serving in one run, and recovered at once when that run was repeated. It may be flaky.'

/** Lost data stays a finding, whatever a repetition shows. */
export const needsFullWait = ({ recovery, symptom }: Trial): boolean =>
  recovery === 'not-in-short-wait' && symptom?.kind !== 'loses-data'

const range = (from: number, length: number): ReadonlyArray<number> =>
  Array.from({ length }, (_, index) => from + index)

/** Sorts trials by plan, so that the result does not depend on which job finished first. */
const sortedByPlan = <A extends Trial>(list: Iterable<A>): ReadonlyArray<A> =>
  [...list].toSorted((a, b) => keyOf(a.plan).localeCompare(keyOf(b.plan), 'en', { numeric: true }))

class Search {
  private readonly options: SearchOptions
  private readonly trials = new Map<string, Trial>()
  private failed: FailedTrial[] = []
  private readonly omitted: Omission[] = []
  private readonly cancelStalls = new AbortController()
  /** The runs that were repeated to confirm a finding, by `keyOf`. */
  private readonly repeated = new Map<string, Trial | undefined>()
  /** The plain errors of other shards that the ids of this shard's findings depend on. */
  private readonly borrowed = new Map<string, Trial>()
  private found: SearchProgress['findings'] = []
  private done = 0
  private planned = 0

  constructor(options: SearchOptions) {
    this.options = options
  }

  private async trialOf(plan: Plan, job: number, options: RunOptions): Promise<Trial | undefined> {
    const trial = this.trials.get(keyOf(plan)) ?? (await this.options.run(plan, job, options))
    if (trial !== undefined) this.trials.set(keyOf(plan), trial)
    return trial
  }

  /** Removes faults from the plan one at a time, as long as the run does at least the same harm. */
  private async shrink(trial: FailedTrial, job: number): Promise<FailedTrial> {
    const { plan, symptom } = trial
    for (const index of plan.length > 1 ? [...plan.keys()].toReversed() : []) {
      const smaller = await this.trialOf(plan.toSpliced(index, 1), job, FULL_WAIT)
      if (smaller !== undefined && hasFailed(smaller) && smaller.isReached && smaller.symptom.rank <= symptom.rank)
        return this.shrink(smaller, job)
    }
    return trial
  }

  /** A finding must have the same id in a shard as in a whole search, so that one file of accepted findings serves both. */
  private async borrowPlainError(trial: FailedTrial, job: number): Promise<void> {
    const { shard, selection, run } = this.options
    const error = plainErrorOf(trial)
    if (error === undefined || isInShard(shard, error) || !isSelected(selection, error)) return
    const plain = this.borrowed.get(keyOf([error])) ?? (await run([error], job, { hasFullWait: false }))
    if (plain !== undefined) this.borrowed.set(keyOf([error]), plain)
  }

  private async runOne(plan: Plan, job: number): Promise<Trial | undefined> {
    const { hasTime } = this.options
    const cancel = hasMode(plan, 'stall') ? this.cancelStalls.signal : undefined
    const trial = hasTime() ? await this.trialOf(plan, job, { hasFullWait: false, cancel }) : undefined
    if (trial === undefined) return void this.omitted.push({ reason: hasTime() ? 'test' : 'time', plan })
    this.done += 1
    await this.collect(trial, job)
    return trial
  }

  /** Adds a trial to the findings, in the place of any earlier run of its plan, and reports the progress. */
  private async collect(trial: Trial, job: number): Promise<void> {
    const shrunk = hasFailed(trial) ? [await this.shrink(trial, job)] : []
    const [key, before] = [keyOf(trial.plan), this.failed.length]
    this.failed = [...this.failed.filter(({ plan }) => keyOf(plan) !== key), ...shrunk]
    if (hasFailed(trial) || this.failed.length < before) {
      this.found = groupsOf(this.failed, this.trials, this.options.calls).map(({ id, prefix, trials: [first] }) => ({
        kind: first.symptom.lead === undefined ? prefix : id,
        sentence: sentenceOf(first),
      }))
    }
    if (hasFailed(trial)) await this.borrowPlainError(trial, job)
    this.options.onProgress({ done: this.done, planned: this.planned, findings: this.found })
  }

  private groups(): ReadonlyArray<Group> {
    return groupsOf(sortedByPlan(this.failed), new Map([...this.borrowed, ...this.trials]), this.options.calls)
  }

  private async repeatWithFullWait({ plan, symptom }: FailedTrial, job: number): Promise<void> {
    const again = await this.options.run(plan, job, FULL_WAIT)
    if (again === undefined) return
    const notes = [
      ...(again.notes ?? []),
      ...(again.recovery === undefined && again.failure === undefined ? [UNREPEATED_OUTAGE] : []),
    ]
    this.trials.set(keyOf(plan), { ...again, notes })
    if (this.options.jobs === 1 && again.symptom?.kind === symptom.kind) this.repeated.set(keyOf(plan), again)
    await this.collect(again, job)
  }

  /** These runs mostly wait, so they use all jobs. After a server has recovered in one run of a finding, its other runs start together. */
  private async giveFullWaits(): Promise<void> {
    const tried = new Set<string>()
    for (let count = 1; ; count = this.options.jobs) {
      const due = this.groups()
        .filter(({ trials: [first] }) => needsFullWait(first))
        .flatMap(({ trials }) => trials.filter(needsFullWait).slice(0, count))
      if (due.every(({ plan }) => tried.has(keyOf(plan)))) return
      const work = async (job: number): Promise<void> => {
        for (const trial of due) {
          if (tried.has(keyOf(trial.plan))) continue
          tried.add(keyOf(trial.plan))
          await this.repeatWithFullWait(trial, job)
        }
      }
      await Promise.all(range(FIRST_JOB, this.options.jobs).map(work))
    }
  }

  /** Each job takes the next series, and runs its plans in turn, until one of them has waited long for a stalled call. */
  private async runAll(series: ReadonlyArray<ReadonlyArray<Plan>>, jobs: ReadonlyArray<number>): Promise<void> {
    const queue = series.values()
    const work = async (job: number): Promise<void> => {
      for (const plans of queue) {
        let waited = 0
        for (const plan of plans) {
          if (waited < LONG_WAIT_MILLIS) waited = (await this.runOne(plan, job))?.waited ?? 0
          else {
            this.omitted.push({ reason: 'long-wait', plan })
            this.planned -= 1
          }
        }
      }
    }
    await Promise.all(jobs.map(work))
  }

  private drawPairs(): ReadonlyArray<Plan> {
    const { outages, selection, seed } = this.options
    const survived = sortedByPlan(this.trials.values()).filter(
      ({ _tag, plan: [fault] }) => _tag === 'survived' && fault?._tag === 'call' && isMomentary(fault.mode),
    )
    const survivedOutages = outages.filter((outage) => this.trials.get(keyOf([outage]))?._tag === 'survived')
    // A pair with a fault whose cause is known would only repeat that finding.
    const knownCauses = new Set(this.failed.flatMap(({ plan }) => plan.map(causeOfFault)))
    const isWorthTrying = (fault: CallFault): boolean =>
      !knownCauses.has(causeOfFault(fault)) && isSelected(selection, fault)
    const drawn = range(0, Math.min(PAIRS_MAX, PAIRS_PER_SURVIVED_FAULT * survived.length)).flatMap((turn) => {
      const plan = drawPair(seed, turn, survived, survivedOutages, isWorthTrying)
      return plan === undefined ? [] : [[keyOf(plan), plan] as const]
    })
    this.planned += new Map(drawn).size
    return [...new Map(drawn).values()]
  }

  /** Repeats runs of a group one at a time, so that runs which share a file or a port cannot disturb each other. */
  private async confirm(group: Group, earlier: ReadonlyArray<Finding>): Promise<Finding> {
    const [first] = group.trials
    // The search was stopped before the full wait.
    if (needsFullWait(first)) return { ...group, example: first, repeats: false }
    // A finding is not repeated if an earlier one has confirmed the same symptom, unless it concerns resources or the user's check.
    const isKnownByKindAlone = first.symptom.rank > RANK.silentFailure && first.symptom.lead === undefined
    if (isKnownByKindAlone && earlier.some(({ prefix, repeats }) => prefix === group.prefix && repeats))
      return { ...group, example: first, repeats: true }
    // A long wait for a stalled call is its own evidence, and would take as long again.
    if ((first.waited ?? 0) >= LONG_WAIT_MILLIS) return { ...group, example: first, repeats: true }
    for (const example of group.trials.slice(0, CONFIRMATIONS_MAX)) {
      const hasFullWait = example.recovery !== 'not-in-full-wait'
      const again =
        this.repeated.get(keyOf(example.plan)) ?? (await this.options.run(example.plan, FIRST_JOB, { hasFullWait }))
      this.repeated.set(keyOf(example.plan), again)
      if (again === undefined) break
      if (hasFailed(again) && again.symptom.kind === example.symptom.kind && again.isReached)
        return { ...group, example: needsFullWait(example) ? again : example, repeats: true }
    }
    return { ...group, example: first, repeats: false }
  }

  private async runPlans(plans: ReadonlyArray<Plan>): Promise<void> {
    const { jobs, selection } = this.options
    const runEach = (some: ReadonlyArray<Plan>) =>
      this.runAll(
        some.map((plan) => [plan]),
        range(FIRST_JOB, jobs),
      )
    const runOthers = async (): Promise<void> => {
      await runEach(plans.filter((plan) => !hasMode(plan, 'stall')))
      await this.giveFullWaits()
      if (hasPairs(selection)) await runEach(this.drawPairs())
      // The search can no longer pass, so the running stalls are not worth waiting for.
      if (this.omitted.some(({ reason }) => reason === 'time')) this.cancelStalls.abort()
    }
    const stalls = plans.flatMap(callFaultsOf).filter(({ mode }) => mode === 'stall')
    const series = [...Map.groupBy(stalls, ({ call }) => serviceOf(call)).values()].map((faults) =>
      faults.map((fault) => [fault]),
    )
    if (jobs === 1) await runOthers().then(() => this.runAll(series, [FIRST_JOB]))
    else await Promise.all([runOthers(), this.runAll(series, range(jobs, STALL_JOBS_MAX))])
  }

  private async confirmAll(): Promise<ReadonlyArray<Finding>> {
    await this.giveFullWaits()
    const findings: Finding[] = []
    for (const group of this.groups()) findings.push(await this.confirm(group, findings))
    return findings
  }

  async run(): Promise<SearchResult> {
    invariant(this.options.jobs >= 1, 'a search has at least one job')
    const { plans, omitted } = runListOf(this.options)
    this.planned = plans.length
    this.options.onProgress({ done: 0, planned: this.planned, findings: [] })
    await this.runPlans(plans)
    await this.confirmAll()
    // A run that was disturbed can hide another symptom, which then shows in its repetition.
    for (const [key, again] of this.repeated) {
      if (again === undefined || !hasFailed(again) || again.symptom.kind === this.trials.get(key)?.symptom?.kind)
        continue
      this.failed.push(again)
    }
    return { trials: this.trials, findings: await this.confirmAll(), omitted: [...omitted, ...this.omitted] }
  }
}

/** Tries the list of single faults, and pairs on request. Then confirms one run of each finding. */
export const search = (options: SearchOptions): Promise<SearchResult> => new Search(options).run()
