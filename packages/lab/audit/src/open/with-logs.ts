import * as E from 'fp-ts/lib/Either.js'
import {
  type ControlClient,
  isRemote,
  type InstanceAddress,
  readHostLosses,
  readResetRecord,
} from '@hsmlab/adapter-node/local'
import type { AsyncResult, Problem, SinkPosition } from '@hsmlab/operator-api'
import { HASHES } from '../hashes.ts'
import { foldsToState } from '../logs/folds-to-state.ts'
import { serviceOf } from '../logs/log-names.ts'
import type { Logs } from '../logs/log-source.ts'
import { namingOriginals } from '../logs/original-paths.ts'
import { problemOfLog, serviceAway } from '../logs/out-of-reach.ts'
import { runningLogs } from '../logs/running-logs.ts'
import { withRunningOrStopped } from '../logs/running-or-stopped.ts'
import { logsInFolder, storedLogs } from '../logs/stored-logs.ts'
import { storedPositions } from '../logs/stored-sink.ts'
import { unlessStalled } from '../logs/unless-stalled.ts'
import { witnessedLogs } from '../logs/witnessed-logs.ts'
import { isAway, isDamage } from '../problem.ts'
import { askResetRecord } from './instance-resets.ts'
import { inspectOpenFiles } from './open-files.ts'
import { verifyBackups } from './verify-backups.ts'

/** Reads the logs of an unreachable service from the data folder, if the folder has them. */
export const completedFrom = async (dataDirectory: string, logs: Logs): Promise<Logs> => {
  const away = new Set(logs.sources.flatMap(({ log, absent }) => (absent === undefined ? [] : serviceOf(log))))
  if (away.size === 0) return logs
  // If the folder cannot be listed, the logs stay marked as absent.
  const stored = await logsInFolder(dataDirectory, HASHES).catch(() => [])
  const found = new Map([...stored].filter(([service]) => away.has(service)))
  if (found.size === 0) return logs
  const others = logs.sources.filter(({ log }) => !found.has(serviceOf(log)))
  return { ...logs, sources: [...others, ...[...found.values()].flat()], readFromFolder: [...found.keys()] }
}

/** Asks the audit sink, or reads its log in the data folder if it does not answer. */
const positionsOf = async (
  instance: InstanceAddress,
  control: ControlClient,
): AsyncResult<ReadonlyArray<SinkPosition>> => {
  const answer = await control.call('sinkPositions', {})
  if (E.isRight(answer)) return E.right(answer.right.positions)
  const stored = isRemote(instance) ? answer : await storedPositions(instance)
  return E.isRight(stored) || isDamage(stored.left) ? stored : E.left(serviceAway('audit-sink', 'the audit log'))
}

/** `control` is the connection to the instance, if it is running. */
type LogsCallback<A> = (logs: Logs, control?: ControlClient) => AsyncResult<A>

/** Many readers use a log up to its first failure. If a service disconnects during a read, the whole result must fail instead. */
const useRunning = async <A>(
  instance: InstanceAddress,
  control: ControlClient,
  use: LogsCallback<A>,
  silenceMillis: number | undefined,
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
  const positions = await positionsOf(instance, control)
  const logs = await runningLogs({ call }, HASHES)
  if (E.isLeft(logs)) return logs
  const found = isRemote(instance) ? logs.right : await completedFrom(instance, logs.right)
  const sources = found.sources.map((each) => (silenceMillis === undefined ? each : unlessStalled(each, silenceMillis)))
  const all = {
    ...(await witnessedLogs(HASHES, { ...found, sources }, positions)),
    verifyBackups: () => verifyBackups(instance, found, control),
    inspectOpenFiles: () => inspectOpenFiles(instance, found),
  }
  const record = await askResetRecord({ call })
  if (E.isLeft(record)) return record
  const listed = await call('hostLosses', {})
  const hostLosses = E.isLeft(listed) ? listed : E.right(listed.right.losses)
  const used = await use({ ...all, hostLosses, resetRecord: record.right }, { ...control, call })
  return lost === undefined ? used : E.left(lost)
}

/**
 * Passes the logs of an instance to `use`. They are streamed by the services if the instance is running, and read from disk otherwise. They
 * stay readable until `use` resolves. Fails if a service becomes unreachable in the meantime. With `silenceMillis`, a read fails
 * instead of waiting longer for a paused service.
 */
export const withAllLogs = <A>(
  instance: InstanceAddress,
  use: LogsCallback<A>,
  silenceMillis?: number,
): AsyncResult<A> =>
  withRunningOrStopped(
    instance,
    (control) => useRunning(instance, control, use, silenceMillis),
    async (dataDirectory) => {
      const stored = await storedLogs(dataDirectory, HASHES)
      if (E.isLeft(stored)) return stored
      const record = await readResetRecord(dataDirectory)
      const hostLosses = namingOriginals(await readHostLosses(dataDirectory))
      if (E.isLeft(record)) return record
      const logs = await witnessedLogs(HASHES, stored.right, await storedPositions(dataDirectory))
      return use({
        ...logs,
        hostLosses,
        resetRecord: record.right,
        verifyBackups: () => verifyBackups(dataDirectory, logs),
      })
    },
  )

/** Leaves out the logs that produce no state. */
export const stateLogs = (logs: Logs): Logs => ({
  ...logs,
  sources: logs.sources.filter(({ log }) => foldsToState(log)),
})

/** Like `withAllLogs`, with only the `stateLogs`. */
export const withLogs = <A>(instance: InstanceAddress, use: LogsCallback<A>): AsyncResult<A> =>
  withAllLogs(instance, (logs, control) => use(stateLogs(logs), control))
