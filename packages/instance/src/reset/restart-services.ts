import * as E from 'fp-ts/lib/Either.js'
import type { MemoryFolders } from '@hsmlab/adapter-leveldb'
import { systemClock } from '@hsmlab/adapter-node'
import { systemErrorMessage } from '@hsmlab/adapter-node/local'
import type { FaultHits } from '@hsmlab/faults'
import type { SavedFaults } from '@hsmlab/operator'
import { type CallResult, faultArguments, type Problem } from '@hsmlab/operator-api'
import { inTime, type Logger } from '@hsmlab/ports'
import { CLOSE_MILLIS_MAX } from '../closers.ts'
import type { ControlledServices, OperatorServer } from '../operator/open-operator-server.ts'
import type { Activity, ResetScope } from '../services/activity.ts'
import { describeStartFailure, type StartFailure } from '../start-failure.ts'
import type { LogLengths } from './log-lengths.ts'

export type RestartScope = Exclude<ResetScope, 'nothing'>

/** An instance whose services can be restarted at the same addresses. */
export type Restartable = Readonly<{
  root: string
  logger: Logger
  operator: Pick<OperatorServer, 'saveFaults' | 'detach' | 'attach'>
  /** Set if the instance keeps logs in memory. */
  memory: MemoryFolders | undefined
  activity: Activity
  hits: FaultHits | undefined
  logLengths: (cut?: boolean) => Promise<LogLengths | undefined>
  takeSnapshots: () => Promise<unknown>
  /** Ends the pauses and delays of faults until the services restart. */
  release: () => void
  /** `continued`: the faults, as command arguments, that go on counting calls after the restart. */
  closeServices: (scope: RestartScope, continued: ReadonlyArray<string>) => Promise<void>
  openServices: (scope: RestartScope) => Promise<E.Either<StartFailure, ControlledServices>>
  /** Ends the restart. `wait` gets a promise that resolves when the databases are ready. */
  untilReady: (wait: (ready: Promise<unknown>) => Promise<boolean>) => Promise<boolean>
  requestStop: () => void
}>

/** `faults`: those of the checkpoint. `restore` replaces the state of the closed services. */
type Restart = Readonly<{ scope: RestartScope; faults: SavedFaults; restore: (scope: RestartScope) => Promise<void> }>

export const NOT_READY = E.left({ code: 'ServiceAway', message: 'hsmlab is starting or stopping.' })
const DATABASES_LATE = E.left({
  code: 'DatabasesNotReady',
  message: 'hsmlab was reset, but its databases do not accept connections yet. For the cause, see: hsmlab logs',
})

const READY_MILLIS_MAX = 30_000

export const hasFaults = ({ saveFaults }: Restartable['operator']): boolean =>
  saveFaults().faults.length + saveFaults('search').faults.length > 0

/** Resolves to true if `work` ends in time, and before the instance begins to stop. */
export const finishesInTime = async (
  stopping: AbortSignal,
  millisMax: number,
  work: Promise<unknown>,
): Promise<boolean> => {
  let giveUp = (): void => undefined
  const stopped = new Promise<false>((resolve) => (giveUp = () => resolve(false)))
  if (stopping.aborted) giveUp()
  stopping.addEventListener('abort', giveUp)
  try {
    return (await inTime(systemClock, millisMax, Promise.race([work.then(() => true), stopped]))) ?? false
  } finally {
    stopping.removeEventListener('abort', giveUp)
  }
}

export const stopAfterFailure = ({ logger, requestStop }: Restartable, why: string): E.Either<Problem, never> => {
  const message = `The reset failed, and hsmlab stops. ${why}`
  logger.log('error', message)
  requestStop()
  return E.left({ code: 'ResetFailed', message })
}

/** A request may reach the cluster while the Region closes. All other services then close too. */
const close = async (
  instance: Restartable,
  scope: RestartScope,
  continued: ReadonlyArray<string>,
): Promise<RestartScope> => {
  await instance.closeServices(scope, continued)
  const isEnough = scope === 'all' || (instance.activity.scope() !== 'all' && instance.memory?.isAllInMemory() === true)
  if (!isEnough) return close(instance, 'all', continued)
  instance.activity.clear(scope)
  return scope
}

/** Resolves to the scope that has restarted. A failure stops the instance, because it is useless without services. */
export const restartServices = async (
  instance: Restartable,
  restart: Restart,
  stopping: AbortSignal,
): CallResult<RestartScope> => {
  const { root, operator } = instance
  const stop = (why: string) => stopAfterFailure(instance, why)
  // A suite that resets before each test must not escape the faults that a search injected before the suite's checkpoint.
  const searchFaults = operator.saveFaults('search', restart.faults.lastId).faults
  const faults = { ...restart.faults, faults: [...searchFaults, ...restart.faults.faults] }
  try {
    const detached = operator.detach()
    const continued = searchFaults.map(({ fault }) => faultArguments(fault))
    const scope = await inTime(systemClock, CLOSE_MILLIS_MAX, close(instance, restart.scope, continued))
    if (scope === undefined) return stop(`Its services did not close within ${CLOSE_MILLIS_MAX / 1000} seconds.`)
    await detached
    await restart.restore(scope)
    const opened = await instance.openServices(scope)
    if (E.isLeft(opened)) return stop(describeStartFailure(opened.left, root))
    const isReady = await instance.untilReady((ready) => finishesInTime(stopping, READY_MILLIS_MAX, ready))
    await operator.attach(opened.right, (chaos) => chaos.restore(faults))
    if (isReady) return E.right(scope)
    return stopping.aborted ? NOT_READY : DATABASES_LATE
  } catch (cause) {
    return stop(systemErrorMessage(cause))
  }
}
