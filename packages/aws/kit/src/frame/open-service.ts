import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, awsError, causedBy, type Service } from '@hsmlab/aws-front'
import { damagedLog, isDamage, logProblem, type LogStorage, openStateLog } from '@hsmlab/event-store'
import type { ServiceLog } from './decisions.ts'
import {
  foldOf,
  type LogDefinition,
  logMacKey,
  type Opening,
  type RunningService,
  type ServiceDefinition,
  type ServiceEnv,
} from './definition.ts'
import { type DueRunner, dueRunner } from './due-work.ts'

/** An opened service with its log and its timer. */
export type OpenService<State, Event, Running> = Readonly<{
  log: ServiceLog<State, Event>
  running: Running
  /** The service's APIs, which refuse all calls while the log is damaged. */
  services: ReadonlyArray<Service>
  due: DueRunner | undefined
  /** Call this once the other services are available. */
  start: () => void
  close: () => Promise<void>
}>

const UNCONFIRMED = 'cannot write its log. The change may have happened. For the cause: hsmlab status'
const DISK_FULL =
  'has changed nothing, because the disk is full. Make room on it, or delete objects, volumes or databases.'

type Owner = 'region' | 'controller'

const stopped = (message: string, component: Owner = 'region'): AwsError =>
  causedBy(component, awsError('ServiceUnavailable', message, 503))

type LogEnv = Pick<ServiceEnv, 'clock' | 'logger' | 'engine' | 'rootKey' | 'now'>

/**
 * Opens the log of a service. A damaged log is not a failure, and stops only that service. A Left means an unusable disk or an unsupported
 * version.
 */
export const openServiceLog = async <State, Event>(
  definition: LogDefinition<State, Event>,
  { clock, logger, engine, rootKey, now }: LogEnv,
  storage: LogStorage,
): Opening<ServiceLog<State, Event>> => {
  const { name: identity, title, internalError, makesRoom } = definition
  const env = { ...storage, clock, logger, primitives: engine }
  const options = { identity, macKey: logMacKey(engine, rootKey, identity), fold: foldOf(definition), now, makesRoom }
  const opened = await openStateLog(env, options)
  const refusal = (text: string) =>
    E.left(causedBy('region', awsError(internalError.code, `${title} ${text}`, internalError.status)))
  if (E.isRight(opened))
    return E.right({ ...opened.right, unconfirmed: refusal(UNCONFIRMED), diskFull: refusal(DISK_FULL) })
  const { left: cause } = opened
  if (!isDamage(cause)) return opened
  logger.log('error', 'log: damaged, its service is stopped', { log: identity, why: cause._tag })
  const refused = E.left(stopped(logProblem({ kind: 'damaged', cause }, identity, title).message))
  return E.right({ ...damagedLog(env, options, cause), unconfirmed: refused, diskFull: refused })
}

/** Wraps an API so that every call fails with status 503 while `why` returns a message. */
export const stoppable = (service: Service, why: () => string | undefined, component?: Owner): Service => {
  const rows = Object.entries(service.rows).map(([name, row]): readonly [string, typeof row] => {
    const { asks, run } = row
    const guarded: typeof row = {
      ...row,
      run: (input, call) => {
        const message = why()
        return message === undefined ? run(input, call) : E.left(stopped(message, component))
      },
    }
    const guardedAsks: typeof asks = (input, call) => {
      const message = why()
      return message === undefined ? (asks?.(input, call) ?? []) : stopped(message, component)
    }
    return [name, asks === undefined ? guarded : { ...guarded, asks: guardedAsks }]
  })
  return { ...service, rows: Object.fromEntries(rows) }
}

/** Opens a service on its open log. From now on the service closes the log, unless the result is Left. */
export const openServiceOn = async <State, Event, Env, Running extends RunningService>(
  definition: ServiceDefinition<State, Event, Env, Running>,
  env: Env & ServiceEnv,
  log: ServiceLog<State, Event>,
): Opening<OpenService<State, Event, Running>> => {
  const { name, title } = definition
  const opened = await (await definition.load()).open(env, log)
  if (E.isLeft(opened)) return opened
  const running = opened.right
  if (!log.isDamaged()) await running.removeUnnamed?.()
  const due = running.due && dueRunner(env, title, log, running.due)
  const whyStopped = (): string | undefined => {
    const trouble = log.isDamaged() ? log.trouble() : undefined
    return trouble && logProblem(trouble, name, title).message
  }
  return E.right({
    log,
    running,
    services: running.services.map((service) => stoppable(service, whyStopped)),
    due,
    start: () => {
      if (log.isDamaged()) return
      running.start?.()
      due?.start()
    },
    close: async () => {
      await due?.close()
      await running.close?.()
      await log.close()
    },
  })
}

/** Opens a single service, for the simulation and for tests. */
export const openService = async <State, Event, Env, Running extends RunningService>(
  definition: ServiceDefinition<State, Event, Env, Running>,
  env: NoInfer<Env> & ServiceEnv,
  storage: LogStorage,
): Opening<OpenService<State, Event, Running>> => {
  const log = await openServiceLog(definition, env, storage)
  if (E.isLeft(log)) return log
  const opened = await openServiceOn(definition, env, log.right)
  if (E.isLeft(opened)) await log.right.close()
  return opened
}
