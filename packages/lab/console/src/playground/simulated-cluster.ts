import * as E from 'fp-ts/lib/Either.js'
import { holdFigures, memoryHistory, readCharts } from '@hsmlab/aws-cloudwatch'
import { invariant } from '@hsmlab/base'
import { type Application, openCallTracker, trafficOfClients } from '@hsmlab/client'
import { proxyMetrics } from '@hsmlab/client-proxy'
import { controllerLog, controllerMetrics, localController } from '@hsmlab/controller'
import { hsmNodeMetrics } from '@hsmlab/hsm-node'
import { type Chaos, controlHandlers, sampleFigures, startChaos } from '@hsmlab/operator'
import {
  type ControllerHandle,
  type ControlMethods,
  failingApi,
  faultHandlers,
  FIGURE_SECONDS,
  latestRefusals,
  type LocalHandlers,
  logHandlers,
  PROXY_METHODS,
  type ProxyHandle,
  type RecordedCall,
  refusalHandlers,
  REGION_METHODS,
  type RegionHandle,
} from '@hsmlab/operator-api'
import { type Clock, type MetricSource, strictnessOf } from '@hsmlab/ports'
import {
  type Between,
  type Cluster,
  type ClusterImage,
  drive,
  newWorld,
  proxyNamed,
  type RealRuntime,
  resumeCluster,
  type World,
} from '@hsmlab/simulation/cluster'
import { UP } from '../commands.ts'
import { faultsBetween } from './faults-between.ts'
import { keepAudit, machineHandle, readDisk } from './machines.ts'

export type SimulatedCluster = Readonly<{
  clock: World['clock']
  chaos: Chaos
  handlers: LocalHandlers<ControlMethods>
  application: (name: 'app-1' | 'app-2') => Application
}>

export type SimulatedClusterOptions = Readonly<{
  ground: RealRuntime
  image: ClusterImage
  seed: string
  /** The real clock, for the delay between two polls of the cluster. */
  wallClock: Clock
}>

const OPTIONS = {
  syncPeriodMillis: 1000,
  waivedFor: [],
  hasSecondProxy: false,
  snapshots: false,
  strictness: strictnessOf({}),
}
const POLL_MILLIS = 10

const NO_SERVER = `This page has no server, and cannot do that. Open a terminal: ${UP}`
const NO_SERVER_ERROR = { code: 'NoServer', message: NO_SERVER }
export const refuse = async () => E.left(NO_SERVER_ERROR)

const NO_LOGS = { logNames: [], logs: async () => E.right({ logs: [] }) }

const controllerOf = ({ world, controller }: Cluster): ControllerHandle => {
  const running = controller.controller()
  invariant(running !== undefined, 'the controller runs')
  const [log] = controller.disks()
  return {
    ...localController(running, world.verifier, async () => world.bus.feed.loseFeed()),
    ...logHandlers(
      {
        ...controllerLog(running),
        readLog: (_log, from, to, visit) => readDisk(log, running.store.durableHead().revision, [from, to], visit),
      },
      world.verifier,
    ),
  }
}

