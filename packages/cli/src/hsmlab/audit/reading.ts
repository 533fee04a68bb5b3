import { SingleBar } from 'cli-progress'
import type { Progress } from '@hsmlab/audit'
import type { HsmlabIo } from '../program/context.ts'
import { writeText } from '../write-text.ts'

const QUIET_MILLIS = 1000
const LINE_MILLIS = { first: 2000, later: 10_000 }
/** A short history is slow only on a busy machine, and its output should be the same there. */
const QUIET_RECORDS = 5000

const textOf = (...[log, done, total]: Parameters<Progress>): string =>
  total === undefined ? `${log}: ${done} records` : `${log}: ${Math.floor((100 * done) / total)} %`

const inLines = (errors: HsmlabIo['errors']): Progress => {
  let [records, dueAt] = [0, Date.now() + LINE_MILLIS.first]
  return (...read) => {
    records += 1
    if (records < QUIET_RECORDS || Date.now() < dueAt) return
    dueAt = Date.now() + LINE_MILLIS.later
    writeText(errors, `Reading ${textOf(...read)}\n`)
  }
}

/** Runs a task that reads logs. If it takes long, a terminal gets a progress bar, and a log gets a line now and then. */
export const whileReading = async <A>(
  errors: HsmlabIo['errors'],
  work: (progress?: Progress) => Promise<A>,
): Promise<A> => {
  if (errors.isTTY !== true) return work(inLines(errors))
  const bar = new SingleBar({ stream: errors, format: 'Reading {text}', clearOnComplete: true })
  const begun = Date.now()
  let isVisible = false
  try {
    return await work((log, done, total) => {
      if (Date.now() - begun < QUIET_MILLIS) return
      const text = textOf(log, done, total)
      if (!isVisible) bar.start(1, 0, { text })
      isVisible = true
      bar.update(0, { text })
    })
  } finally {
    bar.stop()
  }
}
