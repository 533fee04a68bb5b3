import * as E from 'fp-ts/lib/Either.js'
import {
  type ControlClient,
  isRemote,
  type InstanceAddress,
  readHostLosses,
  readResetRecord,
} from '@hsmlab/adapter-node/local'
import type { AsyncResult, Problem } from '@hsmlab/protocol/local'
import { HASHES } from '../hashes.ts'
import { foldsToState } from '../logs/folds-to-state.ts'
import { serviceOf } from '../logs/log-names.ts'
import type { Logs } from '../logs/log-source.ts'
import { namingOriginals } from '../logs/original-paths.ts'
import { problemOfLog, serviceAway } from '../logs/out-of-reach.ts'
import { runningLogs } from '../logs/running-logs.ts'
import { withRunningOrStopped } from '../logs/running-or-stopped.ts'
import { logsInFolder, storedLogs } from '../logs/stored-logs.ts'
import { isAway } from '../problem.ts'
import { askResetRecord } from './instance-resets.ts'

/** Reads the logs of an unreachable service from the data folder, if the folder has them. */
const completedFrom = async (dataDirectory: string, logs: Logs): Promise<Logs> => {
  const away = new Set(logs.sources.flatMap(({ log, absent }) => (absent === undefined ? [] : serviceOf(log))))
  if (away.size === 0) return logs
  // If the folder cannot be listed, the logs stay marked as absent.
  const stored = await logsInFolder(dataDirectory, HASHES).catch(() => [])
  const found = new Map([...stored].filter(([service]) => away.has(service)))
  if (found.size === 0) return logs
  const others = logs.sources.filter(({ log }) => !found.has(serviceOf(log)))
  return { ...logs, sources: [...others, ...[...found.values()].flat()], readFromFolder: [...found.keys()] }
}

/** `control` is the connection to the instance, if it is running. */
type LogsCallback<A> = (logs: Logs, control?: ControlClient) => AsyncResult<A>

/** Many readers use a log up to its first failure. If a service disconnects during a read, the whole result must fail instead. */
const useRunning = async <A>(
  instance: InstanceAddress,
  control: ControlClient,
  use: LogsCallback<A>,
): AsyncResult<A> => {
  let lost: Problem | undefined
  const call: ControlClient['call'] = async (method, params, receive) => {
    const answer = await control.call(method, params, receive)
    if (E.isRight(answer) || !('log' in params) || !isAway(answer.left)) return answer
    // The error may also mean that the operator lost its own connection to a service, so check whether the operator responds.
    const operator = lost === undefined ? await control.call('env', {}) : E.left(lost)
    lost = E.isLeft(operator) ? operator.left : problemOfLog(params.log, serviceAway)
    return E.left(lost)
  }
  const logs = await runningLogs({ call }, HASHES)
  if (E.isLeft(logs)) return logs
  const all = isRemote(instance) ? logs.right : await completedFrom(instance, logs.right)
  const record = await askResetRecord({ call })
  if (E.isLeft(record)) return record
  const listed = await call('hostLosses', {})
  const hostLosses = E.isLeft(listed) ? listed : E.right(listed.right.losses)
  const used = await use({ ...all, hostLosses, resetRecord: record.right }, { ...control, call })
  return lost === undefined ? used : E.left(lost)
}

/**
 * Passes the logs of an instance to `use`. They are streamed by the services if the instance is running, and read from disk otherwise. They
 * stay readable until `use` resolves. Fails if a service becomes unreachable in the meantime.
 */
export const withAllLogs = <A>(instance: InstanceAddress, use: LogsCallback<A>): AsyncResult<A> =>
  withRunningOrStopped(
    instance,
    (control) => useRunning(instance, control, use),
    async (dataDirectory) => {
      const stored = await storedLogs(dataDirectory, HASHES)
      if (E.isLeft(stored)) return stored
      const record = await readResetRecord(dataDirectory)
      const hostLosses = namingOriginals(await readHostLosses(dataDirectory))
      return E.isLeft(record) ? record : use({ ...stored.right, hostLosses, resetRecord: record.right })
    },
  )

/** Like `withAllLogs`, but without the logs of AWS calls and key uses, which produce no state. */
export const withLogs = <A>(instance: InstanceAddress, use: LogsCallback<A>): AsyncResult<A> =>
  withAllLogs(instance, (logs, control) =>
    use({ ...logs, sources: logs.sources.filter(({ log }) => foldsToState(log)) }, control),
  )
