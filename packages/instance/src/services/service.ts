import type { Either } from 'fp-ts/lib/Either.js'
import type { BusRights } from '@hsmlab/adapter-nats'
import type { AvailabilityZone } from '@hsmlab/domain'
import type { LocalMethods, ServiceApi, ServiceApis, ServiceName, ServicePower } from '@hsmlab/operator-api'
import type { StartFailure } from '../start-failure.ts'
import type { Others, SecretName } from './keys.ts'
import type { OpenService, ServiceHost, ServiceOptions } from './open-service.ts'

type Environment = Readonly<Record<string, string | undefined>>

/** The operator's handle for a service in another process. */
export type RemoteService = Readonly<{
  /** The service's title. Additional client proxies have a numeric suffix: `client-proxy-2`. */
  title: string
  /**
   * Calls the service over its link. While the service is unreachable, calls fail at once. The `retried` calls instead wait for a
   * service that is restarting, and are sent again, so they must be idempotent.
   */
  api: <Methods extends LocalMethods>(
    methods: Methods,
    retried?: 'all' | ReadonlyArray<keyof Methods>,
  ) => ServiceApi<Methods>
  /** Set if this process can stop and start the service's process. */
  power: ServicePower | undefined
}>

/** A service that died is started again within this time. */
export const RESTART_MILLIS = 5000

/** The definition of a service. It is used in all three modes: one process, separate processes and containers. */
export type Service = Readonly<{
  /** Names its folder in `services/`. */
  name: string
  /** The service's zone; missing for regional services. A zonal service has one definition per zone. */
  zone?: AvailabilityZone
  /** The service's name in `hsmlab chaos` and in scenarios. A zonal service is named by its zone. */
  place?: ServiceName

  /** Name of its file in the folder of keys, without `.json`. */
  keyFile: string
  /** The secrets that this service owns. They are generated once. */
  secrets: ReadonlyArray<SecretName>
  /** The other contents of its key file: the public keys of other services. */
  knows: (others: Others) => Readonly<Record<string, unknown>>
  /** The folders of its logs in the data folder, if it has logs. Append new logs at the end: they are created in existing instances. */
  logFolders?: ReadonlyArray<string>
  /** Earlier versions had no log for this service. All other services have always had their first log. */
  beganWithoutLog?: boolean

  /** Its sockets for programs. Maps the variable with a socket's path to the socket's name in the data folder. */
  sockets?: Readonly<Record<string, string>>
  /** Users' programs reach HSMs through this service. It is stopped first, and each host can run one. */
  isClient?: boolean
  /** It serves the AWS endpoint. */
  hasEndpoint?: boolean
  /** Whether its metrics are served at the AWS endpoint rather than on a separate port. */
  hasMetricsAtEndpoint?: boolean

  /** The permissions of its NATS user. */
  rights: Omit<BusRights, 'name'>
  /** It connects to the NATS server of each zone, and sends each message through the receiver's zone. */
  isZoned?: boolean

  /** Reads the options of a process from its environment. Left: the error message. */
  read?: (environment: Environment) => Either<string, ServiceOptions> | Promise<Either<string, ServiceOptions>>
  /** Starts it in this process. */
  open: (host: ServiceHost) => Promise<Either<StartFailure, OpenService>>
  /** Its API for the operator, when it runs in another process. */
  remoteApis: (service: RemoteService) => Partial<ServiceApis>
}>

type ServiceIdentity = Pick<Service, 'name' | 'zone'>

/** `audit-sink`, `hsm-node-us-east-1a`: names its container, its credentials and its log file. */
export const titleOf = ({ name, zone }: ServiceIdentity): string => (zone === undefined ? name : `${name}-${zone}`)

/** Name of its connection to NATS. */
export const busNameOf = ({ name, zone }: ServiceIdentity): string => (zone === undefined ? name : `${name} ${zone}`)
