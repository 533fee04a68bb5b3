import { existsSync, readdirSync, readFileSync } from 'node:fs'

/**
 * Of the fields that follow the command in proc(5): the state of the first thread, the parent, the number of threads, and the start in
 * clock ticks since the machine's start.
 */
const STATE = 0
const PARENT = 1
const THREADS = 17
const START = 19

/** Empty where there is no such process, and on systems without proc(5). */
const fieldOf = (pid: number, field: number): string => {
  try {
    // The command stands in brackets and may hold spaces and brackets.
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8')
    return stat.slice(stat.lastIndexOf(')') + 2).split(' ')[field] ?? ''
  } catch {
    return ''
  }
}

/** When a process began, as the kernel counts. Tells it from a later one of the same number. Empty where unknown. */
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
 * Whether a process still runs. One that has ended stays in the kernel's list until its parent asks for its exit code. The
 * first process of a container often never asks. A killed process keeps its sockets and files until its last thread ends.
 */
export const isRunning = (pid: number): boolean =>
  isListed(pid) && !(fieldOf(pid, STATE) === 'Z' && Number(fieldOf(pid, THREADS)) <= 1)

/** All processes, where the kernel has no list of a thread's children. */
const candidatesOf = (parent: number): ReadonlyArray<string> => {
  try {
    return readFileSync(`/proc/${parent}/task/${parent}/children`, 'latin1').split(' ')
  } catch {
    return existsSync('/proc') ? readdirSync('/proc') : []
  }
}

/** The processes that the main thread of `parent` has started, but for stopped ones. Empty on systems without proc(5). */
export const runningChildrenOf = (parent: number): ReadonlyArray<number> =>
  candidatesOf(parent)
    .map(Number)
    .filter((pid) => pid > 0 && fieldOf(pid, PARENT) === String(parent) && fieldOf(pid, STATE) !== 'T')

/** As kill(2), but a process that has ended is no error. */
export const kill = (pid: number, name: NodeJS.Signals): void => {
  try {
    process.kill(pid, name)
  } catch {
    // It has ended already.
  }
}
