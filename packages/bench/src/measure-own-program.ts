import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { type ControlClient, withControl } from '@hsmlab/adapter-node/local'
import type { OwnProgram } from './figures.ts'
import { got } from './heal.ts'
import type { LoadGenerator } from './load.ts'
import { runTool } from './run-tool.ts'
import { HSMLAB, type Product, readyMadePin, startProduct, startTemporary } from './targets.ts'

const JOBS = 2
const RESETS = 9
/** The time of a short test between two resets. */
const TEST_MILLIS = 100
/** Waits 0.1 s and creates keys. This gives enough calls to inject faults for the whole measurement. */
const PROGRAM = 'sleep 0.1 && "$0" "$HSMLAB_PKCS11_MODULE" "$1" fill 10'

const nodeMillis = async (...args: ReadonlyArray<string>): Promise<number> => {
  const begin = performance.now()
  await runTool(process.execPath, args)
  return performance.now() - begin
}

/** Times `hsmlab run -- true` once. */
export const timeRun = (hsmlab = HSMLAB): Promise<number> => nodeMillis(hsmlab, 'run', '--', 'true')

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
  const first = await startProduct(join(folder, 'first'))
  try {
    await runTool(process.execPath, [HSMLAB, 'save', file, '--data', first.data])
  } finally {
    await first.stop()
  }
  const millis: number[] = []
  for (let start = 0; start < starts; start += 1) {
    const product = await startProduct(join(folder, `from-${start}`), ['--from', file])
    millis.push(product.readyMillis)
    await product.stop()
  }
  return millis
}

/** Creates a checkpoint, and times resets to it. The first reset is a warm-up, and is left out. */
export const timeResets = async (control: ControlClient): Promise<ReadonlyArray<number>> => {
  got('checkpoint', await control.call('checkpoint', {}))
  const millis: number[] = []
  for (let reset = 0; reset <= RESETS; reset += 1) {
    await after(TEST_MILLIS)
    const begin = performance.now()
    got('reset', await control.call('reset', {}))
    millis.push(performance.now() - begin)
  }
  return millis.slice(1)
}

/** Times the resets of an instance, and stops it. */
const measureResets = async ({ data, stop }: Pick<Product, 'data' | 'stop'>): Promise<ReadonlyArray<number>> => {
  try {
    return got('connect', await withControl(data, async (control) => E.right(await timeResets(control))))
  } finally {
    await stop()
  }
}

/** Runs `chaos explore` for `seconds`, with its reports in `folder`. Returns its runs a minute. */
export const measureExplore = async (
  { program }: LoadGenerator,
  folder: string,
  seconds: number,
  hsmlab = HSMLAB,
): Promise<number> => {
  const options = ['--json', '--seconds', String(seconds), '--jobs', String(JOBS), '--report', folder]
  const command = ['/bin/sh', '-c', PROGRAM, program, readyMadePin()]
  const explore = [process.execPath, hsmlab, 'chaos', 'explore', ...options, '--', ...command]
  // Findings (exit code 1) and an incomplete first round (5) are expected.
  const report = await runTool('/bin/sh', ['-c', '"$@" || case $? in 1 | 5) ;; *) exit 1 ;; esac', 'sh', ...explore])
  const { runs, millis } = JSON.parse(report) as { runs: number; millis: number }
  return (60_000 * runs) / millis
}

/** Times `hsmlab run`, starts from a saved state of the ready-made cluster, resets to a checkpoint, and `chaos explore`. */
export const measureOwnProgram = async (
  load: LoadGenerator,
  folder: string,
  { starts, exploreSeconds }: Readonly<{ starts: number; exploreSeconds: number }>,
): Promise<OwnProgram> => ({
  ...(await measureRuns(starts)),
  fromStateMillis: await measureStarts(folder, starts),
  resetMillis: await measureResets(await startProduct(join(folder, 'reset'), ['--allow-reset'])),
  temporaryResetMillis: await measureResets(await startTemporary()),
  exploreJobs: JOBS,
  exploreRunsPerMinute: await measureExplore(load, folder, exploreSeconds),
})
