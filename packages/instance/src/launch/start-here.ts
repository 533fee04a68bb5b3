import { existsSync } from 'node:fs'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { limitedFile, pinoLogger, systemClock } from '@hsmlab/adapter-node'
import {
  type Environment,
  LISTEN_ADDRESS_EXPECTED,
  logPath,
  packageVersion,
  readListenAddress,
  readNamedFile,
  watchOpenFiles,
} from '@hsmlab/adapter-node/local'
import { openTracer, tracedLogger } from '@hsmlab/adapter-node/tracing'
import type { Iam } from '@hsmlab/aws-front'
import { invariant } from '@hsmlab/base'
import {
  DEFAULT_CONTROLLER_SETTINGS,
  REAL_TIME_CONTROLLER_SETTINGS,
  withAllowances,
  withBackupDay,
} from '@hsmlab/controller'
import type { AvailabilityZone } from '@hsmlab/domain'
import { type ClientPlace, type ClusterMode, DEFAULT_LIMITS } from '@hsmlab/domain/cluster'
import type { Problem } from '@hsmlab/operator-api'
import { inTime, type Leniency, type LogLevel } from '@hsmlab/ports'
import { busRights } from '../bus-rights.ts'
import { CLOSE_MILLIS_MAX } from '../closers.ts'
import { chooseZones } from '../data-folder/choose-zones.ts'
import { dataFolderProblem, releaseDataFolder } from '../data-folder/data-folder-problem.ts'
import { homeRegionOf } from '../data-folder/instance-folder.ts'
import type { Fixtures } from '../fixtures/fixtures-file.ts'
import { givenNatsFlags, type NatsOptions } from '../nats/nats-options.ts'
import type { ConsolePort } from '../operator/serve-console.ts'
import type { ProcessesRequest, startProcesses } from '../processes/start-processes.ts'
import {
  type ClientSwitches,
  DEFAULT_CONSOLE_PORT,
  type JoinAddress,
  MODE_EXPECTED,
  ORIGIN_EXPECTED,
  readMode,
  readOrigins,
} from '../ready-made/facts.ts'
import { readStrictMode } from '../strict-mode.ts'
import { draftOf } from '../saved-state/restore-draft.ts'
import type { EmbeddedInstance, startEmbedded } from '../start-embedded.ts'
import { withSpaceNeeded } from '../data-folder/disk-usage.ts'
import { describeStartFailure, type StartFailure } from '../start-failure.ts'
import { prepareSharedFolder } from './shared-folder.ts'
import { watchCrashes } from './watch-crashes.ts'

/** The settings file that a command has read. A project file also applies in subfolders. */
export type SettingsOrigin = Readonly<{ file: string; isProject: boolean }>

export type UpOptions = Readonly<{
  dataDirectory: string
  /** Address of the AWS endpoint. The default is `HSMLAB_HOST`, else 127.0.0.1. */
  host?: string | undefined
  port: number
  /** Origins whose web pages may call it. The default is `HSMLAB_ALLOW_ORIGIN`, else none. */
  allowedOrigins?: ReadonlyArray<string>
  /** TCP port of the console. `false`: none. The default is 4581, or any free port where that is taken. */
  console?: number | boolean | undefined
  /** Folder for the PKCS#11 socket and module, for other users. The default is `HSMLAB_SHARE`, else none. */
  sharedFolder?: string | undefined
  /** Where PKCS#11 programs on the network connect. The default is `HSMLAB_LISTEN`, else nowhere. */
  listen?: string | undefined
  empty: boolean
  /** The mode of the ready-made cluster. The default is `HSMLAB_MODE`, else FIPS for a new cluster. */
  mode?: ClusterMode | undefined
  /** The number of HSMs in a new ready-made cluster. The default is one for each of three zones. */
  hsms?: number | undefined
  /** A test kit fails a test if one of its faults hits no call. */
  requireHit?: boolean | undefined
  /** Switches to write into the clients' settings. */
  switches?: ClientSwitches
  /** True enforces all rules, and false none. The default is `HSMLAB_STRICT`, else the default rules. */
  strict?: boolean | undefined
  allowedRules?: ReadonlyArray<Leniency> | undefined
  /** State changes take as long as on AWS. */
  realTime: boolean
  /** With these servers each service runs in its own process, connected over NATS. */
  nats?: NatsOptions
  /** Limits each HSM to the rates that AWS publishes for this type. */
  capacity?: string | undefined
  /** The maximum number of HSMs per account and Region. The default is CloudHSM's quota. */
  hsmQuota?: number | undefined
  /** Allows new clusters of type hsm1.medium. */
  allowHsm1?: boolean | undefined
  /** Length of a day for backup retention, in milliseconds. */
  backupDay?: number | undefined
  /** The home Region, and further Regions for HSMs. The default is `HSMLAB_REGION`, else us-east-1 for a new folder. */
  regions?: ReadonlyArray<string> | undefined
  /** Where services on other hosts reach the operator. */
  joinAt?: JoinAddress | undefined
  /** First port for the `/metrics` of the service processes. */
  metricsPort?: number | undefined
  /** Address of an OTLP collector for traces. It overrides the environment. */
  otlpUrl?: string | undefined
  logLevel?: LogLevel | undefined
  /** File of `hsmlab save` that the data folder is filled from. */
  stateFile?: string | undefined
  /** The data is thrown away after the run. */
  isTemporary?: boolean
  /** Allows a reset to a checkpoint although the data is kept. */
  allowReset?: boolean | undefined
  /** File with IAM users and policies. */
  iamFile?: string | undefined
  /** A file with users, keys and buckets to create. */
  fixturesFile?: string | undefined
  /** Subnet, security groups and account of the programs that use keys. Without it they reach all HSMs. */
  clientPlace?: ClientPlace | undefined
  origin?: SettingsOrigin | undefined
  environment: Environment
}>

