import { type Cause, causeOfFault, type Failed, type Group, groupsOf, hasFailed } from './causes.ts'
import { keyOf, type Outage, type Plan } from './plan.ts'
import { drawPair, singleRounds } from './plans.ts'
import type { Trial } from './trial.ts'
import type { Call } from './ways.ts'

export type SearchParts = Readonly<{
  /** Of the clean run. */
  calls: ReadonlyArray<Call>
  outages: ReadonlyArray<Outage>
  seed: number
  jobs: number
  /** Runs the program once, as job number `job`. `undefined`: the search was stopped. */
  run: (plan: Plan, job: number) => Promise<Trial | undefined>
  /** Whether the budget allows another plan. Findings are shrunk and confirmed without it. */
  hasTime: () => boolean
  /** `planned` grows when pairs are drawn. */
  onProgress: (progress: Readonly<{ done: number; planned: number; findings: number }>) => void
}>

/** `example`: the run that is told. `repeats`: it failed alike when it was run again. */
export type Finding = Group & Readonly<{ example: Failed; repeats: boolean }>

export type Searched = Readonly<{
  /** One for each plan that was run. */
  trials: ReadonlyArray<Trial>
  findings: ReadonlyArray<Finding>
  /** The plans that the budget did not reach. */
  untried: ReadonlyArray<Plan>
}>

/** Pairs come after so many rounds of single faults. */
const EARLY_ROUNDS = 3
const PAIRS_MAX = 200
/** So many runs of one cause are run again, until one of them repeats. */
const CONFIRMATIONS_MAX = 3

/** Does `work` for each item, `jobs` at a time. Resolves to the items that were left when `goesOn` said no. */
const inJobs = async <A>(
  items: ReadonlyArray<A>,
  jobs: number,
  goesOn: () => boolean,
  work: (item: A, job: number) => Promise<void>,
): Promise<ReadonlyArray<A>> => {
  const left = items.toReversed()
  const runJob = async (job: number): Promise<void> => {
    while (left.length > 0 && goesOn()) await work(left.pop() as A, job)
  }
  await Promise.all(Array.from({ length: jobs }, (_, job) => runJob(job)))
  return left.toReversed()
}

/** Tries single faults, outages and pairs; shrinks what fails; and confirms one run of each cause. */
export const search = async (parts: SearchParts): Promise<Searched> => {
  const { calls, outages, seed, jobs, run, hasTime } = parts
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
  /** Leaves out one fault after the other, for as long as the run still fails. */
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
      parts.onProgress({ done: (done += 1), planned, findings: groupsOf(failed).length })
    })
    for (const plan of left) untried.push(plan)
  }
  /** In the order of their plans, which does not depend on which job was faster. */
  const inOrder = <A extends Trial>(list: Iterable<A>): ReadonlyArray<A> =>
    [...list].toSorted((a, b) => keyOf(a.plan).localeCompare(keyOf(b.plan), 'en', { numeric: true }))

  const drawPairs = (): ReadonlyArray<Plan> => {
    // A fault that the program fails on alone would only be found again.
    const known = new Set<Cause>(groupsOf(failed).map(({ cause }) => cause))
    const survived = inOrder(trials.values()).filter(
      ({ plan: [fault], symptom, isReached }) =>
        symptom === undefined && isReached && fault?._tag === 'call' && fault.way !== 'stall',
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
