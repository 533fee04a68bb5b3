import * as E from 'fp-ts/lib/Either.js'
import { CLOUDTRAIL } from '@hsmlab/aws-cloudtrail'
import { CLOUDWATCH, filterCounts, LOG_GROUPS, samplesOf } from '@hsmlab/aws-cloudwatch'
import { type Disk, EBS, type InstanceProfile } from '@hsmlab/aws-ec2'
import {
  type BegunCall,
  type CallRecord,
  type CallService,
  type Directory,
  type FrontEnv,
  openAccessFor,
  type Outcome,
  refuse,
  type Service,
  serviceCalls,
  type Sessions,
} from '@hsmlab/aws-front'
import { IAM } from '@hsmlab/aws-identity'
import type { ServiceDefinition } from '@hsmlab/aws-kit'
import { keyStoreStatus, KMS } from '@hsmlab/aws-kms'
import { S3 } from '@hsmlab/aws-s3'
import { invariant } from '@hsmlab/base'
import type { LogStorage } from '@hsmlab/event-store'
import {
  type AwsCallReader,
  type CloudWatchReader,
  type FileVerifier,
  type FixtureMaker,
  type LatestRefusals,
  latestRefusals,
  type LogOwner,
  type ObjectReader,
} from '@hsmlab/operator-api'
import {
  type ByteFiles,
  type DueWork,
  type HttpHandler,
  type HttpIncoming,
  inTime,
  LENIENT,
  type Logger,
  type MayTrace,
  type MetricSource,
  type Strictness,
} from '@hsmlab/ports'
import { type AwsPrograms, awsPrograms } from './aws-programs.ts'
import { clusterGroups } from './cluster-groups.ts'
import { withClusterRules } from './cluster-rules.ts'
import type { ControllerSide } from './controller-side.ts'
import { derived } from './derived.ts'
import { type EndpointEnv, regionEndpoint } from './endpoint.ts'
import { fileVerifier } from './file-verifier.ts'
import { kmsCaller } from './kms-caller.ts'
import { localStateLogs } from './local-state-logs.ts'
import { logSources, logStatus } from './log-status.ts'
import { mergeServices } from './merged.ts'
import { alarmViews, clusterHsms } from './metrics/alarm-reader.ts'
import { awsCallMetrics } from './metrics/aws-call-metrics.ts'
import { chartReader } from './metrics/chart-reader.ts'
import { hsmGauges } from './metrics/hsm-gauges.ts'
import { kmsMetrics } from './metrics/kms-metrics.ts'
import { objectReader } from './object-reader.ts'
import { regionServices, type Services, type StateLogFailed } from './open-services.ts'
import { regionDueWork, type SessionExpiry, sessionExpiry } from './region-time.ts'
import type { AnyService, ListedService } from './services.ts'

type Code = Awaited<ReturnType<ListedService['load']>>
/** The intersection of the dependencies of all services, so that the compiler reports a dependency that a new service lacks. */
type AllEnv = Code['open'] extends (env: infer Env, log: never) => unknown ? Env : never

/** The dependencies that the Region creates itself. */
type DerivedMember =
  | 'now'
  | 'callService'
  | 'watchService'
  | 'callAws'
  | 'recordEvent'
  | 'files'
  | 'network'
  | 'profileNamed'
  | 'clusterGroups'
  | 'updateFilterCounts'
  | 'uniqueId'
  | 'causes'
  | 'controllerCauses'
  | 'metricSources'

/** The ports and settings that the Region gets from its process. */
export type RegionEnv = Omit<AllEnv, DerivedMember> &
  Readonly<{ homeRegion?: string | undefined }> &
  MayTrace &
  Readonly<{
    storageOf: (log: string) => LogStorage
    /** The files in a subfolder of a log's folder. */
    filesIn: (log: string, folder: string) => ByteFiles
    controller: ControllerSide
    sessions: Sessions
    watch: FrontEnv['watch']
  }>

type EndpointDeps = Pick<EndpointEnv, 'clock' | 'audit' | 'access' | 'allowedOrigins' | 'metrics' | 'gated' | 'health'>

/** The running Region. */
export type Region = Readonly<{
  /** Starts the background work of the services, and returns the AWS endpoint. Call it once, when the HSMs are reachable. */
  serve: (serving: EndpointDeps) => HttpHandler<HttpIncoming>
  /** The users and roles that were created through the IAM API. */
  directory: Directory
  dueWork: DueWork
  sessionExpiry: SessionExpiry
  logs: LogOwner
  verifyFiles: FileVerifier
  readObject: ObjectReader
  fixtures: FixtureMaker
  awsCalls: AwsCallReader
  cloudwatch: CloudWatchReader
  refusals: LatestRefusals
  programs: AwsPrograms['rows']
  /** The disks of EC2 instances. */
  disk: () => Promise<Outcome<Disk>>
  metrics: MetricSource
  /** Resolves when the available databases accept connections. Call it after `serve`. */
  ready: () => Promise<unknown>
  close: () => Promise<void>
}>

