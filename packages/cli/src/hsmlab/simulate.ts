import * as E from 'fp-ts/lib/Either.js'
import { simulate, type SimulationFailure, type SimulationProgress, type SimulationReport } from '@hsmlab/simulation'
import { simulationPool } from './simulation-pool.ts'
import type { HsmlabIo } from './program/context.ts'
import { progressBar } from './progress-bar.ts'
import { EXIT, type ExitCode, type Outcome, commandResult } from './outcome.ts'

export type SimulateOptions = Readonly<{
  seed: number
  runs: number
  /** Time limit in seconds. No new history starts after it. */
  seconds?: number
  /** Number of processes. */
  jobs: number
}>

const BAR = 'simulating {bar} {value}/{total} histories, {text}, {eta} s to go'

type Bar = Readonly<{ update: (progress: SimulationProgress) => void; stop: () => void }>

/** Shows a progress bar if the stream is a terminal. */
const progressOn = (stream: HsmlabIo['errors'], { seed, runs, seconds }: SimulateOptions): Bar => {
  if (stream.isTTY !== true || seconds !== undefined) return { update: () => undefined, stop: () => undefined }
  const bar = progressBar(stream, BAR)
  bar.show(0, runs, `seed ${seed}, 0 broken`)
  return {
    update: ({ done, seed: current, failures }) => bar.show(done, runs, `seed ${current}, ${failures} broken`),
    stop: bar.stop,
  }
}

const whole = (value: number): string => Math.round(value).toLocaleString('en-US')

const failureText = ({ seed, violations, history }: SimulationFailure): string =>
  [
    `Seed ${seed} breaks a promise:`,
    ...violations.map((violation) => `  ${violation}`),
    ...(history.length === 0
      ? []
      : ['in this history, the shortest one found:', ...history.map((line) => `  ${line}`)]),
    `Repeat it with: hsmlab simulate --seed ${seed} --runs 1`,
    '',
  ].join('\n')

const summary = (report: SimulationReport, { seed }: SimulateOptions): string => {
  const { runs, repeated, failures, stopped, commands, faults, steps, virtualMillis, elapsedMillis } = report
  const isRepeatable = !failures.some(({ violations }) => violations.some((violation) => violation.startsWith('P8')))
  const verdict = failures.length === 0 ? 'every promise was kept' : `${failures.length} broke a promise`
  const perHistory = whole(commands / Math.max(runs + repeated, 1))
  return [
    `${whole(runs)} histories of a cluster of three from seed ${seed} on${stopped ? ', then stopped' : ''}: ${verdict}.`,
    `${whole(commands)} commands (${perHistory} a history) through ${whole(faults)} faults; ` +
      `${whole(steps)} events, ${whole(virtualMillis / 1000)} virtual seconds in ${whole(elapsedMillis / 1000)} s: ` +
      `${whole(report.historiesPerMinute)} histories a minute; ` +
      `${whole(repeated)} were run twice${isRepeatable ? ' and came out the same' : ''}.`,
  ].join('\n')
}

const exitOf = ({ failures, stopped }: SimulationReport): ExitCode => {
  if (failures.length > 0) return EXIT.failed
  return stopped ? EXIT.interrupted : EXIT.done
}

/** Simulates clusters until all histories are done, enough have failed, or Ctrl-C is pressed. */
export const runSimulation = async (
  options: SimulateOptions,
  { errors, onStopSignal }: Pick<HsmlabIo, 'errors' | 'onStopSignal'>,
): Promise<Outcome> => {
  const bar = progressOn(errors, options)
  const signal = { aborted: false }
  onStopSignal(() => {
    signal.aborted = true
  })
  const { seed, runs, seconds, jobs } = options
  const pool = simulationPool(jobs)
  let report: SimulationReport
  const millisMax = seconds === undefined ? Infinity : seconds * 1000
  const work = { seed, runs, millisMax, signal, concurrency: jobs, runSeed: pool.runSeed, onProgress: bar.update }
  try {
    report = await simulate(work)
  } finally {
    pool.close()
    bar.stop()
  }
  const text = [...report.failures.map(failureText), summary(report, options)].join('\n')
  return E.right(commandResult(report, text, exitOf(report)))
}
