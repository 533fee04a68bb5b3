import test from 'ava'
import { type RunSeed, simulate } from '../src/simulate.ts'

const NOTHING_DONE = {
  histories: 1,
  commands: 0,
  faults: 0,
  steps: 0,
  virtualMillis: 0,
  elapsedMillis: 0,
  failure: undefined,
}

test('progress is reported after each history, with correct totals', async (t) => {
  const progress: number[] = []
  const report = await simulate({ seed: 21, runs: 2, onProgress: ({ done }) => void progress.push(done) })
  t.deepEqual(progress, [1, 2])
  t.like(report, { runs: 2, repeated: 1, failures: [], stopped: false })
  t.true(report.steps > 1000 && report.stepsPerSecond > 0 && report.historiesPerMinute > 0)
})

test('a signal stops the run between two histories', async (t) => {
  const signal = { aborted: false }
  const stop = (): void => {
    signal.aborted = true
  }
  const report = await simulate({ seed: 31, runs: 50, signal, onProgress: stop })
  t.like(report, { runs: 1, stopped: true })
})

test('a seed whose thread dies is reported as a failure, and the other seeds still run', async (t) => {
  const runSeed: RunSeed = (seed) =>
    seed === 42 ? Promise.reject(new Error('out of memory')) : Promise.resolve({ ...NOTHING_DONE, seed })
  const report = await simulate({ seed: 41, runs: 3, runSeed })
  t.is(report.runs, 3)
  t.deepEqual(
    report.failures.map(({ seed, violations }) => ({ seed, violations })),
    [{ seed: 42, violations: ['P7: the history could not be run: Error: out of memory'] }],
  )
})

test('a failure is reported with its seed and the shortest history found', async (t) => {
  // Every write is acknowledged, and none reaches the disk.
  const lying = { brokenDisk: { syncLie: 1, cellSyncLie: 1 } }
  const report = await simulate({ seed: 8, runs: 10, failuresMax: 1, shrinkTrials: 3, cluster: lying })
  const [failure] = report.failures
  t.true(report.stopped)
  t.true((failure?.violations.length ?? 0) > 0)
  t.regex(failure?.history.at(-1) ?? '', /all faults end/)
})
