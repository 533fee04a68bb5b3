import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { observeHandler } from '@hsmlab/faults'
import type { Observer } from '@hsmlab/operator'
import { type CallResult, type FaultState, type HsmNodeHandle, serviceAway } from '@hsmlab/operator-api'
import type { Logger, MetricSource } from '@hsmlab/ports'
import { closeAll, type Closers } from '../closers.ts'
import type { ControlledServices } from '../operator/open-operator-server.ts'
import { allApis } from '../services/all-apis.ts'
import { type Service, titleOf } from '../services/service.ts'
import { describeStartFailure, type StartFailure } from '../start-failure.ts'
import type { OpenServices } from './open-services.ts'
import { portProblem } from './port-problem.ts'
import { NO_FAULTS, servicePower } from './service-power.ts'
import { type SwitchedApis, switchedApis } from './switched-apis.ts'

/** The listeners of the services in this process, and the operator's handles for these services. */
export type ServiceControl = Readonly<{
  endpoint: string
  controlled: ControlledServices
  /** Adds the HSM node of a zone that gets its first HSM. */
  add: (service: Service) => void
  /** Closes a service and its listeners, and leaves the other services running. */
  stop: (service: Service) => Promise<void>
  /** Opens them again, at the same addresses and without faults. */
  start: (service: Service) => Promise<E.Either<StartFailure, unknown>>
}>

/** What a kill needs from the instance around the services. */
export type KillHooks = Readonly<{
  /** Closes the connections of programs, which outlive the client proxy in a reset. */
  dropPrograms: () => Promise<void>
  /** Set if the instance keeps logs in memory. Readers look for the logs of a killed service in the data folder. */
  writeLogs: (() => CallResult<unknown>) | undefined
}>

type ControlDeps = KillHooks & Readonly<{ open: OpenServices; root: string; logger: Logger }>

const observerOf = (open: OpenServices, service: Service): Observer => {
  const name = titleOf(service)
  const handlers = new WeakMap<object, Observer['observe']>()
  return {
    name,
    kind: service.name,
    zone: service.zone,
    observe: async (params) => {
      const running = open.live(service)
      if (running === undefined) return E.left(serviceAway(name))
      const observe = handlers.getOrInsertComputed(running, () => observeHandler(systemClock, running))
      return observe(params)
    },
    link: () => (open.live(service) === undefined ? 'closed' : 'open'),
  }
}

/** Opens the listeners of all services. The caller runs `closers`, also after a failure. */
export const controlServices = async (
  { open, root, logger, dropPrograms, writeLogs }: ControlDeps,
  closers: Closers,
): Promise<E.Either<StartFailure, ServiceControl>> => {
  const listeners = new Map<Service, Closers>()
  const closeListeners = (service: Service): Promise<void> => closeAll(listeners.get(service) ?? [])
  let endpoint = ''
  const serve = async (service: Service): Promise<E.Either<StartFailure, unknown>> => {
    const served = await open.live(service)?.serve?.()
    if (served === undefined || E.isLeft(served)) return served ?? E.right(undefined)
    listeners.set(service, [served.right.close])
    endpoint = served.right.endpoint ?? endpoint
    return served
  }
  for (const service of open.running.keys()) {
    closers.push(() => closeListeners(service))
    const served = await serve(service)
    if (E.isLeft(served)) return served
  }

  const switches = new Map<Service, SwitchedApis>()
  const stop: ServiceControl['stop'] = async (service) => {
    open.running.get(service)?.release()
    await closeListeners(service)
    await open.close(service)
  }
  const kill = async (service: Service): Promise<void> => {
    open.markKilled(service)
    switches.get(service)?.switchTo()
    if (service.isClient === true) await dropPrograms()
    await stop(service)
  }
  const start = async (service: Service, faults: FaultState): Promise<E.Either<StartFailure, unknown>> => {
    const reopened = await open.reopen(service, { port: Number(new URL(endpoint).port) })
    if (E.isLeft(reopened)) return reopened
    reopened.right.setFaults(faults)
    const served = await serve(service)
    if (E.isLeft(served)) await kill(service)
    else switches.get(service)?.switchTo(reopened.right.apis)
    return served
  }
  const startKilled = async (service: Service, faults: FaultState): Promise<E.Either<string, unknown>> => {
    // A start that cannot listen ends like a kill, so each attempt would lock the logs and leave a gap in them.
    const problem = service.hasEndpoint === true ? await portProblem(endpoint) : undefined
    if (problem !== undefined) return E.left(problem)
    return E.mapLeft((failure: StartFailure) => describeStartFailure(failure, root))(await start(service, faults))
  }

  // The operator keeps references to these lists. They grow when another zone gets an HSM node.
  const [hsmNodes, metrics, observers]: [HsmNodeHandle[], MetricSource[], Observer[]] = [[], [], []]
  const add = (service: Service): void => {
    hsmNodes.push(...(open.live(service)?.apis.hsmNodes ?? []))
    metrics.push(() => open.live(service)?.metrics() ?? [])
    observers.push(observerOf(open, service))
  }
  const services = [...open.running].flatMap(([service, { apis }]) => {
    add(service)
    if (service.place === undefined) return []
    const away = serviceAway(titleOf(service))
    switches.set(service, switchedApis(apis, away))
    const power = servicePower({
      place: service.place,
      away,
      running: () => open.live(service),
      prepareKill: writeLogs,
      kill: () => kill(service),
      start: (faults) => startKilled(service, faults),
      logger: logger.with({ service: titleOf(service) }),
    })
    closers.push(power.close)
    return [power.handle]
  })
  const apis = { ...allApis([...switches.values()].map((each) => each.apis)), hsmNodes }
  return E.right({
    endpoint,
    controlled: { apis, services, metrics, observers: () => observers },
    add,
    stop,
    start: async (service) => {
      // The call cannot fail in this process.
      void (await services.find(({ name }) => name === service.place)?.setFaults?.(NO_FAULTS))
      return start(service, NO_FAULTS)
    },
  })
}
