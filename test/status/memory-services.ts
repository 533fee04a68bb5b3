import { join } from 'node:path'
import { setTimeout as after, setImmediate as turn } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { memoryFolders } from '@hsmlab/adapter-leveldb'
import { freePort } from '@hsmlab/adapter-nats/testing'
import { nodeCertificateVerifier, opensslEngine, systemRandom } from '@hsmlab/adapter-node'
import { utf8Bytes } from '@hsmlab/base'
import { observeHandler } from '@hsmlab/faults'
import { openInstance } from '@hsmlab/instance'
import { allApis } from '@hsmlab/instance/services/all-apis'
import type { OpenService, Server } from '@hsmlab/instance/services/open-service'
import { type RemoteService, type Service, titleOf } from '@hsmlab/instance/services/service'
import { controlHandlers, startChaos, startMonitor, withCompositionHints } from '@hsmlab/operator'
import {
  COMMON_METHODS,
  type Fault,
  faultHandlers,
  healthHandlers,
  type LocalClient,
  localClient,
  type LocalMethods,
  remoteApi,
} from '@hsmlab/operator-api'
import { memoryBus, memoryLogger, virtualClock } from '@hsmlab/ports/memory'
import { makeHome, type Owner, upOnWarmHost } from '../support/instance.ts'
import { networkBus } from './memory-network.ts'
import type { Break } from './oracle.ts'

const STEP_MILLIS = 10
const NO_EVENTS = { emit: async () => true, onGone: () => undefined }
const unused = async () => E.left({ code: 'NotPossibleHere', message: 'The test does not need this call.' })

const right = <A>(result: E.Either<unknown, A>): A => {
  if (E.isLeft(result)) throw new Error(JSON.stringify(result.left))
  return result.right
}

const connect = (methods: LocalMethods, serve: Server): LocalClient<LocalMethods> => {
  const send = (receive: (chunk: Uint8Array) => void) => async (line: string) => receive(utf8Bytes(`${line}\n`))
  const client = localClient(methods, { send: send((chunk) => server.receive(chunk)), close: () => server.ended() })
  const server = serve({ send: send(client.receive), close: client.ended })
  return client
}

/** Virtual time that stands still while a file or a crypto thread is busy, so that the machine's speed causes no timeout. */
const virtualTime = () => {
  const clock = virtualClock({ startMicros: Date.now() * 1000, settle: () => Promise.resolve() })
  let jobs = 0
  const counted = <Work extends object>(work: Work): Work => {
    const count =
      (run: (...args: unknown[]) => unknown) =>
      (...args: unknown[]) => {
        const result = run(...args)
        if (!(result instanceof Promise)) return result
        jobs += 1
        return result.finally(() => (jobs -= 1))
      }
    return Object.fromEntries(
      Object.entries(work).map(([name, each]) => [name, typeof each === 'function' ? count(each) : each]),
    ) as Work
  }
  const isBusy = () => jobs > 0 || process.getActiveResourcesInfo().some((name) => /FSReq|CloseReq/.test(name))
  /** Lets the time pass until `work` has ended. */
  const during = async <A>(work: Promise<A>): Promise<A> => {
    const state = { hasEnded: false }
    const end = () => (state.hasEnded = true)
    void work.then(end, end)
    while (!state.hasEnded) {
      await turn()
      await (isBusy() ? after(1) : clock.advance(STEP_MILLIS))
    }
    return work
  }
  return { clock, counted, during }
}

