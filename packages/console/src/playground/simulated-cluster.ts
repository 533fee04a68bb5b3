import * as E from 'fp-ts/lib/Either.js'
import { holdFigures, memoryHistory, readCharts } from '@hsmlab/aws-cloudwatch'
import { type Application, openCallTracker, trafficOfClients } from '@hsmlab/client'
import { invariant } from '@hsmlab/event-sourcing'
import {
  type Chaos,
  controlHandlers,
  controllerMetrics,
  hsmNodeMetrics,
  localController,
  localRefusals,
  proxyMetrics,
  sampleFigures,
  startChaos,
} from '@hsmlab/operator'
import type { Clock, MetricSource } from '@hsmlab/ports'
import {
  type ControlMethods,
  FIGURE_SECONDS,
  type LocalHandlers,
  type RecordedCall,
  type Refusal,
} from '@hsmlab/protocol/local'
import {
  type Between,
  type Cluster,
  type ClusterImage,
  drive,
  type Ground,
  newWorld,
  proxyNamed,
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

export type SimulatedClusterPart = Readonly<{
  ground: Ground
  image: ClusterImage
  seed: string
  /** For pauses between two looks at the cluster. */
  wallClock: Clock
}>

const OPTIONS = { syncPeriodMillis: 1000, waivedFor: [], hasSecondProxy: false, snapshots: false }
const LOOK_MILLIS = 10

const NO_SERVER = `This page has no server, and cannot do that. Open a terminal: ${UP}`
export const refuse = async () => E.left({ code: 'NoServer', message: NO_SERVER })

const controllerOf = ({ world, controller }: Cluster): ReturnType<typeof localController> => {
  const running = controller.controller()
  invariant(running !== undefined, 'the controller runs')
  const [log] = controller.disks()
  return {
    ...localController(running, async () => world.bus.feed.loseFeed()),
    readLog: (_log, from, to, visit) => readDisk(log, running.store.durableHead().revision, [from, to], visit),
  }
}

/** Starts a cluster from its disks, and answers for it as the operator of the product does. */
export const startSimulatedCluster = async ({
  ground,
  image,
  seed,
  wallClock,
}: SimulatedClusterPart): Promise<SimulatedCluster> => {
  const world = newWorld(ground, `playground ${seed}`, 'real')
  const faults = faultsBetween()
  let calls: () => ReadonlyArray<RecordedCall> = () => []
  let refusals: () => ReadonlyArray<Refusal> = () => []
  const between: Between = {
    ...faults.between,
    proxy: (ports) => {
      const own = faults.between.proxy(ports)
      const opened = openCallTracker(own)
      calls = opened.calls
      refusals = opened.callTracker.latest.all
      return { ...own, callTracker: opened.callTracker }
    },
  }
  const cluster = await drive(world, resumeCluster(world, image, { ...OPTIONS, between }))
  while (cluster.audit.sink() === undefined) await world.clock.advance(LOOK_MILLIS)
  const sink = cluster.audit.sink()
  const proxy = proxyNamed(cluster, 'proxy')
  invariant(sink !== undefined && proxy !== undefined, 'the audit sink and the client proxy run')

  const controller = controllerOf(cluster)
  const hsmNodes = cluster.machines.map((machine) => machineHandle(machine, world.clock, faults.set))
  const services = [
    { name: 'proxy', setFaults: async (state: Parameters<typeof faults.set>[0]) => faults.set(state) },
  ] as const
  const chaos = startChaos({
    clock: world.clock,
    way: 'embedded',
    hsmNodes,
    controller,
    proxy: { lose: refuse },
    services,
    awsActions: [],
  })
  const metrics: ReadonlyArray<MetricSource> = [
    () => {
      const requests = (proxy.client()?.connections() ?? []).flatMap(({ hsmId, operations }) =>
        operations().map((each) => ({ ...each, hsmId })),
      )
      return proxyMetrics(requests, [])
    },
    ...hsmNodes.map((node) => async () => hsmNodeMetrics(node.availabilityZone, await node.describe())),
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
    engine: world.verifier,
    facts: {
      version: '',
      pid: 0,
      // The folder in the commands that the page shows: that of a cluster started with hsmlab up.
      dataDirectory: '.hsmlab',
      startedAtMicros: world.clock.wallMicros(),
      variables: () => [],
      console: () => undefined,
    },
    hsmNodes,
    controller,
    proxy: {
      logProblems: async () => [],
      traffic: async () => {
        const client = proxy.client()
        return trafficOfClients(client === undefined ? [] : [client])
      },
      calls: async () => E.right({ calls: calls() }),
      lose: refuse,
    },
    audit: await drive(world, keepAudit(sink)),
    logOwners: [],
    dueWork: [],
    recorders: [],
    refusals: [localRefusals('client-proxy', { all: () => refusals() })],
    cloudwatch: {
      alarms: refuse,
      alarmChart: refuse,
      keepFigures: refuse,
      charts: async (asked) => readCharts(history, asked),
    },
    endpointCa: refuse,
    history: refuse,
    sign: refuse,
    macKeyOf: async () => undefined,
    verifyFiles: refuse,
    clientSettings: [],
    awsCalls: { awsCalls: refuse, logStatus: refuse },
    metrics,
    volumes: { volumeSize: refuse, readVolume: refuse, writeVolume: refuse },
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
      clock: refuse,
      clockForward: refuse,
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
