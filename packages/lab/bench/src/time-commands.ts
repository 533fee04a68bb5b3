import type { LoadGenerator } from './load.ts'
import { runTool } from './run-tool.ts'
import { HSMLAB, readyMadePin } from './targets.ts'

/** Times the commands that test suites use. */

export const EXPLORE_JOBS = 2
const RESETS = 9
/** Waits 0.1 s and creates keys. */
const PROGRAM = 'sleep 0.1 && "$0" "$HSMLAB_PKCS11_MODULE" "$1" fill 10'

/** The list of runs is fixed, because kinds of fault differ in cost: a crash starts the program twice. */
const FAULTS = 'C_GenerateKey,error,lost-answer,persistent,crash'

/** The time of a Node process, without extra CA certificates. Reading them takes longer than the start of an empty Node. */
export const nodeMillis = async (...args: ReadonlyArray<string>): Promise<number> => {
  const begin = performance.now()
  await runTool(process.execPath, args, { NODE_EXTRA_CA_CERTS: undefined })
  return performance.now() - begin
}

/** Times `hsmlab run -- true` once. */
export const timeRun = (hsmlab = HSMLAB): Promise<number> => nodeMillis(hsmlab, 'run', '--', 'true')

/** Creates a checkpoint, and times resets to it. The first reset is a warm-up, and is left out. */
export const timeResets = async (
  call: (method: 'checkpoint' | 'reset') => Promise<unknown>,
  test: () => Promise<unknown>,
): Promise<ReadonlyArray<number>> => {
  await call('checkpoint')
  const millis: number[] = []
  for (let reset = 0; reset <= RESETS; reset += 1) {
    await test()
    const begin = performance.now()
    await call('reset')
    millis.push(performance.now() - begin)
  }
  return millis.slice(1)
}

/** Runs `chaos explore` on a fixed list of faults, with its reports in `folder`. Returns its runs a minute. */
export const measureExplore = async ({ program }: LoadGenerator, folder: string, hsmlab = HSMLAB): Promise<number> => {
  const options = ['--json', '--only', FAULTS, '--jobs', String(EXPLORE_JOBS), '--report', folder]
  const command = ['/bin/sh', '-c', PROGRAM, program, readyMadePin()]
  const explore = [process.execPath, hsmlab, 'chaos', 'explore', ...options, '--', ...command]
  // Findings (exit code 1) are expected.
  const report = await runTool('/bin/sh', ['-c', '"$@" || [ $? = 1 ]', 'sh', ...explore])
  const { runs, millis } = JSON.parse(report) as { runs: number; millis: number }
  return (60_000 * runs) / millis
}
