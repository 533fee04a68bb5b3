import * as E from 'fp-ts/lib/Either.js'
import { findCrash, logPath, lostLogsProblem } from '@hsmlab/adapter-node/local'
import { stopInstance, stopLeftoverNats, unwrittenLogs } from '@hsmlab/instance'
import { type Outcome, commandResult } from './outcome.ts'

const stoppedResult = (pid: number, dataDirectory: string) => {
  const [logs, text] = [unwrittenLogs(dataDirectory), `Stopped (pid ${pid}).`]
  if (logs.length === 0) return commandResult({ pid, stopped: true }, text)
  const warning = `Warning: The newest records of ${logs.join(' and ')} were only in memory, and may be lost. If the disk is full, make room before the next start.`
  return commandResult({ pid, stopped: true, unwrittenLogs: logs }, `${text}\n${warning}`)
}

/** Implements `hsmlab down`. */
export const down = async (dataDirectory: string): Promise<Outcome> => {
  const stopped = await stopInstance(dataDirectory)
  const leftovers = await stopLeftoverNats(dataDirectory)
  if (E.isLeft(stopped)) {
    const notes = E.isLeft(leftovers)
      ? [leftovers.left]
      : leftovers.right.map((pid) => `Stopped the nats-server that it had left (pid ${pid}).`)
    return E.left({ ...stopped.left, message: [stopped.left.message, ...notes].join('\n') })
  }
  if (E.isLeft(leftovers)) return E.left({ code: 'StillRunning', message: `hsmlab has stopped. ${leftovers.left}` })
  if ((await findCrash(dataDirectory))?.pid === stopped.right)
    return E.left({ code: 'Crashed', message: 'hsmlab has crashed instead of stopping. See: hsmlab status' })
  const pid = stopped.right
  if (lostLogsProblem(dataDirectory) === undefined) return E.right(stoppedResult(pid, dataDirectory))
  return E.left({
    code: 'LogsLost',
    message: `hsmlab has stopped (pid ${pid}), but could not write the logs that it had in memory. Check whether the disk is full, and see ${logPath(dataDirectory)}.`,
  })
}