type IamFile = Readonly<{ name: string; text: string; iam: Iam }>

const readIam = async (path: string | undefined): Promise<E.Either<Problem, IamFile | undefined>> => {
  if (path === undefined) return E.right(undefined)
  const text = await readNamedFile(path)
  if (E.isLeft(text)) return E.left({ code: 'IamFileUnreadable', message: text.left })
  const { readIamFile } = await import('@hsmlab/aws-front')
  const iam = readIamFile(text.right, path)
  return E.isLeft(iam)
    ? E.left({ code: 'IamFileMalformed', message: iam.left })
    : E.right({ name: path, text: text.right, iam: iam.right })
}

const readFixturesFile = async (
  path: string | undefined,
  iam: Iam | undefined,
  homeRegion: string,
): Promise<E.Either<Problem, Fixtures | undefined>> => {
  if (path === undefined) return E.right(undefined)
  const text = await readNamedFile(path)
  if (E.isLeft(text)) return E.left({ code: 'FixturesUnreadable', message: text.left })
  // Imported lazily, because it loads the YAML parser.
  const { readFixtures } = await import('../fixtures/fixtures-file.ts')
  return E.mapLeft((message: string) => ({ code: 'FixturesMalformed', message }))(
    readFixtures(text.right, path, iam, homeRegion),
  )
}

/** The settings that depend on the home Region, and the prepared folder of `--share`. */
type RegionalSettings = Readonly<{
  zones: ReadonlyArray<AvailabilityZone>
  fixtures: Fixtures | undefined
  nats: ProcessesRequest['nats'] | undefined
  sharedFolder: string | undefined
}>
type RegionalResult = E.Either<Problem, RegionalSettings>

const regionalSettings = async (folder: string, options: UpOptions, iam: Iam | undefined): Promise<RegionalResult> => {
  const { regions, nats, environment, stateFile } = options
  const isOverNats = nats !== undefined && givenNatsFlags(nats).length > 0
  const origin =
    stateFile === undefined
      ? {
          name: `The data folder ${folder}`,
          fix: 'choose another folder with --data, or remove all clusters and keys with: hsmlab reset',
        }
      : { name: stateFile, fix: 'save the state of an instance that was started in that Region.' }
  const zones = await chooseZones(folder, { regions, variable: environment['HSMLAB_REGION'], isOverNats }, origin)
  if (E.isLeft(zones)) return zones
  const fixtures = await readFixturesFile(options.fixturesFile, iam, homeRegionOf(zones.right))
  if (E.isLeft(fixtures)) return fixtures
  const access = isOverNats
    ? await (
        await import('../nats/read-nats-access.ts')
      ).readNatsAccess(nats, environment, busRights(zones.right), options.joinAt?.host)
    : E.right(undefined)
  if (E.isLeft(access)) return access
  // This step writes, so it follows all checks.
  const shared = await prepareSharedFolder(options.sharedFolder ?? environment['HSMLAB_SHARE'])
  if (E.isLeft(shared)) return shared
  return E.right({ zones: zones.right, fixtures: fixtures.right, nats: access.right, sharedFolder: shared.right })
}

type StartResult = E.Either<Problem, EmbeddedInstance>

const INTERRUPTED: Problem = { code: 'Interrupted', message: 'The start was interrupted.' }