/** The real services and their operator, wired as separate processes are, but in this process and in virtual time. `args` are those of `hsmlab up`. */
export const startMemoryServices = async (t: Owner, args: ReadonlyArray<string>) => {
  const home = await makeHome(t)
  await (await upOnWarmHost(t, home, ...args)).stop()
  const { clock, counted, during } = virtualTime()
  const engine = counted(opensslEngine({ workers: 0 }))
  const { services, paths, keys, roots } = right(await openInstance(home.data, engine, systemRandom))
  const bus = memoryBus({ clock })
  const logs = memoryFolders({ markerPath: paths.logsInMemory })
  const env = {
    clock,
    engine,
    random: systemRandom,
    logger: memoryLogger(),
    certificates: nodeCertificateVerifier,
  }
  const running = new Map<Service, Readonly<{ own: OpenService; serve: Server; stop: () => Promise<unknown> }>>()
  let breaks: ReadonlyArray<Break> = []
  // The system could give an ephemeral port to another program while the region is down.
  let endpoint = `http://127.0.0.1:${await freePort()}`
  const has = (harm: Break['harm'], service: Service) =>
    breaks.some((each) => each.harm === harm && each.target === titleOf(service))

  const start = async (service: Service) => {
    const network = networkBus(
      { bus, clock },
      { name: titleOf(service), zone: service.zone, isZoned: service.isZoned === true },
      () => breaks,
    )
    const own = right(
      await service.open({
        env: { ...env, bus: network },
        paths,
        logs,
        keys: { path: paths.keyFile(service.keyFile), content: keys.get(service) },
        hardware: roots,
        isLogToMake: () => false,
        options: { port: Number(new URL(endpoint).port), strict: args.includes('--strict') },
        faults: { faults: [], hsms: [] },
        socketAt: (variable) => join(home.data, service.sockets?.[variable] ?? ''),
        loseFeed: async () => bus.loseFeed(),
        metrics: () => [],
      }),
    )
    const served = own.serve && right(await own.serve())
    endpoint = served?.endpoint ?? endpoint
    const stopAnswering = own.answerRegion?.()
    const common = { ...healthHandlers(() => true, own.metrics), ...faultHandlers(own.setFaults) }
    const stop = async () => {
      running.delete(service)
      own.release()
      stopAnswering?.()
      await served?.close()
      await own.close()
    }
    running.set(service, {
      own,
      serve: own.forOperator({ ...common, observe: observeHandler(clock, own, network) }),
      stop,
    })
  }

  const apiOf =
    (service: Service): RemoteService['api'] =>
    (methods) =>
      remoteApi(methods, () => {
        const serve = has('kill', service) ? undefined : running.get(service)?.serve
        if (serve !== undefined && !has('pause', service)) return connect(methods, serve)
        return {
          call: serve === undefined ? unused : () => new Promise<never>(() => undefined),
          close: () => undefined,
        }
      })

  /** The faults that stop a service's timers and messages. The operator's own list stays empty. */
  const faultsOf = (service: Service): ReadonlyArray<object> => [
    ...(has('pause', service)
      ? [service.zone ? { fault: 'pause-az', zone: service.zone } : { fault: 'pause-service', service: service.place }]
      : []),
    ...(has('chaos cut', service) ? [{ fault: 'cut', places: [service.zone ?? service.place] }] : []),
  ]
  const setBreaks = async (next: ReadonlyArray<Break>) => {
    breaks = next
    for (const { own } of running.values()) own.setFaults({ faults: services.flatMap(faultsOf) as Fault[], hsms: [] })
    for (const service of services) {
      if (has('kill', service)) await running.get(service)?.stop()
      else if (!running.has(service)) await start(service)
    }
  }
  await during(setBreaks([]))

  const apis = allApis(
    services.map((service) => service.remoteApis({ title: titleOf(service), api: apiOf(service), power: undefined })),
  )
  const observers = services.map((service) => ({
    name: titleOf(service),
    kind: service.name,
    zone: service.zone,
    observe: apiOf(service)(COMMON_METHODS).observe,
    link: () => (has('kill', service) || !running.has(service) ? ('closed' as const) : ('open' as const)),
  }))
  const monitor = startMonitor({ clock, observers: () => observers, faults: () => [], isOneProcess: false })
  const handlers = controlHandlers({
    ...apis,
    facts: {
      version: '1',
      pid: 1,
      dataDirectory: home.data,
      startedAtMicros: 0,
      variables: () => [],
      console: () => undefined,
    },
    clock,
    monitor: withCompositionHints(monitor, {}),
    chaos: startChaos({ ...apis, clock, runMode: 'compose', services: [], awsActions: async () => [] }),
    history: unused,
    sign: unused,
    runKeyTask: unused,
    macKeyOf: async () => undefined,
    hostLosses: async () => E.right({ losses: [] }),
    metrics: [],
    readyMadeLogins: [],
    stop: 'The test stops it.',
  })
  t.teardown(async () => {
    monitor.close()
    for (const { stop } of [...running.values()].reverse()) await during(stop())
    await engine.close()
  })
  return {
    clock,
    during,
    endpoint,
    pkcs11Socket: join(home.data, 'pkcs11.sock'),
    setBreaks,
    status: async () => right(await handlers.status({ diagnose: true }, NO_EVENTS)),
    refusals: async () => right(await handlers.refusals({}, NO_EVENTS)),
  }
}
