import * as E from 'fp-ts/lib/Either.js'
import { invariant, utf8Bytes } from '@hsmlab/base'
import type { HsmSettings } from '@hsmlab/hsm-node'
import { connectCluster } from '@hsmlab/client'
import type { X25519KeyPair } from '@hsmlab/crypto'
import { type Cluster as DescribedCluster, hsmsOf } from '@hsmlab/domain/cluster'
import type { Username } from '@hsmlab/domain'
import { LENIENT, sleep, type Strictness } from '@hsmlab/ports'
import { type SimulatedCa, simulatedCa } from '../certificates/simulated-certificates.ts'
import type { DiskFaults } from '../disk/seeded-disk.ts'
import { newAuditMachine } from './audit-machine.ts'
import type { Between } from './between.ts'
import type { Violation } from '../check/violation.ts'
import { type Cluster, isSettled, placementsOf } from './cluster.ts'
import {
  type ControllerImage,
  type ControllerKeys,
  type ControllerMachine,
  CUSTOMER,
  newControllerMachine,
} from './controller-machine.ts'
import { type Machine, type MachineImage, newMachine } from './machine.ts'
import { newOperator } from './operator.ts'
import { CLIENT_ZONE, SECOND_CLIENT_ZONE, ZONES } from './places.ts'
import { startProcess } from './process.ts'
import { FRIEND, PASSWORD, type ProgramName, PROGRAMS, type ProxyName } from './programs.ts'
import { newProxy, type Proxy } from './proxy.ts'
import { randomOf, type World } from './world.ts'

export type ClusterOptions = Readonly<{
  syncPeriodMillis: number
  /** Programs that waive the availability check. */
  waivedFor: ReadonlyArray<ProgramName>
  /** The rules of the programs' client. Without them, a call on a lost HSM goes to another one instead of failing. */
  strictness?: Strictness | undefined
  /** Adds a second proxy with its own program. */
  hasSecondProxy: boolean
  /** Adds a program of the user with whom keys are shared. */
  hasFriend?: boolean
  /** HSMs start from snapshots if there are any. Records before the snapshot are not verified then. */
  snapshots: boolean
  /** The controller replaces an HSM that has been unresponsive for this many milliseconds. Default: never. */
  replaceAfterMillis?: number | undefined
  /** Permanent faults of all log disks. */
  brokenDisk?: Partial<DiskFaults>
  between?: Between
}>

/** The keys with which processes authenticate each other. They survive restarts. */
type Trust = Readonly<{
  controllerKeys: ControllerKeys
  /** In the order of the HSMs' zones. */
  hsmNodeKeys: readonly [X25519KeyPair, X25519KeyPair, X25519KeyPair]
  /** The certificate of the customer's CA. */
  trustAnchor: string
}>

/** All disks of a cluster. Another world can start the cluster from them. */
export type ClusterImage = Readonly<{
  trust: Trust
  controller: ControllerImage
  machines: ReadonlyArray<MachineImage>
  /** The time of the image, in microseconds since 1970. */
  wallMicros: number
}>

const CHEAP: Pick<HsmSettings, 'passwordIterations' | 'clusterKey'> = { passwordIterations: 1, clusterKey: 'ec' }

/** Records between snapshots. The number is low, so that some HSMs start from a snapshot. */
const SNAPSHOT_AFTER_RECORDS = 15

const POLL_MILLIS = 50
const SET_UP_MILLIS_MAX = 60_000

/** Waits on the virtual clock until `holds` is true. Throws if that takes too long. */
const until = async ({ clock }: World, what: string, holds: () => boolean): Promise<void> => {
  const deadline = clock.monotonicMillis() + SET_UP_MILLIS_MAX
  while (!holds()) {
    invariant(clock.monotonicMillis() < deadline, `set up in time: ${what}`)
    await sleep(clock, POLL_MILLIS)
  }
}

const newMachines = (
  world: World,
  { controllerKeys, hsmNodeKeys }: Trust,
  { syncPeriodMillis, snapshots, brokenDisk = {}, between }: ClusterOptions,
): ReadonlyArray<Machine> =>
  ZONES.map((zone, i) =>
    newMachine(world, {
      zone,
      hsmNodeKey: hsmNodeKeys[i] ?? hsmNodeKeys[0],
      controllerKey: controllerKeys.channel.publicKey,
      settings: { ...CHEAP, syncPeriodMillis, snapshotAfterRecords: snapshots ? SNAPSHOT_AFTER_RECORDS : undefined },
      brokenDisk,
      between,
    }),
  )