/** Restores the saved state, if there is one, and calls `start`. A start that fails or is interrupted undoes the restore. */
const startOnFolder = async (
  options: UpOptions,
  iam: Iam | undefined,
  isInterrupted: () => boolean,
  start: (settings: RegionalSettings) => Promise<StartResult>,
): Promise<StartResult> => {
  const { stateFile: file, dataDirectory, isTemporary = false } = options
  if (file === undefined) {
    if (existsSync(draftOf(dataDirectory))) {
      const problem = await (await import('../saved-state/restore.ts')).settleKilledRestore(dataDirectory)
      if (problem !== undefined) return E.left(problem)
    }
    const settings = await regionalSettings(dataDirectory, options, iam)
    return E.isLeft(settings) ? settings : start(settings.right)
  }
  const { restore } = await import('../saved-state/restore.ts')
  let settings: RegionalResult | undefined
  const check = async (draft: string): Promise<Problem | undefined> => {
    if (options.empty && existsSync(join(draft, 'customerCA.key')))
      return { code: 'InvalidArgument', message: `${file} has the ready-made cluster. Remove --empty or --from.` }
    settings = isInterrupted() ? E.left(INTERRUPTED) : await regionalSettings(draft, options, iam)
    return E.isLeft(settings) ? settings.left : undefined
  }
  return restore({ file, dataDirectory, isTemporary, check }, async () => {
    invariant(settings !== undefined && E.isRight(settings), 'a restored state has been checked')
    const started = await start(settings.right)
    if (!isInterrupted()) return started
    if (E.isRight(started)) await started.right.stop()
    return E.left(INTERRUPTED)
  })
}

type StartEmbedded = Parameters<typeof startEmbedded>[0]

const TRACES_MILLIS_MAX = 2000

/** Starts all services in this process, with tracing if it is enabled. */
const startWatched = async (
  part: StartEmbedded,
  { environment, otlpUrl, logLevel = 'info' }: UpOptions,
): ReturnType<typeof startEmbedded> => {
  const tracer = await openTracer({ service: 'hsmlab', environment, otlpUrl, logger: part.logger, logLevel })
  const embedded = await import('../start-embedded.ts')
  const started = await embedded.startEmbedded({ ...part, logger: tracedLogger(part.logger, tracer), tracer })
  if (E.isLeft(started) || tracer === undefined) return started
  const stop = async (): Promise<void> => {
    await started.right.stop()
    // Spans that the collector does not take are lost.
    await inTime(
      systemClock,
      TRACES_MILLIS_MAX,
      tracer.close().catch(() => undefined),
    )
  }
  return E.right({ ...started.right, stop })
}

/** Imported lazily, so that an embedded start loads neither HTTP/2 nor the code that supervises processes. */
const startOverNats: typeof startProcesses = async (options) =>
  (await import('../processes/start-processes.ts')).startProcesses(options)

const consolePort = ({ console: asked = true, environment }: UpOptions): ConsolePort | undefined => {
  if (asked === false) return undefined
  const host = environment['HSMLAB_CONSOLE_HOST'] || undefined
  return { host, environment, port: asked === true ? DEFAULT_CONSOLE_PORT : asked, isChosen: asked !== true }
}

/** The message for a failed start, with hints that depend on the options. */
const failureText = (failure: StartFailure, { dataDirectory, clientPlace, stateFile }: UpOptions): string => {
  if (failure._tag === 'OtherMode' && stateFile !== undefined) {
    return `${stateFile} has a cluster in ${failure.mode} mode, and a cluster cannot change its mode. Leave out the mode, or save a state that was started with --mode ${failure.wanted}.`
  }
  const text = withSpaceNeeded(describeStartFailure(failure, dataDirectory), dataDirectory)
  // With a wrong subnet or security group no HSM is reachable, so the ready-made cluster cannot be created.
  return failure._tag === 'ReadyMadeFailed' && clientPlace !== undefined
    ? `${text} Its programs are in ${clientPlace.subnetId}: check that this subnet exists and has their address, and that its routes and their security groups lead to the HSMs.`
    : text
}

