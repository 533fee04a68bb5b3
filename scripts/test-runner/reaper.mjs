import { once } from 'node:events'
import { readdirSync, readFileSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'

/**
 * Usage: reaper.mjs TAG. Waits until its standard input closes, which also happens when its parent is killed. Then it stops all processes
 * with that tag (see supervise.mjs), and prints their names.
 */

/** A Docker daemon needs this time to stop its containers. */
const GRACE_MILLIS = 15_000
const KILL_MILLIS_MAX = 30_000
const POLL_MILLIS = 100

const TAG = new RegExp(`^Max file locks +${BigInt(process.argv[2])} `, 'm')

/** Ignores a process that has exited meanwhile, or that belongs to another user. */
const ifPossible = (action) => {
  try {
    return action()
  } catch (error) {
    if (['ENOENT', 'ESRCH', 'EACCES', 'EPERM'].includes(error.code)) return ''
    throw error
  }
}

const read = (pid, file) => ifPossible(() => readFileSync(`/proc/${pid}/${file}`, 'latin1'))
const isTagged = (pid) =>
  /^\d+$/.test(pid) && TAG.test(read(pid, 'limits')) && !/^State:\s+Z/m.test(read(pid, 'status'))

process.stdin.resume()
await once(process.stdin, 'close')

const names = new Map()
const start = performance.now()
for (let pids; (pids = readdirSync('/proc').filter(isTagged)).length > 0; await setTimeout(POLL_MILLIS)) {
  const millis = performance.now() - start
  if (millis > KILL_MILLIS_MAX) throw new Error(`these processes survived SIGKILL: ${pids.join(' ')}`)
  for (const pid of pids) {
    const signals = millis > GRACE_MILLIS ? ['SIGKILL'] : names.has(pid) ? [] : ['SIGTERM', 'SIGCONT']
    if (!names.has(pid)) names.set(pid, read(pid, 'comm').trim())
    for (const signal of signals) ifPossible(() => process.kill(Number(pid), signal))
  }
}
if (names.size > 0) console.log(`Stopped the remaining processes: ${[...names.values()].join(' ')}`)
