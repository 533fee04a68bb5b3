import { existsSync, readdirSync, readFileSync } from 'node:fs'

/**
 * Indexes of the fields that follow the command in proc(5): the state of the first thread, the parent, the number of threads, and the start
 * time in clock ticks since boot.
 */
const STATE = 0
const PARENT = 1
const THREADS = 17
const START = 19

/** Returns an empty string if the process does not exist, and on systems without proc(5). */
const fieldOf = (pid: number, field: number): string => {
  try {
    // The command is in parentheses, and may itself contain spaces and parentheses.
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
    return stat.slice(stat.lastIndexOf(')') + 2).split(' ')[field] ?? ''
  } catch {
    return ''
  }
}

/** The start time of a process, which distinguishes it from a later process with the same pid. Empty if unknown. */
export const startOf = (pid: number): string => fieldOf(pid, START)

const isListed = (pid: number): boolean => {
  try {
    process.kill(pid, 0)
    return true
  } catch (cause) {
    return cause instanceof Error && 'code' in cause && cause.code === 'EPERM'
  }
}

/**
 * Whether a process is still running. An exited process remains as a zombie until its parent reaps it, which a container's first process
 * often never does. A killed process keeps its sockets and files until its last thread exits.
 */
export const isRunning = (pid: number): boolean =>
  isListed(pid) && !(fieldOf(pid, STATE) === 'Z' && Number(fieldOf(pid, THREADS)) <= 1)

/** Falls back to all processes if the kernel does not list a thread's children. */
const candidatesOf = (parent: number): ReadonlyArray<string> => {
  try {
    return readFileSync(`/proc/${parent}/task/${parent}/children`, 'latin1').split(' ')
  } catch {
    return existsSync('/proc') ? readdirSync('/proc') : []
  }
}

/** The children of the main thread of `parent`, except stopped processes. Empty on systems without proc(5). */
export const runningChildrenOf = (parent: number): ReadonlyArray<number> =>
  candidatesOf(parent)
    .map(Number)
    .filter((pid) => pid > 0 && fieldOf(pid, PARENT) === String(parent) && fieldOf(pid, STATE) !== 'T')

/** A process and its running descendants, parents first. A negative `pid`, which names a group, has none. */
export const withDescendants = (pid: number): ReadonlyArray<number> =>
  pid > 0 ? [pid, ...runningChildrenOf(pid).flatMap(withDescendants)] : [pid]

/** Like kill(2), but ignores a process that has already exited. */
export const kill = (pid: number, name: NodeJS.Signals): void => {
  try {
    process.kill(pid, name)
  } catch {
    // The process has already exited.
  }
}
