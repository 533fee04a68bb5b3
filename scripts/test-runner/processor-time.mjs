import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../build/sources.mjs'

/** Measures the processor time of test files, with that of the processes which they start. Test processes append to one record file. */

const RECORDS = join(root, 'dist/tests/processor-time.jsonl')
const TICKS_PER_SECOND = 100

/** Returns an empty list if the process has exited. */
const fieldsOf = (path) => {
  try {
    // In `stat`, the name of the program comes first, in parentheses, and may contain spaces.
    return readFileSync(path, 'latin1').split(') ').at(-1).split(' ').filter(Boolean)
  } catch {
    return []
  }
}

/** The time of a process and of the children that it has waited for: fields 14 to 17 of proc_pid_stat(5). */
const secondsOf = (pid) =>
  fieldsOf(`/proc/${pid}/stat`)
    .slice(11, 15)
    .reduce((sum, ticks) => sum + Number(ticks), 0) / TICKS_PER_SECOND

/** The time of the descendants that are still running, such as a warm host. */
const runningSecondsOf = (pid) =>
  fieldsOf(`/proc/${pid}/task/${pid}/children`).reduce(
    (sum, child) => sum + secondsOf(child) + runningSecondsOf(child),
    0,
  )

/** The time of this process, and of its children that have exited. */
const ownSeconds = () => secondsOf(process.pid)

const append = (record) => appendFileSync(RECORDS, `${JSON.stringify(record)}\n`)

let chargedSeconds = 0

/** Records the time since the last call as a cost of `source`. */
export const chargeTo = (source) => {
  const seconds = ownSeconds() + runningSecondsOf(process.pid)
  append({ source, seconds: seconds - chargedSeconds })
  chargedSeconds = seconds
}

/** Records the rest of a test process's time when it exits. No parent will count the processes that outlive it. */
export const chargeAtExit = (source) =>
  process.on('exit', () => {
    chargeTo(source)
    append({ orphanSeconds: runningSecondsOf(process.pid) })
  })

/** For the process that ran the tests: its total time, and the files by descending cost. The total is 0 without Linux's /proc. */
export const processorTimes = () => {
  const lines = existsSync(RECORDS) ? readFileSync(RECORDS, 'utf8').trim().split('\n') : []
  const files = new Map()
  let totalSeconds = ownSeconds()
  for (const { source, seconds, orphanSeconds = 0 } of lines.map((line) => JSON.parse(line))) {
    if (source !== undefined) files.set(source, (files.get(source) ?? 0) + seconds)
    totalSeconds += orphanSeconds
  }
  return { totalSeconds, files: [...files].sort(([, a], [, b]) => b - a) }
}
