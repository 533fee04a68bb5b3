import { SingleBar } from 'cli-progress'
import type { Progress } from '@hsmlab/audit'
import type { HsmlabIo } from '../program/context.ts'

const QUIET_MILLIS = 1000

/** Runs a task that reads logs, and shows a progress bar on a terminal if the task takes more than a second. */
export const whileReading = async <A>(
  errors: HsmlabIo['errors'],
  work: (progress?: Progress) => Promise<A>,
): Promise<A> => {
  if (errors.isTTY !== true) return work()
  const bar = new SingleBar({ stream: errors, format: 'Reading {text}', clearOnComplete: true })
  const begun = Date.now()
  let isVisible = false
  try {
    return await work((log, done, total) => {
      if (Date.now() - begun < QUIET_MILLIS) return
      const text = total === undefined ? `${log}: ${done} records` : `${log}: ${Math.floor((100 * done) / total)} %`
      if (!isVisible) bar.start(1, 0, { text })
      isVisible = true
      bar.update(0, { text })
    })
  } finally {
    bar.stop()
  }
}
