import { once } from 'node:events'
import * as E from 'fp-ts/lib/Either.js'
import { composeCommand, mutex } from '@hsmlab/base'
import { DEFAULT_HOME_REGION } from '@hsmlab/domain/cluster'
import { composeZoneOf } from '@hsmlab/instance'
import { type AsyncResult, type Fault, faultArguments, isLasting, printedName } from '@hsmlab/operator-api'
import { poll } from '../ports/clock.ts'
import type { RunningInstance } from '../ports/instance.ts'
import type { Composition } from './composition.ts'
import { byDocker, type Container, inspect } from './containers.ts'
import { ContainerNotBack, DockerFailure } from './docker.ts'

type Harm = 'killed' | 'paused' | 'disconnected'
type Strike = Readonly<{ harm: Harm; services: ReadonlyArray<string> }>

/** Injects faults into the containers of a composition with docker. Left: docker's error message. */
export interface DockerFaults extends Pick<RunningInstance, 'inject' | 'heal'> {
  /** Whether docker can inject this fault. hsmlab injects all others itself. */
  readonly canDo: (fault: Fault) => boolean
  /** Whether `inject` returned this id. */
  readonly has: (id: string) => boolean
  /** Whether a fault of this run is active. */
  readonly isAnyActive: () => boolean
  /** The containers that are stopped, paused or disconnected now, whoever has caused that. `fix`: the command that ends it. */
  readonly harmed: () => AsyncResult<ReadonlyArray<Readonly<{ service: string; state: string; fix: string }>>>
  /** Starts, unpauses and reconnects every container, also after faults of other runs. */
  readonly healAll: () => AsyncResult<unknown>
  /** Ends the faults of this run, without a wait for their containers. */
  readonly healOwn: () => AsyncResult<void>
  /** Waits until all containers pass their health checks. */
  readonly untilHealthy: () => AsyncResult<void>
}

const HEALTHY_MILLIS_MAX = 120_000
/** The wait for the containers of one heal or restart. */
const BACK_MILLIS_MAX = 60_000
const LISTENING_MILLIS_MAX = 20_000
const NATS_LISTENS = ['wget', '-Y', 'off', '-q', '-O', '/dev/null', 'http://127.0.0.1:8222/varz']

const isNats = (service: string): boolean => service.startsWith('nats')

/** Returns `undefined` also for a zone that the composition lacks. hsmlab then refuses the fault, and lists its zones. */
const strikeOf = (fault: Fault, all: ReadonlyArray<string>, region: string): Strike | undefined => {
  const inZone = (harm: Harm, zone: string, kinds = ['nats', 'hsm-node']): Strike | undefined => {
    const name = composeZoneOf(region, zone)
    return name === undefined ? undefined : { harm, services: kinds.map((kind) => `${kind}-${name}`) }
  }
  const harm = fault.fault.startsWith('pause') ? 'paused' : 'killed'
  if ('zone' in fault) return inZone(harm, fault.zone)
  if ('service' in fault) {
    const { service } = fault
    if (service === 'nats') return { harm, services: all.filter(isNats) }
    return inZone(harm, service.replace(/^nats-/, ''), ['nats']) ?? { harm, services: [printedName(service)] }
  }
  // docker can only disconnect a container from all peers, and in both directions.
  if (fault.fault !== 'cut' || fault.from !== undefined || fault.oneWay === true) return undefined
  // Zones in the same cut must still reach each other, which docker cannot do.
  const [zone = '', another] = fault.places
  return another === undefined ? inZone('disconnected', zone) : undefined
}

const harmsOf = ({ isRunning, isPaused, networks }: Container, network: string): ReadonlyArray<Harm> => [
  ...(isRunning ? [] : (['killed'] as const)),
  ...(isPaused ? (['paused'] as const) : []),
  ...(networks.includes(network) ? [] : (['disconnected'] as const)),
]

const fixOf = ({ id, service, project }: Container, harm: Harm, network: string): string =>
  harm === 'disconnected'
    ? `docker network connect --alias ${service} ${network} ${id.slice(0, 12)}`
    : `${composeCommand(project, harm === 'paused' ? 'unpause' : 'start')} ${service}`

/** Puts containers into the state that `strikes` require. Faults may overlap, and an earlier run may have left faults active. */
const bringAbout = async (
  { docker, network }: Composition,
  containers: ReadonlyArray<Container>,
  strikes: ReadonlyArray<Strike>,
): Promise<void> => {
  const wants = ({ service }: Container, harm: Harm): boolean =>
    strikes.some((each) => each.harm === harm && each.services.includes(service))
  const has = (one: Container, harm: Harm): boolean => harmsOf(one, network).includes(harm)
  const toGet = (harm: Harm): ReadonlyArray<Container> =>
    containers.filter((one) => wants(one, harm) && !has(one, harm))
  const toLose = (harm: Harm): ReadonlyArray<Container> =>
    containers.filter((one) => !wants(one, harm) && has(one, harm))
  const each = (some: ReadonlyArray<Container>, ...args: ReadonlyArray<string>): Promise<unknown> =>
    Promise.all(some.map(({ id }) => docker([...args, id])))

  await each(toLose('paused'), 'unpause')
  await each(toGet('killed'), 'kill')
  await each(toGet('disconnected'), 'network', 'disconnect', network)
  for (const { id, service } of toLose('disconnected')) {
    await docker(['network', 'connect', '--alias', service, network, id])
  }
  // NATS servers start first: an HSM node that cannot reach its own server stays connected to another zone's.
  const servers = toLose('killed').filter(({ service }) => isNats(service))
  const others = toLose('killed').filter(({ service }) => !isNats(service))
  await each(servers, 'start')
  if (others.length > 0) {
    const listen = (): Promise<unknown> => Promise.all(servers.map(({ id }) => docker(['exec', id, ...NATS_LISTENS])))
    await poll(LISTENING_MILLIS_MAX, new AbortController().signal, () => listen().catch(() => undefined))
  }
  await each(others, 'start')
  await each(
    toGet('paused').filter((one) => !wants(one, 'killed')),
    'pause',
  )
}

