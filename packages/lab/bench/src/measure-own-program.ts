import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { withControl } from '@hsmlab/adapter-node/local'
import type { OwnProgram } from './figures.ts'
import { got } from './heal.ts'
import type { LoadGenerator } from './load.ts'
import { measureKitResets } from './measure-kit-resets.ts'
import { runTool } from './run-tool.ts'
import { HSMLAB, type BenchInstance, startInstance, startTemporary } from './targets.ts'
import { EXPLORE_JOBS, measureExplore, nodeMillis, timeResets, timeRun } from './time-commands.ts'

const measureRuns = async (runs: number): Promise<Pick<OwnProgram, 'runMillis' | 'emptyNodeMillis'>> => {
  const [runMillis, emptyNodeMillis]: [number[], number[]] = [[], []]
  // The first run fills the cache of compiled code.
  await timeRun()
  for (let run = 0; run < runs; run += 1) {
    runMillis.push(await timeRun())
    emptyNodeMillis.push(await nodeMillis('-e', '0'))
  }
  return { runMillis, emptyNodeMillis }
}

const measureStarts = async (folder: string, starts: number): Promise<ReadonlyArray<number>> => {
  const file = join(folder, 'state')
  const first = await startInstance(join(folder, 'first'))
  try {
    await runTool(process.execPath, [HSMLAB, 'save', file, '--data', first.data])
  } finally {
    await first.stop()
  }
  const millis: number[] = []
  for (let start = 0; start < starts; start += 1) {
    const instance = await startInstance(join(folder, `from-${start}`), ['--from', file])
    millis.push(instance.readyMillis)
    await instance.stop()
  }
  return millis
}

/** The time of a short test between two resets. */
const TEST_MILLIS = 100

/** Times the resets of an instance, and stops it. */
const measureResets = async ({ data, stop }: Pick<BenchInstance, 'data' | 'stop'>): Promise<ReadonlyArray<number>> => {
  try {
    return got(
      'connect',
      await withControl(data, async (control) =>
        E.right(
          await timeResets(
            async (method) => got(method, await control.call(method, {})),
            async () => {
              // An untouched instance would skip the restart.
              got('chaosInject', await control.call('chaosInject', { fault: { fault: 'lose-login' }, by: 'bench' }))
              await after(TEST_MILLIS)
            },
          ),
        ),
      ),
    )
  } finally {
    await stop()
  }
}

/** Times `hsmlab run`, starts from a saved state of the ready-made cluster, resets to a checkpoint, and `chaos explore`. */
export const measureOwnProgram = async (
  load: LoadGenerator,
  folder: string,
  { starts, resetKeys }: Readonly<{ starts: number; resetKeys: number }>,
): Promise<OwnProgram> => ({
  ...(await measureRuns(starts)),
  fromStateMillis: await measureStarts(folder, starts),
  resetMillis: await measureResets(await startInstance(join(folder, 'reset'), ['--allow-reset'])),
  temporaryResetMillis: await measureResets(await startTemporary()),
  kitResets: await measureKitResets(load, resetKeys),
  exploreJobs: EXPLORE_JOBS,
  exploreRunsPerMinute: await measureExplore(load, folder),
})
