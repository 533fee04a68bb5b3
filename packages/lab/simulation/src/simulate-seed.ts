import type { Violation } from './check/violation.ts'
import type { ClusterOptions } from './cluster/build-cluster.ts'
import { ground, systemClock } from './ground.ts'
import { describeHistory } from './history/describe.ts'
import { planHistory } from './history/plan.ts'
import { type HistoryResult, runHistory } from './history/run-history.ts'
import type { Plan } from './history/steps.ts'
import { shrinkPlan } from './shrink.ts'

export type SeedOptions = Readonly<{
  /** Runs the seed twice, to check that it gives the same history (P8). */
  isRepeated: boolean
  /** The number of shorter histories to try after a failure. */
  shrinkTrials: number
  /** Breaks the cluster on purpose, for tests of the checks. */
  cluster?: Partial<ClusterOptions>
}>

export type SimulationFailure = Readonly<{
  seed: number
  /** In order of detection. */
  violations: ReadonlyArray<string>
  /** The shortest history found with the same failure, one line for each step. */
  history: ReadonlyArray<string>
}>

/** The result of one seed. The counts exclude the runs that shrink a failure. */
export type SeedReport = Readonly<{
  seed: number
  histories: number
  /** The number of operations that programs attempted. */
  commands: number
  faults: number
  /** The number of virtual clock events. */
  steps: number
  virtualMillis: number
  elapsedMillis: number
  failure: SimulationFailure | undefined
}>

const violationText = ({ promise, what }: Violation): string => `${promise}: ${what}`

type PlanRunner = (plan: Plan) => Promise<HistoryResult>
type Shrunk = Readonly<{ plan: Plan; result: HistoryResult }>

/** Shrinking a failure stops after this time. */
const SHRINK_MILLIS_MAX = 60_000

/** The shortest history found within a minute that breaks the same promise. */
const shrunk = async (plan: Plan, { violations }: HistoryResult, run: PlanRunner, trials: number): Promise<Shrunk> => {
  const promise = violations[0]?.promise
  const giveUpAt = systemClock.monotonicMillis() + SHRINK_MILLIS_MAX
  const breaksIt = async (candidate: Plan): Promise<boolean> =>
    systemClock.monotonicMillis() < giveUpAt &&
    (await run(candidate)).violations.some((violation) => violation.promise === promise)
  const shortest = await shrinkPlan(plan, breaksIt, trials)
  return { plan: shortest, result: await run(shortest) }
}

const failureOf = async (
  plan: Plan,
  results: readonly [HistoryResult, ...ReadonlyArray<HistoryResult>],
  run: PlanRunner,
  trials: number,
): Promise<SimulationFailure | undefined> => {
  const [first] = results
  const { seed } = plan
  const hashes = [...new Set(results.map(({ traceHash }) => traceHash))]
  if (hashes.length > 1) {
    const what = `P8: two runs of the seed differ: ${hashes.join(', ')}`
    return { seed, violations: [what], history: describeHistory(plan, first.journal.records) }
  }
  if (first.violations.length === 0) return undefined
  const { plan: shortest, result: last } = await shrunk(plan, first, run, trials)
  return {
    seed,
    violations: last.violations.map(violationText),
    history: describeHistory(shortest, last.journal.records),
  }
}

const sum = (numbers: ReadonlyArray<number>): number => numbers.reduce((total, each) => total + each, 0)

/** Runs the history of one seed, or runs it twice and compares the runs. A history that breaks a promise is shrunk. */
export const simulateSeed = async (seed: number, options: SeedOptions): Promise<SeedReport> => {
  const run: PlanRunner = (plan) => runHistory(ground, plan, options.cluster, options.isRepeated)
  const plan = planHistory(seed)
  const startedAt = systemClock.monotonicMillis()
  const first = await run(plan)
  const results: readonly [HistoryResult, ...HistoryResult[]] = options.isRepeated ? [first, await run(plan)] : [first]
  const elapsedMillis = systemClock.monotonicMillis() - startedAt
  const commands = ({ journal }: HistoryResult): number =>
    journal.records.filter(({ outcome }) => outcome._tag !== 'skipped').length
  return {
    seed,
    histories: results.length,
    commands: sum(results.map(commands)),
    faults: results.length * plan.steps.filter(({ kind }) => kind === 'fault').length,
    steps: sum(results.map(({ steps }) => steps)),
    virtualMillis: sum(results.map(({ virtualMillis }) => virtualMillis)),
    elapsedMillis,
    failure: await failureOf(plan, results, run, options.shrinkTrials),
  }
}
