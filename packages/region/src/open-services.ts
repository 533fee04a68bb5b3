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
import type { Tagged } from '@hsmlab/event-sourcing'
import type { LogStorage, OpenFailure, RecordUnreadable } from '@hsmlab/event-store'
import { ANY_SERVICES, type AnyService } from './services.ts'

/** A service's log cannot be opened, because of the disk or an unsupported version. A damaged log does not cause this failure. */
export type StateLogFailed = Tagged<'StateLogFailed', { log: string; cause: OpenFailure | RecordUnreadable }>

type AnyLog = ServiceLog<unknown, unknown>
type AnyOpen = OpenService<unknown, unknown, RunningService>

/** The Region's services, during and after opening. */
export interface Services {
  /** Opens all logs, and then all services. `envOf` is called once the logs are open. On a Left, everything is closed again. */
  readonly open: (
    env: ServiceEnv,
    storageOf: (log: string) => LogStorage,
    envOf: (definition: AnyService) => ServiceEnv,
  ) => Promise<E.Either<StateLogFailed, void>>
  readonly logs: ReadonlyMap<AnyService, AnyLog>
  readonly all: ReadonlyMap<AnyService, AnyOpen>
  /** Returns `undefined` if the log is not open. */
  readonly logOf: <State, Event, Env, Running>(
    definition: ServiceDefinition<State, Event, Env, Running>,
  ) => ServiceLog<State, Event> | undefined
  readonly running: <State, Event, Env, Running>(
    definition: ServiceDefinition<State, Event, Env, Running>,
  ) => Running | undefined
  readonly close: () => Promise<void>
}

export const regionServices = (): Services => {
  const logs = new Map<AnyService, AnyLog>()
  const all = new Map<AnyService, AnyOpen>()
  const close = async (): Promise<void> => {
    for (const [definition, log] of [...logs].toReversed()) {
      await (all.get(definition) ?? log).close()
      all.delete(definition)
    }
  }
  const fail = async ({ name }: AnyService, cause: StateLogFailed['cause']) => {
    await close()
    return E.left<StateLogFailed>({ _tag: 'StateLogFailed', log: name, cause })
  }
  return {
    open: async (env, storageOf, envOf) => {
      const opened = await Promise.all(
        ANY_SERVICES.map(async (each) => [each, await openServiceLog(each, env, storageOf(each.name))] as const),
      )
      for (const [definition, log] of opened) if (E.isRight(log)) logs.set(definition, log.right)
      for (const [definition, log] of opened) if (E.isLeft(log)) return fail(definition, log.left)
      for (const [definition, log] of logs) {
        const service = await openServiceOn(definition, envOf(definition), log)
        if (E.isLeft(service)) return fail(definition, service.left)
        all.set(definition, service.right)
      }
      return E.right(undefined)
    },
    logs,
    all,
    logOf: (definition) => logs.get(definition as AnyService) as never,
    running: (definition) => all.get(definition as AnyService)?.running as never,
    close,
  }
}
