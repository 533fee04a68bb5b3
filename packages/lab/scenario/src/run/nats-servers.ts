import * as E from 'fp-ts/lib/Either.js'
import { NATS_SERVER_HINT } from '@hsmlab/adapter-nats/server'
import { findNatsServer, type NatsServer, startNatsCluster } from '@hsmlab/adapter-nats/testing'
import { homeZonesOf } from '@hsmlab/domain/cluster'
import { type AsyncResult, type Fault, faultArguments, type Problem } from '@hsmlab/operator-api'
import type { RunningInstance } from '../ports/instance.ts'

/**
 * The NATS servers of a run, one for each zone. The run injects their faults, because the instance does not control
 * them.
 */
export type NatsServers = Readonly<{
  /** Options of `hsmlab up`. */
  args: ReadonlyArray<string>
  /** Adds the faults of NATS servers to an instance with this home Region. */
  around: (instance: RunningInstance, region: string) => RunningInstance
  stop: () => Promise<void>
}>

type Service = Extract<Fault, Readonly<{ service: unknown }>>

const isNatsFault = (fault: Fault): fault is Service => 'service' in fault && fault.service.startsWith('nats')

const named = (servers: ReadonlyArray<NatsServer>, service: string, region: string): ReadonlyArray<NatsServer> =>
  service === 'nats' ? servers : servers.filter((_, i) => `nats-${homeZonesOf(region)[i]}` === service)

const strike = async (fault: Service['fault'], all: ReadonlyArray<NatsServer>): Promise<void> => {
  if (fault === 'pause-service') return all.forEach((server) => server.freeze())
  await Promise.all(all.map((server) => (fault === 'kill-service' ? server.kill() : server.restart())))
}

const giveBack = async (fault: Service['fault'], all: ReadonlyArray<NatsServer>): Promise<void> => {
  if (fault === 'pause-service') all.forEach((server) => server.thaw())
  else await Promise.all(all.map((server) => server.restart()))
}

const around =
  (servers: ReadonlyArray<NatsServer>) =>
  (instance: RunningInstance, region: string): RunningInstance => {
    const active = new Map<string, Readonly<{ fault: Service; reached: ReadonlyArray<NatsServer> }>>()
    let count = 0
    const isDown = (server: NatsServer): boolean => [...active.values()].some(({ reached }) => reached.includes(server))
    /** Services start as long as one server runs. */
    const outage = (): string | undefined => (servers.every(isDown) ? 'a fault of NATS' : undefined)
    return {
      ...instance,
      stoppable: async () => {
        const others = await instance.stoppable()
        const own = ['nats', ...homeZonesOf(region).map((zone) => `nats-${zone}`)]
        return E.isLeft(others) ? others : E.right([...others.right, ...own])
      },
      inject: async (fault): AsyncResult<Readonly<{ id: string | undefined; text: string }>> => {
        if (!isNatsFault(fault)) return instance.inject(fault, outage())
        const reached = named(servers, fault.service, region)
        const text = faultArguments(fault)
        if (reached.length === 0) return E.left({ code: 'ServiceUnknown', message: `There is no ${fault.service}` })
        await strike(fault.fault, reached)
        if (fault.fault === 'restart-service') return E.right({ id: undefined, text })
        const id = `nats ${(count += 1)} ${text}`
        active.set(id, { fault, reached })
        return E.right({ id, text })
      },
      heal: async (id) => {
        const own = active.get(id)
        if (own === undefined) return instance.heal(id, outage())
        active.delete(id)
        const isKept = (server: NatsServer): boolean =>
          [...active.values()].some(({ fault, reached }) => fault.fault === own.fault.fault && reached.includes(server))
        const notBack = own.reached.some(isKept) ? [{ target: own.fault.service }] : []
        return giveBack(
          own.fault.fault,
          own.reached.filter((server) => !isKept(server)),
        ).then(
          () => E.right({ notBack }),
          (cause: unknown) => E.left({ code: 'NotBack', message: String(cause) }),
        )
      },
    }
  }

/** Starts three servers that share one JetStream. */
export const startNatsServers = async (): Promise<E.Either<Problem, NatsServers>> => {
  const binary = findNatsServer()
  if (binary === undefined) {
    return E.left({ code: 'NoNatsServer', message: `The scenario needs a NATS server. ${NATS_SERVER_HINT}` })
  }
  const servers = await startNatsCluster(binary)
  return E.right({
    args: servers.flatMap(({ url, monitor }) => ['--nats', url, '--nats-monitor', monitor]),
    around: around(servers),
    stop: async () => {
      await Promise.all(servers.map((server) => server.stop()))
    },
  })
}
