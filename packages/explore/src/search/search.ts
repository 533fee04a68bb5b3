import { type Call, serviceOf } from '../plan/failure-modes.ts'
import { type CallFault, keyOf, type Outage, type Plan } from '../plan/plan.ts'
import { hasPairs, isSelected, type Selection } from '../plan/selection.ts'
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

/** The number of rounds of single faults that run before the pairs. */
const EARLY_ROUNDS = 3
const PAIRS_MAX = 200
/** The maximum number of runs of one group that are repeated to confirm a finding. */
const CONFIRMATIONS_MAX = 3
/** After a program has waited this long for a stalled call, no further call is stalled. */
export const LONG_WAIT_MILLIS = 20_000
/** Stalled runs are idle, so they run beside the jobs. */
const STALL_JOBS_MAX = 4

/** A plan, and its round. Round 0 is the first round. */
type Queued = Readonly<{ plan: Plan; round: number }>

const isStall = ({ plan: [fault] }: Queued): boolean => fault?._tag === 'call' && fault.mode === 'stall'

const range = (from: number, length: number): ReadonlyArray<number> =>
  Array.from({ length }, (_, index) => from + index)

/** Sorts trials by plan, so that the result does not depend on which job finished first. */
const inOrder = <A extends Trial>(list: Iterable<A>): ReadonlyArray<A> =>
  [...list].toSorted((a, b) => keyOf(a.plan).localeCompare(keyOf(b.plan), 'en', { numeric: true }))

/** The selected single faults. A timeout is usually a setting of a client, so the first round stalls only one call of each service. */
export const singleFaults = ({
  calls,
  outages,
  selection,
}: Pick<SearchOptions, 'calls' | 'outages' | 'selection'>): ReadonlyArray<Queued> => {
  const stalled = new Set<string>()
  const queued = (fault: CallFault, round: number): Queued => {
    if (fault.mode !== 'stall' || round > 0) return { plan: [fault], round }
    const isFirst = !stalled.has(serviceOf(fault.call))
    stalled.add(serviceOf(fault.call))
    return { plan: [fault], round: isFirst ? 0 : 1 }
  }
  const rounds = roundsOf(calls.flatMap(faultsOf).filter((fault) => isSelected(selection, fault)))
  const singles = rounds.flatMap((faults, round) => faults.map((fault) => queued(fault, round)))
  const round = singles.length === 0 ? 0 : EARLY_ROUNDS - 1
  const lost = outages.filter((outage) => isSelected(selection, outage)).map((outage) => ({ plan: [outage], round }))
  return [...singles, ...lost].toSorted((a, b) => a.round - b.round)
}

class Search {
  private readonly options: SearchOptions
  private readonly trials = new Map<string, Trial>()
  private readonly failed: FailedTrial[] = []
  private readonly untried: Queued[] = []
  /** The causes of the findings so far. */
  private readonly known = new Set<Cause>()
  private readonly cancelStalls = new AbortController()
  private hasWaitedLong = false
  /** The runs that were repeated to confirm a finding, by `keyOf`. */
  private readonly repeated = new Map<string, Trial | undefined>()
  private findings = 0
  private done = 0
  private planned = 0

  constructor(options: SearchOptions) {
    this.options = options
  }

  private async tried(plan: Plan, job: number, cancel?: AbortSignal): Promise<Trial | undefined> {
    const trial = this.trials.get(keyOf(plan)) ?? (await this.options.run(plan, job, cancel))
    if (trial !== undefined) this.trials.set(keyOf(plan), trial)
    return trial
  }

  /** Removes faults from the plan one at a time, as long as the run does at least the same harm. */
  private async shrunk(trial: FailedTrial, job: number): Promise<FailedTrial> {
    const { plan, symptom } = trial
    for (const index of plan.length > 1 ? [...plan.keys()].toReversed() : []) {
      const smaller = await this.tried(plan.toSpliced(index, 1), job)
      if (smaller !== undefined && hasFailed(smaller) && smaller.isReached && smaller.symptom.rank <= symptom.rank)
        return this.shrunk(smaller, job)
    }
    return trial
  }

  private async runOne(queued: Queued, job: number): Promise<void> {
    const trial = await this.tried(queued.plan, job, isStall(queued) ? this.cancelStalls.signal : undefined)
    if (trial === undefined) return void this.untried.push(queued)
    if (isStall(queued) && (trial.waited ?? 0) >= LONG_WAIT_MILLIS) this.hasWaitedLong = true
    if (hasFailed(trial)) {
      const smallest = await this.shrunk(trial, job)
      const [fault, more] = smallest.plan
      if (fault !== undefined && more === undefined) this.known.add(causeOfFault(fault))
      this.failed.push(smallest)
      this.findings = groupsOf(this.failed, this.trials, this.options.calls).length
    }
    this.options.onProgress({ done: (this.done += 1), planned: this.planned, findings: this.findings })
  }

  /** Within a round, a fault whose cause is already known waits for the other kinds of fault. */
  private takeNext(queue: Queued[]): Queued | undefined {
    const round = queue[0]?.round
    const isNew = ({ plan }: Queued): boolean => !plan.some((fault) => this.known.has(causeOfFault(fault)))
    const index = queue.findIndex((each) => each.round !== round || isNew(each))
    return queue.splice(queue[index]?.round === round ? index : 0, 1)[0]
  }

