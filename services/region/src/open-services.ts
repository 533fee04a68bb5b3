import * as E from 'fp-ts/lib/Either.js'
import {
  type OpenService,
  openServiceLog,
  openServiceOn,
  type RunningService,
  type ServiceDefinition,
  type ServiceEnv,
  type ServiceLog,
} from '@hsmlab/aws-kit'
import { invariant, type Tagged } from '@hsmlab/base'
import type { LogStorage, OpenFailure, RecordUnreadable } from '@hsmlab/event-store'
import { ANY_SERVICES, type AnyService } from './services.ts'

/** A service's log cannot be opened, because of the disk or an unsupported version. A damaged log does not cause this failure. */
export type StateLogFailed = Tagged<'StateLogFailed', { log: string; cause: OpenFailure | RecordUnreadable }>

type AnyLog = ServiceLog<unknown, unknown>
type AnyOpen = OpenService<unknown, unknown, RunningService>
/** A service that is not open yet. `opening` is set from its first call on. */
type WaitingService = { readonly open: () => Promise<AnyOpen>; opening?: Promise<void> }

/** The Region's services, during and after opening. */
export interface Services {
  /**
   * Opens all logs, and then the services that cannot wait for their first call. `envOf` is called once the logs are open. On a Left,
   * everything is closed again.
   */
  readonly open: (
    env: ServiceEnv,
    storageOf: (log: string) => LogStorage,
    envOf: (definition: AnyService) => ServiceEnv,
  ) => Promise<E.Either<StateLogFailed, void>>
  /** Starts the background work of the open services, and of those that are loaded later. */
  readonly start: () => void
  /** Opens the waiting services that have one of these APIs, or all of them. */
  readonly load: (serviceIds?: ReadonlyArray<string>) => Promise<void>
  readonly logs: ReadonlyMap<AnyService, AnyLog>
  /** The open services, in the order of `SERVICES`. The array is replaced when a service is loaded. */
  readonly all: () => ReadonlyArray<AnyOpen>
  /** Returns `undefined` if the log is not open. */
  readonly logOf: <State, Event, Env, Running>(
    definition: ServiceDefinition<State, Event, Env, Running>,
  ) => ServiceLog<State, Event> | undefined
  readonly running: <State, Event, Env, Running>(
    definition: ServiceDefinition<State, Event, Env, Running>,
  ) => Running | undefined
  readonly close: () => Promise<void>
}

const canWait = ({ onDemandApis }: AnyService, log: AnyLog): boolean =>
  onDemandApis !== undefined && log.length() === 0 && !log.isDamaged()

/** A service fails to open only because of its stored data, and a waiting service has none. */
const openLater = async (definition: AnyService, env: ServiceEnv, log: AnyLog): Promise<AnyOpen> => {
  const opened = await openServiceOn(definition, env, log)
  invariant(E.isRight(opened), 'a service with an empty log opens')
  return opened.right
}

export const regionServices = (): Services => {
  const logs = new Map<AnyService, AnyLog>()
  const opened = new Map<AnyService, AnyOpen>()
  const waiting = new Map<AnyService, WaitingService>()
  let all: ReadonlyArray<AnyOpen> = []
  let isStarted = false

  const add = (definition: AnyService, service: AnyOpen): void => {
    waiting.delete(definition)
    opened.set(definition, service)
    all = ANY_SERVICES.flatMap((each) => opened.get(each) ?? [])
    if (isStarted) service.start()
  }
  const load: Services['load'] = async (serviceIds) => {
    const isWanted = ({ onDemandApis = [] }: AnyService): boolean =>
      serviceIds === undefined || onDemandApis.some((id) => serviceIds.includes(id))
    const openings = [...waiting]
      .filter(([definition]) => isWanted(definition))
      .map(([definition, each]) => (each.opening ??= each.open().then((service) => add(definition, service))))
    await Promise.all(openings)
  }
  const close = async (): Promise<void> => {
    const openings = [...waiting.values()].flatMap(({ opening }) => opening ?? [])
    waiting.clear()
    await Promise.allSettled(openings)
    for (const [definition, log] of [...logs].toReversed()) {
      await (opened.get(definition) ?? log).close()
      opened.delete(definition)
    }
  }
  const fail = async ({ name }: AnyService, cause: StateLogFailed['cause']) => {
    await close()
    return E.left<StateLogFailed>({ _tag: 'StateLogFailed', log: name, cause })
  }
  return {
    open: async (env, storageOf, envOf) => {
      const results = await Promise.all(
        ANY_SERVICES.map(async (each) => [each, await openServiceLog(each, env, storageOf(each.name))] as const),
      )
      for (const [definition, log] of results) if (E.isRight(log)) logs.set(definition, log.right)
      for (const [definition, log] of results) if (E.isLeft(log)) return fail(definition, log.left)
      for (const [definition, log] of logs) {
        if (canWait(definition, log)) {
          waiting.set(definition, { open: () => openLater(definition, envOf(definition), log) })
          continue
        }
        const service = await openServiceOn(definition, envOf(definition), log)
        if (E.isLeft(service)) return fail(definition, service.left)
        add(definition, service.right)
      }
      return E.right(undefined)
    },
    start: () => {
      isStarted = true
      for (const { start } of all) start()
    },
    load,
    logs,
    all: () => all,
    logOf: (definition) => logs.get(definition as AnyService) as never,
    running: (definition) => opened.get(definition as AnyService)?.running as never,
    close,
  }
}