const newController = (
  world: World,
  { controllerKeys: keys, hsmNodeKeys }: Trust,
  { replaceAfterMillis }: ClusterOptions,
  findings: Violation[],
  image?: ControllerImage,
): ControllerMachine => {
  const hsmNodes = new Map(ZONES.map((zone, i) => [zone, (hsmNodeKeys[i] ?? hsmNodeKeys[0]).publicKey] as const))
  const controllerOptions = { keys, hsmNodes, image, replaceAfterMillis }
  return newControllerMachine(world, controllerOptions, (what) => void findings.push({ promise: 'P1', what }))
}

/** Creates and initializes a cluster with one HSM. */
const initialize = async (world: World, controller: ControllerMachine, ca: SimulatedCa): Promise<DescribedCluster> => {
  await until(world, 'the controller opens', () => controller.controller() !== undefined)
  const api = controller.controller()
  invariant(api !== undefined, 'the controller is open')
  const { subnets } = api.vpc(CUSTOMER)
  const request = { hsmType: 'hsm2m.medium', mode: 'FIPS', subnetIds: subnets.map(({ subnetId }) => subnetId) } as const
  const created = await api.createCluster(CUSTOMER, request)
  invariant(E.isRight(created), 'the cluster is created')
  const { clusterId } = created.right
  await until(world, 'the cluster is there', () => controller.cluster()?.phase === 'UNINITIALIZED')
  const first = await api.createHsm(CUSTOMER, { clusterId, availabilityZone: ZONES[0] })
  invariant(E.isRight(first), 'the first HSM is created')
  await until(world, 'the first HSM shows a CSR', () => controller.cluster()?.identity !== undefined)
  const csr = controller.cluster()?.identity?.certificates.clusterCsr ?? ''
  const signedCert = ca.sign(csr, world.clock.wallMicros())
  invariant(signedCert !== undefined, 'the CSR can be signed')
  const { trustAnchor } = ca
  const initialized = await api.initializeCluster(CUSTOMER, { clusterId, signedCert, trustAnchor })
  invariant(E.isRight(initialized), 'the cluster is initialized')
  await until(world, 'the certificate is installed', () => controller.cluster()?.phase === 'INITIALIZED')
  return initialized.right
}

/** Activates the cluster and creates the crypto users. */
const activate = async (
  world: World,
  { trustAnchor, controllerKeys }: Trust,
  { clusterId, hsms }: DescribedCluster,
): Promise<void> => {
  const tool = startProcess(world, 'cloudhsm-cli', CLIENT_ZONE, { incarnation: 1, wallShiftMicros: () => 0 })
  const client = connectCluster(
    { ...tool, certificates: world.certificates },
    {
      servers: Object.values(hsms).map(({ place }) => place.eniIp),
      hsmCaCertificate: trustAnchor,
      retryMode: 'standard',
      controllerKey: controllerKeys.signing.publicKey,
      clusterId,
    },
  )
  const admin = client.openApplication('cloudhsm-cli', { keyAvailabilityCheck: true })
  const activated = await admin.activate(utf8Bytes(PASSWORD))
  invariant(E.isRight(activated), 'the cluster is activated')
  const loggedIn = await admin.login('admin', 'admin', utf8Bytes(PASSWORD))
  invariant(E.isRight(loggedIn), 'the admin logs in')
  for (const name of ['user1', FRIEND]) {
    const created = await admin.createUser(name as Username, 'crypto-user', utf8Bytes(PASSWORD))
    invariant(E.isRight(created), 'the admin creates a crypto user')
  }
  await client.close()
  tool.kill()
}

