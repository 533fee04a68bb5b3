// @ts-check
import { spawn } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { root } from '../build/sources.mjs'
import { processorSecondsOf, stopTagged } from './tagged-processes.mjs'

/** Runs a program, measures all its processes, and lets none of them outlive it. Without Linux and bash, it only runs the program. */

export const CAN_SUPERVISE = process.platform === 'linux' && existsSync('/bin/bash')

/** The shell reports the program's exit and then waits, so that its last figures can be read. */
const TAGGED = 'ulimit -S -x "$0" && "$@" </dev/null 3>&-; status=$?; echo >&3; read -r; exit $status'
const RUN_TAG = String(randomInt(10_000, 100_000)) + String(process.pid).padStart(7, '0')
const SAMPLE_MILLIS = 200
let programCount = 0

/**
 * `onLine` receives all output. `onTime` receives the time since its last call, also before each line that starts with `== `. `isGood`
 * means that the program exited with 0 within `secondsMax`. `stopped` names the processes that it left behind.
 * @param {string[]} command
 * @param {{ env?: NodeJS.ProcessEnv, secondsMax?: number, onLine: (line: string, isStdout: boolean) => void,
 *   onTime: (seconds: number, processorSeconds: number) => void }} options
 */
export const supervise = async (command, { env, secondsMax = Infinity, onLine, onTime }) => {
  const tag = RUN_TAG + String(++programCount).padStart(4, '0')
  if (CAN_SUPERVISE && programCount === 1) {
    const reaper = [join(import.meta.dirname, 'reaper.mjs'), RUN_TAG]
    spawn(process.execPath, reaper, { detached: true, stdio: ['pipe', 'ignore', 'ignore'] }).unref()
  }
  const [program = '', ...args] = CAN_SUPERVISE ? ['/bin/bash', '--norc', '-c', TAGGED, tag, ...command] : command
  const child = spawn(program, args, {
    cwd: root,
    env,
    stdio: ['pipe', 'pipe', 'pipe', 'pipe'],
    detached: CAN_SUPERVISE,
  })
  const start = process.uptime()
  let [lastAt, lastUsed, isLate] = [start, 0, false]
  const sample = () => {
    const [at, used] = [process.uptime(), CAN_SUPERVISE ? processorSecondsOf(tag, child.pid) : 0]
    onTime(at - lastAt, Math.max(used - lastUsed, 0))
    ;[lastAt, lastUsed] = [at, used]
    if (at - start > secondsMax) isLate ||= child.kill('SIGKILL')
  }
  const timer = setInterval(sample, SAMPLE_MILLIS)
  for (const stream of [child.stdout, child.stderr]) {
    createInterface(stream).on('line', (line) => {
      if (line.startsWith('== ')) sample()
      onLine(line, stream === child.stdout)
    })
  }
  child.stdio[3]?.on('data', sample).on('data', () => child.stdin.destroy())
  const closed = once(child, 'close')
  const [status] = await once(child, 'exit')
  clearInterval(timer)
  const stopped = CAN_SUPERVISE ? await stopTagged(tag) : []
  await closed
  return { isGood: status === 0, isLate, stopped }
}
