/**
 * Runs a program so that none of its processes outlives it.
 *
 * A process group does not hold them all, because tests start daemons. An environment variable does not either, because tests clear the
 * environment. Every descendant inherits resource limits, so a random value of RLIMIT_LOCKS serves as a tag. Linux has not enforced that
 * limit since 2.4 (getrlimit(2)). A separate process stops the tagged processes, so that this also happens after kill -9 of the runner.
 */

import { spawn } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { join } from 'node:path'

const TAGGED = `ulimit -S -x "$0" && TIMEFORMAT='Processor time: %1U s user, %1S s system' && time "$@"`
const LOOPBACK_ONLY = ['unshare', '--map-root-user', '--net', 'sh', '-c', 'busybox ip link set lo up && exec "$0" "$@"']
/** A longer delay would fire immediately. */
const TIMER_MILLIS_MAX = 2 ** 31 - 1

/**
 * Runs Node with `args`, on Linux, and stops it after `secondsMax`. `log` receives all output. `isGood` means that the program exited with 0
 * in time, and that no process is left.
 */
export const supervise = async (args, { cwd, env, secondsMax, log, isOffline }) => {
  const tag = String(randomInt(2 ** 30, 2 ** 31))
  const reaper = spawn(process.execPath, [join(import.meta.dirname, 'reaper.mjs'), tag], { env, detached: true })
  const stdio = ['ignore', 'pipe', 'pipe']
  const command = [...(isOffline ? LOOPBACK_ONLY : []), process.execPath, ...args]
  const child = spawn('bash', ['-c', TAGGED, tag, ...command], { cwd, env, stdio, detached: true })
  let stdout = ''
  child.stdout.setEncoding('utf8').on('data', (text) => (stdout += text))
  for (const stream of [child.stdout, child.stderr, reaper.stdout, reaper.stderr]) stream.on('data', log)

  let isLate = false
  const stop = () => {
    isLate = true
    reaper.stdin.end()
  }
  const timer = setTimeout(stop, Math.min(secondsMax * 1000, TIMER_MILLIS_MAX))
  child.once('exit', () => {
    clearTimeout(timer)
    reaper.stdin.end()
  })
  const closed = once(child, 'close')
  const [reaperStatus] = await once(reaper, 'close')
  // A surviving process would keep the pipes open.
  const [status] = reaperStatus === 0 ? await closed : []
  return { isGood: status === 0 && !isLate, isLate, stdout }
}
