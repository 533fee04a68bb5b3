import type { Progress } from '@hsmlab/audit'
import type { HsmlabIo } from '../program/context.ts'
import { progressBar } from '../progress-bar.ts'
import { writeText } from '../write-text.ts'

const QUIET_MILLIS = { terminal: 1000, log: 2000 }
const LINE_MILLIS = 10_000
/** A short log is slow only on a busy machine, and a script should get the same output there. */
const QUIET_RECORDS = 1000

type Display = Readonly<{ show: (text: string, done: number) => void; close: () => void }>

const inLines = (errors: HsmlabIo['errors'], now: () => number): Display => {
  let dueAt = 0
  return {
    show: (text, done) => {
      if (done < QUIET_RECORDS || now() < dueAt) return
      dueAt = now() + LINE_MILLIS
      writeText(errors, `Reading ${text}\n`)
    },
    close: () => undefined,
  }
}

const inBar = (errors: HsmlabIo['errors']): Display => {
  const bar = progressBar(errors, 'Reading {text}')
  return { show: (text) => bar.show(0, 1, text), close: bar.stop }
}

/**
 * Runs a task that reads logs. If it takes long, a terminal gets a progress bar, and a log gets a line now and then. `now` returns
 * milliseconds.
 */
export const whileReading = async <A>(
  errors: HsmlabIo['errors'],
  work: (progress: Progress) => Promise<A>,
  now: () => number = Date.now,
): Promise<A> => {
  const display = errors.isTTY === true ? inBar(errors) : inLines(errors, now)
  const dueAt = now() + QUIET_MILLIS[errors.isTTY === true ? 'terminal' : 'log']
  try {
    return await work((log, done, total) => {
      if (now() < dueAt) return
      display.show(`${log}: ${total === undefined ? `${done} records` : `${Math.floor((100 * done) / total)} %`}`, done)
    })
  } finally {
    display.close()
  }
}
