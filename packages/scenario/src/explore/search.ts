import { type Cause, causeOfFault, type Failed, type Group, groupsOf, hasFailed } from './causes.ts'
import { keyOf, type Outage, type Plan } from './plan.ts'
import { drawPair, singleRounds } from './plans.ts'
import type { Trial } from './trial.ts'
import type { Call } from './failure-modes.ts'

export type SearchOptions = Readonly<{
  /** The calls of the clean run. */
  calls: ReadonlyArray<Call>
  outages: ReadonlyArray<Outage>
  seed: number
  jobs: number
  /** Runs the program once, as job number `job`. `undefined`: the search was stopped. */
  run: (plan: Plan, job: number) => Promise<Trial | undefined>
  /** Whether the time budget allows another plan. Shrinking and confirming findings ignore the budget. */
  hasTime: () => boolean
  /** `planned` grows when pairs are drawn. */
  onProgress: (progress: Readonly<{ done: number; planned: number; findings: number }>) => void
}>

/** `example`: the run that is reported. `repeats`: a second run failed with the same symptom. */
export type Finding = Group & Readonly<{ example: Failed; repeats: boolean }>

export type SearchResult = Readonly<{
  /** One trial for each plan that was run. */
  trials: ReadonlyArray<Trial>
  findings: ReadonlyArray<Finding>
  /** The plans that were not run within the time budget. */
  untried: ReadonlyArray<Plan>
}>

/** The number of rounds of single faults that run before the pairs. */
const EARLY_ROUNDS = 3
const PAIRS_MAX = 200
/** The maximum number of runs of one group that are repeated to confirm a finding. */
const CONFIRMATIONS_MAX = 3

/** Runs `work` for each item, `jobs` at a time. Resolves to the items that remain when `shouldContinue` returns false. */
const inJobs = async <A>(
  items: ReadonlyArray<A>,
  jobs: number,
  shouldContinue: () => boolean,
  work: (item: A, job: number) => Promise<void>,
): Promise<ReadonlyArray<A>> => {
  const left = items.toReversed()
  const runJob = async (job: number): Promise<void> => {
    while (left.length > 0 && shouldContinue()) await work(left.pop() as A, job)
  }
  await Promise.all(Array.from({ length: jobs }, (_, job) => runJob(job)))
  return left.toReversed()
}

/** Tries single faults, outages and pairs. Then shrinks the failing plans, and confirms one run of each cause. */
export const search = async (options: SearchOptions): Promise<SearchResult> => {
  const { calls, outages, seed, jobs, run, hasTime } = options
  const trials = new Map<string, Trial>()
  const failed: Failed[] = []
  const untried: Plan[] = []
  const rounds = singleRounds(calls)
  let [done, planned] = [0, rounds.flat().length + outages.length]

  const tried = async (plan: Plan, job: number): Promise<Trial | undefined> => {
    const trial = trials.get(keyOf(plan)) ?? (await run(plan, job))
    if (trial !== undefined) trials.set(keyOf(plan), trial)
    return trial
  }
  /** Removes faults from the plan one at a time, as long as the run still fails. */
  const shrunk = async (trial: Failed, job: number): Promise<Failed> => {
    const { plan } = trial
    for (const index of plan.length > 1 ? [...plan.keys()].toReversed() : []) {
      const smaller = await tried(plan.toSpliced(index, 1), job)
      if (smaller !== undefined && hasFailed(smaller) && smaller.isReached) return shrunk(smaller, job)
    }
    return trial
  }
  const tryAll = async (plans: ReadonlyArray<Plan>): Promise<void> => {
    const left = await inJobs(plans, jobs, hasTime, async (plan, job) => {
      const trial = await tried(plan, job)
      if (trial === undefined) untried.push(plan)
      else if (hasFailed(trial)) failed.push(await shrunk(trial, job))
      options.onProgress({ done: (done += 1), planned, findings: groupsOf(failed).length })
    })
    for (const plan of left) untried.push(plan)
  }
  /** Sorts trials by plan, so that the result does not depend on which job finished first. */
  const inOrder = <A extends Trial>(list: Iterable<A>): ReadonlyArray<A> =>
    [...list].toSorted((a, b) => keyOf(a.plan).localeCompare(keyOf(b.plan), 'en', { numeric: true }))

  const drawPairs = (): ReadonlyArray<Plan> => {
    // Skips faults whose cause is already known, because a pair with them would only repeat that finding.
    const known = new Set<Cause>(groupsOf(failed).map(({ cause }) => cause))
    const survived = inOrder(trials.values()).filter(
      ({ plan: [fault], symptom, isReached }) =>
        symptom === undefined && isReached && fault?._tag === 'call' && fault.mode !== 'stall',
    )
    const bearable = outages.filter((outage) => trials.get(keyOf([outage]))?.symptom === undefined)
    const drawn = Array.from({ length: Math.min(PAIRS_MAX, 2 * survived.length) }, (_, turn) =>
      drawPair(seed, turn, survived, bearable, (fault) => !known.has(causeOfFault(fault))),
    )
    return [...new Map(drawn.flatMap((plan) => (plan === undefined ? [] : [[keyOf(plan), plan] as const]))).values()]
  }

  await tryAll([...rounds.slice(0, EARLY_ROUNDS).flat(), ...outages.map((outage) => [outage])])
  const pairs = drawPairs()
  planned += pairs.length
  await tryAll([...pairs, ...rounds.slice(EARLY_ROUNDS).flat()])

  const groups = groupsOf(inOrder(failed))
  const confirmed = new Map<Group, Failed>()
  await inJobs(
    groups,
    jobs,
    () => true,
    async (group, job) => {
      for (const trial of group.trials.slice(0, CONFIRMATIONS_MAX)) {
        const again = await run(trial.plan, job)
        if (again?.symptom?.kind === group.kind && again.isReached) return void confirmed.set(group, trial)
      }
    },
  )
  const findings = groups.flatMap((group) => {
    const example = confirmed.get(group) ?? group.trials[0]
    return example === undefined ? [] : [{ ...group, example, repeats: confirmed.has(group) }]
  })
  return { trials: [...trials.values()], findings, untried }
}
