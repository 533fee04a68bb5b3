// @ts-check
/**
 * Finds, measures and stops all descendants of a program, on Linux.
 *
 * A process group does not hold them all, because tests start daemons. An environment variable does not either, because tests clear the
 * environment. Every descendant inherits resource limits, so a random value of RLIMIT_LOCKS serves as a tag. Linux has not enforced that
 * limit since 2.4 (getrlimit(2)).
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'

/** A Docker daemon needs this time to stop its containers. */
const GRACE_MILLIS = 15_000
const KILL_MILLIS_MAX = 30_000
const POLL_MILLIS = 20
const TICKS_PER_SECOND = 100

/** Ignores a process that has exited meanwhile, or that belongs to another user. @param {() => unknown} action */
const ifPossible = (action) => {
  try {
    return String(action())
  } catch (error) {
    if (/ENOENT|ESRCH|EACCES|EPERM/.test(String(error))) return ''
    throw error
  }
}

/** @type {(pid: string, file: string) => string} */
const read = (pid, file) => ifPossible(() => readFileSync(`/proc/${pid}/${file}`, 'latin1'))

/** The fields of proc_pid_stat(5) from the third on. The name before them may contain spaces. @param {string} pid */
const statOf = (pid) => read(pid, 'stat').replace(/.*\) /s, '').split(' ')

/** The tag of each process at the last look. @type {Map<string, string>} */
let tags = new Map()

/** @param {string} pid */
const tagOf = (pid) => /^Max file locks +(\w+)/m.exec(read(pid, 'limits'))?.[1] ?? ''

/** The processes whose tag starts with `tag`. @param {string} tag */
const pidsOf = (tag) => {
  const pids = readdirSync('/proc').filter((name) => /^\d/.test(name))
  tags = new Map(pids.map((pid) => [pid, tags.get(pid) ?? tagOf(pid)]))
  return pids.filter((pid) => tags.get(pid)?.startsWith(tag))
}

/**
 * The processor time of `shell`, of the other processes with its tag, and of the children that they have waited for. The sum falls when an
 * orphan exits, so the total is the sum of its increases.
 * @type {(tag: string, shell: number | undefined) => number}
 */
export const processorSecondsOf = (tag, shell) => {
  // The shell may not have had its tag at the last look.
  tags.delete(String(shell))
  const pids = pidsOf(tag)
  const ticks = pids.flatMap((pid) => statOf(pid).slice(11, 15)).reduce((sum, each) => sum + Number(each), 0)
  // The time of a child that has exited meanwhile has moved to its parent, and may be missing from this sum.
  return pids.every((pid) => existsSync(`/proc/${pid}`)) ? ticks / TICKS_PER_SECOND : processorSecondsOf(tag, shell)
}

/** Stops the processes whose tag starts with `tag`, and resolves to their names. Rejects if one survives. @param {string} tag */
export const stopTagged = async (tag) => {
  const [names, start] = [new Map(), performance.now()]
  const running = () => pidsOf(tag).filter((pid) => tagOf(pid).startsWith(tag) && statOf(pid)[0] !== 'Z')
  for (let pids; (pids = running()).length > 0; await setTimeout(POLL_MILLIS)) {
    const millis = performance.now() - start
    if (millis > KILL_MILLIS_MAX) throw new Error(`these processes survived SIGKILL: ${pids.join(' ')}`)
    for (const pid of pids) {
      const signals = millis > GRACE_MILLIS ? ['SIGKILL'] : names.has(pid) ? [] : ['SIGTERM', 'SIGCONT']
      if (!names.has(pid)) names.set(pid, read(pid, 'comm').trim())
      for (const signal of signals) ifPossible(() => process.kill(Number(pid), signal))
    }
  }
  return [...names.values()]
}