/** Starts a cluster from its disks, and serves the same methods as the operator of a real instance. */
export const startSimulatedCluster = async ({
  ground,
  image,
  seed,
  wallClock,
}: SimulatedClusterOptions): Promise<SimulatedCluster> => {
  const world = newWorld(ground, `playground ${seed}`, 'real')
  const faults = faultsBetween()
  let calls: () => ReadonlyArray<RecordedCall> = () => []
  let refusals = latestRefusals(world.clock.wallMicros)
  const between: Between = {
    ...faults.between,
    proxy: (ports) => {
      const own = faults.between.proxy(ports)
      const opened = openCallTracker(own)
      calls = opened.calls
      refusals = opened.callTracker.latest
      return { ...own, callTracker: opened.callTracker }
    },
  }
  const cluster = await drive(world, resumeCluster(world, image, { ...OPTIONS, between }))
  while (cluster.audit.sink() === undefined) await world.clock.advance(POLL_MILLIS)
  const sink = cluster.audit.sink()
  const proxy = proxyNamed(cluster, 'proxy')
  invariant(sink !== undefined && proxy !== undefined, 'the audit sink and the client proxy run')

  const controller = controllerOf(cluster)
  const hsmNodes = cluster.machines.map((machine) => machineHandle(machine, world.clock, world.verifier, faults.set))
  const services = [{ name: 'proxy', ...faultHandlers(faults.set) }] as const
  const proxies: ReadonlyArray<ProxyHandle> = [
    {
      ...failingApi(PROXY_METHODS, NO_SERVER_ERROR),
      ...NO_LOGS,
      ...refusalHandlers({ all: () => refusals.all(), causes: () => refusals.causes() }),
      title: 'client-proxy',
      logProblems: async () => E.right({ problems: [] }),
      traffic: async () => {
        const client = proxy.client()
        return E.right(trafficOfClients(client === undefined ? [] : [client]))
      },
      calls: async () => E.right({ calls: calls() }),
    },
  ]
  const region: RegionHandle = {
    ...failingApi(REGION_METHODS, NO_SERVER_ERROR),
    ...NO_LOGS,
    ...refusalHandlers(latestRefusals(world.clock.wallMicros)),
    keyStores: async () => E.right({ stores: [] }),
    logStatus: async () => E.right({ losses: [], repairs: [], problems: [] }),
    awsPrograms: async () => E.right({ programs: [] }),
    charts: async (query) => readCharts(history, query),
  }
  const chaos = startChaos({
    clock: world.clock,
    runMode: 'embedded',
    hsmNodes,
    controller,
    proxies,
    region,
    services,
    awsActions: async () => [],
  })
  const metrics: ReadonlyArray<MetricSource> = [
    () => {
      const requests = (proxy.client()?.connections() ?? []).flatMap(({ hsmId, operations }) =>
        operations().map((each) => ({ ...each, hsmId })),
      )
      return proxyMetrics(requests, [])
    },
    ...cluster.machines.map((machine) => () => hsmNodeMetrics(machine.zone, machine.hsmNode()?.describe() ?? [])),
    () => {
      const running = cluster.controller.controller()
      return running === undefined ? [] : controllerMetrics(running)
    },
  ]
  const history = memoryHistory()
  sampleFigures(world, metrics, async ({ atMicros, figures }) => {
    holdFigures(history, Math.floor(atMicros / 1e6), FIGURE_SECONDS, figures)
    return E.right({})
  })
  const handlers = controlHandlers({
    facts: {
      version: '',
      pid: 0,
      // The page's commands use the default data folder of `hsmlab up`.
      dataDirectory: '.hsmlab',
      startedAtMicros: world.clock.wallMicros(),
      variables: () => [],
      console: () => undefined,
    },
    hsmNodes,
    controller,
    proxies,
    region,
    audit: await drive(world, keepAudit(sink)),
    history: refuse,
    sign: refuse,
    runKeyTask: refuse,
    macKeyOf: async () => undefined,
    metrics,
    clock: wallClock,
    chaos,
    hostLosses: async () => E.right({ losses: [] }),
    readyMadeLogins: [],
    stop: NO_SERVER,
  })
  return {
    clock: world.clock,
    chaos,
    handlers: {
      ...handlers,
      env: refuse,
      followCalls: refuse,
      clock: refuse,
      clockForward: refuse,
      // The playground is temporary.
      faultLosses: async () => E.right({ losses: [] }),
      readyMadeLogins: refuse,
      liveState: refuse,
      scenarios: refuse,
      runScenario: refuse,
    },
    application: (name) => {
      const application = proxy.application(name)
      invariant(application !== undefined, 'the client proxy runs')
      return application
    },
  }
}
