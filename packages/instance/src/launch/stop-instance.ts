import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { isRunning, withControl } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'
import { inTime } from '@hsmlab/ports'
import { CLOSE_MILLIS_MAX } from '../closers.ts'

const POLL_MILLIS = 20
/** An instance gives up on its services after `CLOSE_MILLIS_MAX`. The rest allows for a loaded machine. */
const STOP_MILLIS_MAX = 2 * CLOSE_MILLIS_MAX

const SILENT = E.left({
  code: 'StillRunning',
  message: 'hsmlab does not respond. Its process may be suspended: the file pid in the data folder has its id.',
})

/** Resolves to true when the process has ended in time. */
const gone = async (pid: number): Promise<boolean> => {
  const deadline = Date.now() + STOP_MILLIS_MAX
  while (isRunning(pid)) {
    if (Date.now() > deadline) return false
    await after(POLL_MILLIS)
  }
  return true
}

/** Stops the instance that runs on `dataDirectory`, and waits until its process has exited. Right: its process id. */
export const stopInstance = (dataDirectory: string): Promise<E.Either<Problem, number>> =>
  withControl(dataDirectory, async (control): Promise<E.Either<Problem, number>> => {
    const answer = (await inTime(systemClock, STOP_MILLIS_MAX, control.call('down', {}))) ?? SILENT
    if (E.isLeft(answer)) return answer
    control.close()
    const { pid } = answer.right
    if (!(await gone(pid))) return E.left({ code: 'StillRunning', message: `Process ${pid} does not end.` })
    return E.right(pid)
  })
