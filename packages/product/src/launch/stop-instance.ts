import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { isRunning, withControl } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/protocol/local'

const POLL_MILLIS = 20
/** Closing the logs takes a moment, and longer on a loaded machine. */
const STOP_MILLIS_MAX = 30_000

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
    const answer = await control.call('down', {})
    if (E.isLeft(answer)) return answer
    control.close()
    const { pid } = answer.right
    if (!(await gone(pid))) return E.left({ code: 'StillRunning', message: `Process ${pid} does not end.` })
    return E.right(pid)
  })
