import { existsSync } from 'node:fs'
import * as E from 'fp-ts/lib/Either.js'
import { opensslEngine, systemClock, systemRandom } from '@hsmlab/adapter-node'
import type { ClusterClient } from '@hsmlab/client'
import type { AvailabilityZone } from '@hsmlab/domain'
import type { InstanceFile } from '@hsmlab/operator-api'
import type { Logger, Tracer } from '@hsmlab/ports'
import type { Closers } from './closers.ts'
import { instanceFileOf } from './data-folder/instance-file.ts'
import { clearUnfinished, keepInstance, openInstance } from './data-folder/instance-folder.ts'
import { instanceSockets, type SocketFolders } from './data-folder/instance-sockets.ts'
import { readRoster } from './link/roster.ts'
import type { ControlledServices } from './operator/open-operator-server.ts'
import type { ConsolePort } from './operator/serve-console.ts'
import { withClusterKeyAhead } from './ready-made/cluster-key-ahead.ts'
import type { ReadyMade } from './ready-made/make-ready-made.ts'
import { controlServices, type KillHooks, type ServiceControl } from './runtime/control-services.ts'
import { type SharedHostState, openServices } from './runtime/open-services.ts'
import { NO_FAULTS } from './runtime/service-power.ts'
import { clientProxy } from './services/client-proxy.ts'
import { drawOwnKey } from './services/open-iam.ts'
import type { OpenService, ServiceOptions } from './services/open-service.ts'
import { region } from './services/region.ts'
import { titleOf } from './services/service.ts'
import { type SetUp, setUp } from './set-up.ts'
import type { StartFailure } from './start-failure.ts'
import { reportMissingHsms } from './watermarks/report-missing-hsms.ts'

export type EmbeddedOptions = Omit<ServiceOptions, 'ownKey' | 'isShared' | 'homeRegion'> &
  SocketFolders &
  SetUp &
  Readonly<{
    dataDirectory: string
    /** TCP port of the AWS endpoint; 0 for any. */
    port: number
    /** Without it there is no console. */
    console?: ConsolePort | undefined
    logger: Logger
    /** Traces the calls of PKCS#11 programs, `cloudhsm-cli` and AWS clients. */
    tracer?: Tracer | undefined
    version: string
    /** Allows checkpoints, and resets that discard the history since then. */
    allowReset?: boolean | undefined
    /** A test fails if one of its faults hits no call. */
    requireHit?: boolean | undefined
    /** The data is thrown away at the end, so the logs are kept in memory. */
    isTemporary?: boolean | undefined
    /** The zones whose HSM nodes start immediately, from `chooseZones`. Zones from earlier starts are kept. */
    zones?: ReadonlyArray<AvailabilityZone> | undefined
  }>

/** All services of an instance, with their listeners open. */
export type EmbeddedServices = Readonly<{
  root: string
  file: InstanceFile
  controlled: ControlledServices
  /** Closes the Region and its endpoint, and leaves the other services running. */
  closeRegion: () => Promise<void>
  /** Opens them again, at the same address. */
  openRegion: () => Promise<E.Either<StartFailure, unknown>>
  /** Returns one client for each cluster that PKCS#11 programs see, or `undefined` while the client proxy is killed. */
  clients: () => Promise<ReadonlyArray<ClusterClient> | undefined>
  /** Resolves when the resources that start in the background, such as databases, can be used. */
  ready: () => Promise<unknown>
  /** Ends the pauses and delays of faults for good. */
  release: () => void
  /** Creates the resources that are missing, and resolves when programs can use them. */
  makeReady: (wanted: SetUp) => Promise<E.Either<StartFailure, ReadyMade | undefined>>
}>

/** Opens the services of a data folder in this process. The caller runs `closers`, also after a failure. */
export const openEmbeddedServices = async (
  options: EmbeddedOptions,
  { dropPrograms, writeLogs, ...lasting }: SharedHostState & KillHooks,
  closers: Closers,
): Promise<E.Either<StartFailure, EmbeddedServices>> => {
  const plainEngine = opensslEngine()
  closers.push(async () => plainEngine.close())
  const opened = await openInstance(options.dataDirectory, plainEngine, systemRandom, options.zones)
  if (E.isLeft(opened)) return opened
  const instance = opened.right
  const roster = existsSync(instance.paths.keyFile('operator')) ? await readRoster(instance.paths) : undefined
  if (roster !== undefined && E.isLeft(roster)) return roster
  const titles = instance.services.map(titleOf).filter((own) => roster?.right.joined.some(({ title }) => title === own))
  if (titles.length > 0) return E.left({ _tag: 'ServicesElsewhere', titles })
  const engine = instance.isNew && !options.empty ? withClusterKeyAhead(plainEngine) : plainEngine
  await clearUnfinished(instance)

  const { root } = instance.paths
  const socket = instanceSockets(root, options)
  const ownKey = options.iam === undefined ? undefined : drawOwnKey(systemRandom)
  let control: ServiceControl | undefined = undefined
  const open = await openServices(
    {
      instance,
      options: {
        ...options,
        homeRegion: instance.region,
        ownKey,
        isShared: options.sharedFolder !== undefined,
        isTemporary: writeLogs !== undefined,
      },
      engine,
      logger: options.logger,
      tracer: options.tracer,
      faults: NO_FAULTS,
      socket,
      lasting,
      onAdded: (service) => control?.add(service),
    },
    closers,
  )
  if (E.isLeft(open)) return open
  const { running } = open.right
  const all = (): ReadonlyArray<OpenService> => [...running.values()]
  await keepInstance(instance)

  const served = await controlServices(
    { open: open.right, root, logger: options.logger, dropPrograms, writeLogs },
    closers,
  )
  if (E.isLeft(served)) return served
  control = served.right
  const { endpoint, controlled, stop, start } = control
  const release = (): void => {
    for (const service of all()) service.release()
  }
  closers.push(async () => release())
  const file = instanceFileOf(socket, endpoint, options.listen, instance.region)

  const { apis } = controlled
  const reported = await reportMissingHsms(instance.paths, apis).then(E.right, E.left)
  if (E.isLeft(reported)) return E.left({ _tag: 'FolderUnavailable', path: root, cause: reported.left })
  const deps = {
    clock: systemClock,
    dataDirectory: root,
    endpoint,
    clientSocket: file.clientSocket,
    region: instance.region,
    key: ownKey,
    onChange: all().find(({ onChange }) => onChange !== undefined)?.onChange,
  }
  const clients: EmbeddedServices['clients'] = async () => open.right.live(clientProxy)?.clients?.()
  const makeReady: EmbeddedServices['makeReady'] = async (wanted) => {
    const created = await setUp(wanted, deps, apis)
    if (E.isLeft(created)) return created
    // Clients would wait in vain for a controller whose log is damaged.
    const listed = await apis.controller.clusters()
    if (E.isRight(listed) && !listed.right.problems.some(({ kind }) => kind === 'damaged')) await clients()
    return created
  }
  const ready = () => Promise.all(all().map(async (service) => service.ready?.()))
  return E.right({
    root,
    file,
    controlled,
    closeRegion: () => stop(region),
    openRegion: () => start(region),
    clients,
    ready,
    release,
    makeReady,
  })
}