/**
 * Runs the container's health check now, because docker's own result is seconds old. The check of a NATS server needs the other servers, so
 * it is enough that the server listens.
 */
const works = async ({ docker }: Composition, { id, service, isRunning, healthCheck }: Container): Promise<boolean> => {
  const check = isNats(service) ? NATS_LISTENS : healthCheck
  return isRunning && (check.length === 0 || E.isRight(await byDocker(() => docker(['exec', id, ...check]))))
}

/** `region`: the Region whose zones the faults name. */
export const dockerFaults = (
  composition: Composition,
  region = DEFAULT_HOME_REGION,
  backMillis = BACK_MILLIS_MAX,
): DockerFaults => {
  const { docker, containers, project, network } = composition
  const all = [...containers.keys()]
  const active = new Map<string, Strike>()
  /** Faults whose heal docker has refused. */
  const unhealed = new Set<Strike>()
  const inTurn = mutex()
  let count = 0

  const idOf = (service: string): string => {
    const id = containers.get(service)
    if (id === undefined) throw new DockerFailure(`The Compose project ${project} has no container of ${service}.`)
    return id
  }
  /** Returns the previous state of the containers. */
  const apply = (services: ReadonlyArray<string>): Promise<ReadonlyArray<Container>> =>
    inTurn(async () => {
      const found = await inspect(docker, services.map(idOf))
      await bringAbout(composition, found, [...active.values()])
      return found
    })
  const end = async (id: string): Promise<ReadonlyArray<string>> => {
    const strike = active.get(id)
    if (strike === undefined) return []
    active.delete(id)
    unhealed.add(strike)
    await apply(strike.services)
    unhealed.delete(strike)
    return strike.services
  }
  const isStruck = (service: string): boolean => [...active.values()].some(({ services }) => services.includes(service))
  const isKeptDown = (service: string): boolean => isStruck(service) || all.filter(isNats).every(isStruck)
  /** Ends a fault, and waits until its containers work. Returns those that another fault keeps down. */
  const heal = async (id: string): Promise<ReadonlyArray<string>> => {
    const services = await end(id)
    let down = services
    const timeout = AbortSignal.timeout(backMillis)
    const isBack = poll(backMillis, timeout, async () => {
      const awaited = down.filter((service) => !isKeptDown(service))
      const found = awaited.length === 0 ? [] : await inspect(docker, awaited.map(idOf))
      const working = await Promise.all(found.map(async (one) => ((await works(composition, one)) ? one.service : '')))
      down = down.filter((service) => !working.includes(service))
      return down.every(isKeptDown) || undefined
    })
    // A health check may hang as long as docker's own timeout.
    if ((await Promise.race([isBack, once(timeout, 'abort')])) === true) return down
    const late = down.filter((service) => !isKeptDown(service))
    throw new ContainerNotBack(
      `Not back after ${backMillis / 1000} s: ${late.join(', ')}. See: ${composeCommand(project, 'logs')} ${late.join(' ')}`,
    )
  }

  return {
    canDo: (fault) => strikeOf(fault, all, region) !== undefined,
    has: (id) => active.has(id),
    isAnyActive: () => active.size > 0,
    inject: (fault) =>
      byDocker(async () => {
        const strike = strikeOf(fault, all, region)
        if (strike === undefined) throw new DockerFailure(`docker cannot do ${faultArguments(fault)}`)
        const id = `docker-${(count += 1)}`
        active.set(id, strike)
        await apply(strike.services).catch(async (cause: unknown) => {
          await end(id)
          throw cause
        })
        if (!isLasting(fault)) await heal(id)
        return { id: isLasting(fault) ? id : undefined, text: faultArguments(fault) }
      }),
    heal: (id) => byDocker(async () => ({ notBack: (await heal(id)).map((target) => ({ target })) })),
    harmed: () =>
      byDocker(async () =>
        (await inspect(docker, all.map(idOf))).flatMap((one) =>
          harmsOf(one, network).map((harm) => ({
            service: one.service,
            state: harm === 'killed' ? 'stopped' : harm,
            fix: fixOf(one, harm, network),
          })),
        ),
      ),
    healAll: () => byDocker(() => apply(all)),
    healOwn: () =>
      byDocker(async () => {
        const services = new Set([...active.values(), ...unhealed].flatMap((strike) => strike.services))
        active.clear()
        await apply([...services])
        unhealed.clear()
      }),
    untilHealthy: () =>
      byDocker(async () => {
        let ill: ReadonlyArray<string> = []
        await poll(HEALTHY_MILLIS_MAX, new AbortController().signal, async () => {
          const found = await inspect(docker, [composition.operator, ...containers.values()])
          ill = found.filter(({ isHealthy }) => !isHealthy).map(({ service }) => service)
          return ill.length === 0 ? true : undefined
        })
        if (ill.length === 0) return
        throw new DockerFailure(
          `Not healthy after ${HEALTHY_MILLIS_MAX / 1000} s: ${ill.join(', ')}. See: ${composeCommand(project, 'logs')} ${ill.join(' ')}`,
        )
      }),
  }
}
