import * as E from 'fp-ts/lib/Either.js'
import { connectControl, type ControlClient, NOT_RUNNING } from '@hsmlab/adapter-node/local'
import { HASHES } from '../hashes.ts'
import type { Answer } from '../problem.ts'
import { foldsToState } from './folds-to-state.ts'
import type { Logs } from './log-source.ts'
import { runningLogs } from './running-logs.ts'
import { storedLogs, storedMacKeys } from './stored-logs.ts'

/** The logs of the running product. Those of stopped and removed HSMs come from the disk. */
const everyLog = async (dataDirectory: string, control: ControlClient): Answer<Logs> => {
  const running = await runningLogs(control, HASHES, storedMacKeys(dataDirectory))
  if (E.isLeft(running)) return running
  const stored = await storedLogs(dataDirectory, HASHES)
  if (E.isLeft(stored)) return stored
  const owned = new Set(running.right.sources.map(({ log }) => log))
  const others = stored.right.sources.filter(({ log }) => !owned.has(log))
  return E.right({ isRunning: true, sources: [...running.right.sources, ...others] })
}

type Use<A> = (logs: Logs) => Answer<A>

/**
 * Passes the logs of a data folder to `use`. The product streams them while it runs; otherwise they are read from the
 * disk. They can be read until `use` resolves.
 */
export const withAllLogs = async <A>(dataDirectory: string, use: Use<A>): Answer<A> => {
  const control = await connectControl(dataDirectory)
  if (E.isLeft(control) && control.left.code !== NOT_RUNNING) return control
  if (E.isLeft(control)) {
    const stored = await storedLogs(dataDirectory, HASHES)
    return E.isLeft(stored) ? stored : use(stored.right)
  }
  try {
    const logs = await everyLog(dataDirectory, control.right)
    return E.isLeft(logs) ? logs : await use(logs.right)
  } finally {
    control.right.close()
  }
}

/** The same without the records of AWS calls and the counts of key uses, which fold to nothing. */
export const withLogs = <A>(dataDirectory: string, use: Use<A>): Answer<A> =>
  withAllLogs(dataDirectory, (logs) => use({ ...logs, sources: logs.sources.filter(({ log }) => foldsToState(log)) }))