/** If the controller takes longer than this, alarms are listed without its data. */
const CONTROLLER_MILLIS = 500

const SILENT: Logger = { log: () => undefined, with: () => SILENT }

/** A stopped service leaves the operations that the controller has too, such as CreateTags, to the controller. */
const without = (service: Service, others: ReadonlyArray<Service>): Service => {
  const { rows = {} } = others.find(({ model }) => model.serviceId === service.model.serviceId) ?? {}
  return { ...service, rows: { ...service.rows, ...rows } }
}

/** The APIs of the controller and of the loaded services. */
const loadedApis = (
  controller: ControllerSide,
  services: Services,
  strictness: Strictness,
): (() => ReadonlyArray<Service>) =>
  derived(services.all, (all) => {
    const own = all.flatMap((one) =>
      one.services.map((api) => (one.log.isDamaged() ? without(api, controller.services) : api)),
    )
    return withClusterRules(mergeServices([...controller.services, ...own]), controller.view, strictness)
  })

/** Loads the called service first. */
const loadingFirst =
  (services: Services, callService: CallService): CallService =>
  async (serviceId, ...rest) => {
    await services.load([serviceId])
    return callService(serviceId, ...rest)
  }

/** Loads a service if necessary, and uses it. */
const withService = async <State, Event, Env, Running, A>(
  services: Services,
  definition: ServiceDefinition<State, Event, Env, Running>,
  use: (running: Running) => Outcome<A> | Promise<Outcome<A>>,
): Promise<Outcome<A>> => {
  await services.load(definition.onDemandApis)
  const running = services.running(definition)
  return running === undefined ? refuse('ServiceUnavailable', 'hsmlab is stopping.', 503) : use(running)
}

/** Converts the outcome of an AWS service to a result for the operator. */
const operatorResult = async (outcome: Promise<Outcome<void>>): ReturnType<FixtureMaker['makeBucket']> => {
  const created = await outcome
  return E.isLeft(created) ? E.left({ code: created.left.code, message: created.left.message }) : E.right({})
}

/** Looks up instance profiles in IAM, for EC2. Any error other than a missing profile is passed on. */
const profileFinder =
  (apis: () => ReadonlyArray<Service>): AllEnv['profileNamed'] =>
  async (InstanceProfileName, { caller, requestId }) => {
    const row = apis().find(({ model }) => model.serviceId === 'IAM')?.rows['GetInstanceProfile']
    invariant(row !== undefined, 'the list has IAM')
    const found = await row.run({ InstanceProfileName }, { caller, requestId })
    if (E.isRight(found)) return E.right(found.right['InstanceProfile'] as InstanceProfile)
    return found.left.code === 'NoSuchEntity' ? E.right(undefined) : found
  }