  private async runAll(plans: ReadonlyArray<Queued>, jobs: ReadonlyArray<number>): Promise<void> {
    const queue = [...plans]
    const work = async (job: number): Promise<void> => {
      while (queue[0] !== undefined && this.options.hasTime(queue[0].round === 0)) {
        const next = this.takeNext(queue)
        if (next !== undefined && isStall(next) && this.hasWaitedLong) this.planned -= 1
        else if (next !== undefined) await this.runOne(next, job)
      }
    }
    await Promise.all(jobs.map(work))
    for (const each of queue) if (!(isStall(each) && this.hasWaitedLong)) this.untried.push(each)
  }

  private drawPairs(): ReadonlyArray<Queued> {
    const { outages, selection, seed } = this.options
    const survived = inOrder(this.trials.values()).filter(
      ({ plan: [fault], symptom, isReached }) =>
        symptom === undefined && isReached && fault?._tag === 'call' && isMomentary(fault.mode),
    )
    const bearable = outages.filter((outage) => {
      const trial = this.trials.get(keyOf([outage]))
      return trial !== undefined && trial.symptom === undefined
    })
    // A pair with a fault whose cause is known would only repeat that finding.
    const isOpen = (fault: CallFault): boolean => !this.known.has(causeOfFault(fault)) && isSelected(selection, fault)
    const count = hasPairs(selection) ? Math.min(PAIRS_MAX, 2 * survived.length) : 0
    const drawn = range(0, count).flatMap((turn) => {
      const plan = drawPair(seed, turn, survived, bearable, isOpen)
      return plan === undefined ? [] : [[keyOf(plan), { plan, round: EARLY_ROUNDS }] as const]
    })
    this.planned += new Map(drawn).size
    return [...new Map(drawn).values()]
  }

  /** Repeats runs of a group one at a time, so that runs which share a file or a port cannot disturb each other. */
  private async confirmed(group: Group, earlier: ReadonlyArray<Finding>): Promise<Finding> {
    const [first] = group.trials
    // The same symptom at another call needs no second proof, unless a resource or the check is its evidence.
    const isOfCall = first.symptom.rank > 2 && first.symptom.lead === undefined
    if (isOfCall && earlier.some(({ prefix, repeats }) => prefix === group.prefix && repeats))
      return { ...group, example: first, repeats: true }
    // A long wait for a stalled call is its own evidence, and would take as long again.
    if ((first.waited ?? 0) >= LONG_WAIT_MILLIS) return { ...group, example: first, repeats: true }
    for (const example of group.trials.slice(0, CONFIRMATIONS_MAX)) {
      const again = this.repeated.get(keyOf(example.plan)) ?? (await this.options.run(example.plan, 0))
      this.repeated.set(keyOf(example.plan), again)
      if (again === undefined) break
      if (again.symptom?.kind === example.symptom.kind && again.isReached) return { ...group, example, repeats: true }
    }
    return { ...group, example: first, repeats: false }
  }

  async run(): Promise<SearchResult> {
    const { jobs, hasTime } = this.options
    const singles = singleFaults(this.options)
    this.planned = singles.length
    const among = (areStalls: boolean, from: number, to: number): ReadonlyArray<Queued> =>
      singles.filter((each) => isStall(each) === areStalls && each.round >= from && each.round < to)
    const main = range(0, jobs)
    const runLater = async (from: number): Promise<void> => {
      await this.runAll(among(false, from, EARLY_ROUNDS), main)
      await this.runAll([...this.drawPairs(), ...among(false, EARLY_ROUNDS, Infinity)], main)
    }
    if (jobs === 1) {
      await this.runAll([...among(false, 0, 1), ...among(true, 0, 2)], main)
      await runLater(1)
      await this.runAll(among(true, 2, Infinity), main)
    } else {
      const runStalls = async (): Promise<void> => {
        await this.runAll(among(true, 0, 1), range(jobs, STALL_JOBS_MAX))
        await this.runAll(among(true, 1, Infinity), [jobs])
      }
      const runOthers = async (): Promise<void> => {
        await runLater(0)
        // The user's budget is spent, and a stalled run can no longer lead to a pass.
        const isDecided = this.failed.length > 0 || this.untried.some(({ round }) => round === 0)
        if (isDecided && !hasTime(true)) this.cancelStalls.abort()
      }
      await Promise.all([runStalls(), runOthers()])
    }
    const findings: Finding[] = []
    for (const group of groupsOf(inOrder(this.failed), this.trials, this.options.calls))
      findings.push(await this.confirmed(group, findings))
    return {
      trials: this.trials,
      findings,
      untried: this.untried.map(({ plan }) => plan),
      isFirstRoundComplete: this.untried.every(({ round }) => round > 0),
    }
  }
}

/** Tries single faults, outages and pairs. Then shrinks the failing plans, and confirms one run of each finding. */
export const search = (options: SearchOptions): Promise<SearchResult> => new Search(options).run()