/** `options` include the values from the environment. */
const startServices = async (
  options: UpOptions,
  { zones, fixtures, nats, sharedFolder }: RegionalSettings,
  iamFile: IamFile | undefined,
  listen: ReturnType<typeof readListenAddress>,
): Promise<StartResult> => {
  const { dataDirectory, port, empty, realTime, environment, hsms, hsmQuota, mode, allowedOrigins = [] } = options
  const { capacity, allowHsm1, metricsPort, otlpUrl, logLevel, clientPlace, backupDay } = options
  const settings = realTime ? REAL_TIME_CONTROLLER_SETTINGS : DEFAULT_CONTROLLER_SETTINGS
  const logFile = limitedFile(logPath(dataDirectory))
  const common = {
    dataDirectory,
    host: options.host ?? (environment['HSMLAB_HOST'] || undefined),
    port,
    allowedOrigins,
    endpointNames: environment['HSMLAB_ENDPOINT_NAMES']?.split(/[\s,]+/),
    console: consolePort(options),
    empty,
    mode,
    hsms,
    switches: options.switches,
    strict: options.strict,
    allowedRules: options.allowedRules,
    capacity,
    clientPlace,
    zones,
    fixtures,
    isTemporary: options.isTemporary,
    version: packageVersion(),
    logger: pinoLogger({ level: logLevel ?? 'info', destination: logFile }),
    sharedFolder,
    listen,
    runtimeDirectory: environment['XDG_RUNTIME_DIR'],
  }
  const endWatch = await watchCrashes(dataDirectory, common.logger)
  const endFileWatch = watchOpenFiles(common.logger)
  const closeLog = (): Promise<void> => {
    endWatch()
    endFileWatch()
    return logFile.close()
  }
  const started =
    nats !== undefined
      ? await startOverNats({
          ...common,
          nats,
          isRestored: options.stateFile !== undefined,
          timeScale: realTime ? 'real' : 'fast',
          hsmQuota,
          allowHsm1,
          metricsPort,
          otlpUrl,
          logLevel,
          iamFile,
          joinAt: options.joinAt,
          backupDay,
        })
      : await startWatched(
          {
            ...common,
            iam: iamFile?.iam,
            allowReset: options.allowReset === true || options.isTemporary,
            requireHit: options.requireHit,
            isRealTime: realTime,
            controllerSettings: withBackupDay(withAllowances(settings, { hsmQuota, allowHsm1 }), backupDay),
          },
          options,
        )
  if (E.isLeft(started)) {
    await closeLog()
    return E.left({ code: started.left._tag, message: failureText(started.left, options) })
  }
  const stop = async (): Promise<void> => {
    const stopped = await inTime(
      systemClock,
      CLOSE_MILLIS_MAX,
      started.right.stop().then(() => true),
    )
    if (stopped === undefined) common.logger.log('error', 'the services did not close in time, and are abandoned')
    await closeLog()
  }
  return E.right({ ...started.right, stop })
}

/** Starts an instance. Its services run in this process, or as child processes if NATS servers are given. */
export const startHere = async (options: UpOptions, isInterrupted = (): boolean => false): Promise<StartResult> => {
  const { dataDirectory, environment } = options
  // AWS raises its quota of HSMs on request.
  const { hsms, hsmQuota = (hsms ?? 0) > DEFAULT_LIMITS.hsmsPerRegion ? hsms : undefined } = options
  if ((hsms ?? 0) > (hsmQuota ?? Infinity))
    return E.left({
      code: 'InvalidArgument',
      message: `${hsms} HSMs exceed the quota of ${hsmQuota}. Raise --hsm-quota, or lower --hsms.`,
    })
  if (options.joinAt !== undefined && (options.nats?.nats ?? []).length === 0) {
    return E.left({
      code: 'NatsNeeded',
      message: 'Services on several hosts meet on NATS. Add --nats URL to --join-at.',
    })
  }
  const iam = await readIam(options.iamFile)
  if (E.isLeft(iam)) return iam
  const address = options.listen ?? (environment['HSMLAB_LISTEN'] || undefined)
  const listen = address === undefined ? undefined : readListenAddress(address)
  if (address !== undefined && listen === undefined) {
    return E.left({ code: 'ListenAddressInvalid', message: `HSMLAB_LISTEN: ${address}. ${LISTEN_ADDRESS_EXPECTED}` })
  }
  const typedOrigins = options.allowedOrigins ?? []
  const allowedOrigins = typedOrigins.length > 0 ? typedOrigins : readOrigins(environment['HSMLAB_ALLOW_ORIGIN'])
  if (allowedOrigins === undefined) {
    return E.left({ code: 'OriginInvalid', message: `HSMLAB_ALLOW_ORIGIN: ${ORIGIN_EXPECTED}` })
  }
  const strictMode = readStrictMode(environment, options)
  if (E.isLeft(strictMode)) return E.left({ code: 'StrictInvalid', message: strictMode.left })
  const { HSMLAB_MODE: namedMode = '' } = environment
  const mode = options.mode ?? readMode(namedMode)
  if (namedMode !== '' && mode === undefined) {
    return E.left({ code: 'ModeInvalid', message: `HSMLAB_MODE: ${namedMode}. ${MODE_EXPECTED}` })
  }
  const folder = await dataFolderProblem(dataDirectory)
  if (folder !== undefined) return E.left(folder)
  const resolved = {
    ...options,
    hsmQuota,
    allowedOrigins,
    mode,
    ...strictMode.right,
  }
  const started = await startOnFolder(options, iam.right?.iam, isInterrupted, (regional) =>
    startServices(resolved, regional, iam.right, listen),
  )
  // A marker that stays does no harm, and the start's own failure matters more.
  if (E.isLeft(started)) await releaseDataFolder(dataDirectory).catch(() => undefined)
  return started
}