/** Opens the services of the Region on their logs. A service with a damaged log refuses its calls, and the other services still run. */
export const openRegion = async (env: RegionEnv): Promise<E.Either<StateLogFailed, Region>> => {
  const { clock, controller, sessions, watch, strictness = LENIENT } = env
  const services = regionServices()
  const apis = loadedApis(controller, services, strictness)
  let audit: EndpointDeps['audit'] | undefined
  let ofFilters: ReturnType<typeof filterCounts> | undefined
  const trail = () => services.running(CLOUDTRAIL)
  const aheadMicros = (): number => services.logOf(KMS)?.state().aheadMicros ?? 0
  const now = (): number => clock.wallMicros() + aheadMicros()
  const counter = awsCallMetrics()
  const ofKms = kmsMetrics(() => services.logOf(KMS)?.state(), now)
  const ofHsms = hsmGauges(clock, controller, strictness)
  const refusals = latestRefusals(clock.wallMicros)
  const programs = awsPrograms(clock)
  const calls = {
    ...env,
    refused: refusals.add,
    answered: programs.count,
    begin: (call: BegunCall) => trail()?.begin(call),
    record: (call: CallRecord): Promise<void> | void => {
      counter.count(call)
      ofKms.count(call)
      return trail()?.record(call)
    },
  }
  const callService = loadingFirst(services, serviceCalls(calls, apis))
  const network = controller.services.find(({ model }) => model.serviceId === 'EC2')
  invariant(network !== undefined, 'the controller has EC2')
  const envOf = ({ name, filesFolder = 'files' }: AnyService): AllEnv => ({
    ...env,
    now,
    callService,
    // For periodic checks by services. These calls are not recorded or logged.
    watchService: loadingFirst(services, serviceCalls({ logger: SILENT, watch }, apis)),
    callAws: kmsCaller(env, callService),
    recordEvent: (event, change) => trail()?.recordEvent(event, change) ?? change(),
    files: env.filesIn(name, filesFolder),
    network,
    profileNamed: profileFinder(apis),
    clusterGroups: (accountRegion) => {
      invariant(audit !== undefined, 'calls come after `serve`')
      return clusterGroups(controller, audit)(accountRegion)
    },
    updateFilterCounts: async () => ofFilters?.update(),
    uniqueId: sessions.uniqueId,
    causes: [...services.logs].flatMap(([other, log]) => (other.name === name ? [] : log.causes())),
    controllerCauses: controller.causes,
    metricSources: {
      gauges: async () => [...(await ofHsms()), ...ofKms.gauges()],
      occurred: async () => {
        const filtered = ((await ofFilters?.take()) ?? []).map(({ value, count, ...metric }) => ({
          id: { ...metric, dimensions: [] },
          samples: samplesOf([[value, count]]),
        }))
        return [...filtered, ...ofKms.occurred()]
      },
    },
  })
  const opened = await services.open({ ...env, now }, env.storageOf, envOf)
  if (E.isLeft(opened)) return opened

  const [kmsLog, cloudtrail] = [services.logOf(KMS), trail()]
  invariant(kmsLog !== undefined && cloudtrail !== undefined, 'the list has them')
  const directory = services.running(IAM)?.directory
  invariant(directory !== undefined, 'the list has IAM')
  const logHealth = () => ({
    problems: logStatus(services).problems,
    stopped: services
      .all()
      .filter(({ log }) => log.isDamaged())
      .flatMap((one) => one.services.map(({ model }) => model.serviceId)),
  })
  return E.right({
    serve: (serving) => {
      audit = serving.audit
      const madeGroups = () => services.logOf(LOG_GROUPS)?.state()
      ofFilters = filterCounts({ clock, audit, clusterGroups: clusterGroups(controller, audit), madeGroups })
      services.start()
      const access = serving.access ?? openAccessFor(sessions, directory)
      return regionEndpoint({
        ...calls,
        ...serving,
        access,
        services: apis,
        load: services.load,
        madeGroups,
        logHealth,
      })
    },
    directory,
    dueWork: regionDueWork(now, kmsLog, services.all),
    sessionExpiry: sessionExpiry(kmsLog),
    logs: localStateLogs(logSources(services)),
    verifyFiles: fileVerifier(env, services),
    readObject: objectReader((bucket, key) => withService(services, S3, (s3) => s3.readObject(bucket, key))),
    fixtures: {
      makeKmsKey: (key) => operatorResult(withService(services, KMS, (kms) => kms.makeKey(key))),
      makeBucket: (bucket) => operatorResult(withService(services, S3, (s3) => s3.makeBucket(bucket))),
    },
    awsCalls: {
      logStatus: async () => E.right(logStatus(services)),
      keyStores: async () => E.right({ stores: [...kmsLog.state().stores.values()].map(keyStoreStatus) }),
      awsCalls: async (query) => {
        const read = await cloudtrail.calls(query)
        return E.isLeft(read) ? E.left({ code: read.left._tag, message: "CloudTrail's log cannot be read." }) : read
      },
    },
    cloudwatch: {
      ...chartReader(services.running(CLOUDWATCH), () => services.logOf(CLOUDWATCH)?.state(), aheadMicros),
      alarms: async () => {
        const log = services.logOf(CLOUDWATCH)
        if (log?.isDamaged() !== false)
          return E.left({ code: 'LogDamaged', message: "CloudWatch's log cannot be read. See: hsmlab status" })
        const clusters =
          log.state().alarms.size === 0 ? [] : await inTime(clock, CONTROLLER_MILLIS, clusterHsms(controller))
        return E.right({ nowMicros: now(), alarms: alarmViews(log.state(), clusters) })
      },
    },
    refusals,
    programs: programs.rows,
    disk: () => withService(services, EBS, ({ disk }) => E.right(disk)),
    metrics: counter.metrics,
    ready: () => Promise.all(services.all().map(async ({ running }) => running.ready?.())),
    close: services.close,
  })
}