/** Waits until every HSM serves, then connects the proxies and their programs. */
const open = async (
  world: World,
  { trustAnchor, controllerKeys }: Trust,
  { waivedFor, strictness = LENIENT, hasSecondProxy, hasFriend = false, between }: ClusterOptions,
  components: Pick<Cluster, 'machines' | 'controller' | 'findings'>,
): Promise<Cluster> => {
  await until(world, 'HSMs serve', () => placementsOf(components).length === ZONES.length && isSettled(components))
  const described = components.controller.cluster()
  invariant(described !== undefined, 'the cluster is there')
  const { clusterId } = described
  const programs = PROGRAMS.filter(({ name }) => hasFriend || name !== 'friend')
  const proxyAt = (name: ProxyName, zone: string): Proxy =>
    newProxy(world, {
      name,
      zone,
      clusterId,
      trustAnchor,
      between,
      controllerKey: controllerKeys.signing.publicKey,
      programs: programs
        .filter(({ proxy }) => proxy === name)
        .map((program) => ({
          ...program,
          strictness,
          keyAvailabilityCheck: !waivedFor.includes(program.name),
        })),
    })
  const second = hasSecondProxy ? [proxyAt('proxy-2', SECOND_CLIENT_ZONE)] : []
  const proxies = [proxyAt('proxy', CLIENT_ZONE), ...second]
  for (const proxy of proxies) proxy.start()
  await until(world, 'programs log in', () => proxies.every((proxy) => proxy.isLoggedIn()))
  await until(world, 'the proxies are connected to all HSMs', () =>
    proxies.every((proxy) => {
      const connections = proxy.client()?.connections() ?? []
      return connections.length === ZONES.length && connections.every(({ serving }) => serving)
    }),
  )
  const audit = newAuditMachine(world, controllerKeys.signing.publicKey)
  audit.start()
  const operator = newOperator(world, components.controller)
  return { world, ...components, operator, proxies, audit, firstHsms: hsmsOf(described) }
}

const startMachines = async (world: World, machines: ReadonlyArray<Machine>): Promise<void> => {
  for (const machine of machines) machine.start()
  await until(world, 'hsm-nodes boot', () => machines.every((machine) => machine.hsmNode() !== undefined))
}

export type BuiltCluster = Readonly<{ cluster: Cluster; image: () => ClusterImage }>

/** Builds a cluster through the API, as a customer does. `image` returns the content of its disks. */
export const buildCluster = async (world: World, options: ClusterOptions): Promise<BuiltCluster> => {
  const engine = world.engine(randomOf(world, 'trust'))
  const ca = simulatedCa(randomOf(world, 'customer'))
  const trust: Trust = {
    controllerKeys: { channel: engine.x25519.generate(), signing: engine.ed25519.generate() },
    hsmNodeKeys: [engine.x25519.generate(), engine.x25519.generate(), engine.x25519.generate()],
    trustAnchor: ca.trustAnchor,
  }
  const machines = newMachines(world, trust, options)
  await startMachines(world, machines)
  const findings: Violation[] = []
  const controller = newController(world, trust, options, findings)
  controller.start()
  const cluster = await initialize(world, controller, ca)
  await activate(world, trust, cluster)
  await until(world, 'the cluster is active', () => controller.cluster()?.phase === 'ACTIVE')
  for (const availabilityZone of ZONES.slice(1)) {
    const { clusterId } = cluster
    const created = await controller.controller()?.createHsm(CUSTOMER, { clusterId, availabilityZone })
    invariant(created !== undefined && E.isRight(created), 'a further HSM is created')
  }
  const opened = await open(world, trust, options, { machines, controller, findings })
  const image = (): ClusterImage => ({
    trust,
    controller: controller.image(),
    machines: machines.map((machine) => machine.image()),
    wallMicros: world.clock.wallMicros(),
  })
  return { cluster: opened, image }
}

/** Starts a cluster from its disks, as after a power loss in all zones. */
export const resumeCluster = async (world: World, image: ClusterImage, options: ClusterOptions): Promise<Cluster> => {
  world.clock.shiftWall(image.wallMicros - world.clock.wallMicros())
  const machines = newMachines(world, image.trust, options)
  for (const [i, machine] of machines.entries()) machine.restore(image.machines[i] ?? new Map())
  const findings: Violation[] = []
  const controller = newController(world, image.trust, options, findings, image.controller)
  controller.start()
  await startMachines(world, machines)
  return await open(world, image.trust, options, { machines, controller, findings })
}
