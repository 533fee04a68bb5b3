import type { ClusterOptions } from './cluster/build-cluster.ts'
import { eventLoopTurn, systemClock } from './ground.ts'
import { type SeedOptions, type SeedReport, simulateSeed, type SimulationFailure } from './simulate-seed.ts'

/** One in this many histories is run twice. */
const REPEAT_EVERY = 16
const FAILURES_MAX = 5
const SHRINK_TRIALS_MAX = 200

export type SimulationProgress = Readonly<{ done: number; runs: number; seed: number; failures: number }>

/** Runs one seed, in this thread or in a worker. */
export type RunSeed = (seed: number, options: SeedOptions) => Promise<SeedReport>

export type SimulateOptions = Readonly<{
  /** The first seed. Later runs use consecutive seeds. */
  seed: number
  runs: number
  /** After this time no further seed starts. */
  millisMax?: number
  onProgress?: (progress: SimulationProgress) => void
  /** Checked between histories. An AbortSignal can be passed. */
  signal?: Readonly<{ aborted: boolean }>
  /** The number of shorter histories to try after each failure. Default: 200. */
  shrinkTrials?: number
  /** The run stops after this many failures. Default: 5. */
  failuresMax?: number
  /** The number of seeds that run concurrently. A value above 1 needs a `runSeed` that uses worker threads. */
  concurrency?: number
  runSeed?: RunSeed
  /** Breaks the cluster on purpose, for tests of the checks. */
  cluster?: Partial<ClusterOptions>
}>

export type SimulationReport = Readonly<{
  /** The number of completed seeds. */
  runs: number
  /** The number of seeds that were run twice. */
  repeated: number
  /** Sorted by seed. */
  failures: ReadonlyArray<SimulationFailure>
  /** Whether the signal or too many failures stopped the run early. */
  stopped: boolean
  /** Totals over all runs, except the runs that shrink failures. */
  commands: number
  faults: number
  steps: number
  virtualMillis: number
  elapsedMillis: number
  stepsPerSecond: number
  historiesPerMinute: number
}>

/** The result of a seed whose thread died. */
const lostReport = (seed: number, cause: unknown): SeedReport => ({
  seed,
  histories: 1,
  commands: 0,
  faults: 0,
  steps: 0,
  virtualMillis: 0,
  elapsedMillis: 0,
  failure: { seed, violations: [`P7: the history could not be run: ${String(cause)}`], history: [] },
})

const total = (reports: ReadonlyArray<SeedReport>, of: (report: SeedReport) => number): number =>
  reports.reduce((sum, report) => sum + of(report), 0)

/**
 * Runs `runs` histories of a three-HSM cluster, each drawn from its own seed. Programs create, use and delete keys and users while
 * processes crash, networks break and disks fail. Afterwards, hsmlab's promises are checked.
 */
export const simulate = async (options: SimulateOptions): Promise<SimulationReport> => {
  const { seed: firstSeed, runs, millisMax = Infinity, onProgress, signal, concurrency = 1 } = options
  const { failuresMax = FAILURES_MAX, shrinkTrials = SHRINK_TRIALS_MAX, runSeed = simulateSeed, cluster = {} } = options
  const startedAt = systemClock.monotonicMillis()
  const elapsed = (): number => systemClock.monotonicMillis() - startedAt
  const reports: SeedReport[] = []
  const failures: SimulationFailure[] = []
  let begun = 0

  const isOver = (): boolean =>
    begun >= runs || failures.length >= failuresMax || signal?.aborted === true || elapsed() >= millisMax

  const runWorker = async (): Promise<void> => {
    await eventLoopTurn() // Yields, so that signal handlers and the progress display can run.
    if (isOver()) return
    const seed = firstSeed + begun
    const isRepeated = begun % REPEAT_EVERY === 0
    begun += 1
    const report = await runSeed(seed, { isRepeated, shrinkTrials, cluster }).catch((cause: unknown) =>
      lostReport(seed, cause),
    )
    reports.push(report)
    if (report.failure !== undefined) failures.push(report.failure)
    onProgress?.({ done: reports.length, runs, seed, failures: failures.length })
    await runWorker()
  }

  await Promise.all(Array.from({ length: concurrency }, runWorker))
  const elapsedMillis = elapsed()
  const seconds = Math.max(elapsedMillis, 1) / 1000
  const steps = total(reports, (report) => report.steps)
  const histories = total(reports, (report) => report.histories)
  return {
    runs: reports.length,
    repeated: histories - reports.length,
    failures: failures.sort((a, b) => a.seed - b.seed),
    stopped: reports.length < runs && elapsedMillis < millisMax,
    commands: total(reports, (report) => report.commands),
    faults: total(reports, (report) => report.faults),
    steps,
    virtualMillis: total(reports, (report) => report.virtualMillis),
    elapsedMillis,
    stepsPerSecond: steps / seconds,
    historiesPerMinute: (histories / seconds) * 60,
  }
}
