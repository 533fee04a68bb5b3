import type { Either } from 'fp-ts/lib/Either.js'
import type { BusRights } from '@hsmlab/adapter-nats'
import type { AvailabilityZone } from '@hsmlab/domain'
import type { ServiceApis, ServicePower } from '@hsmlab/operator'
import type { LocalMethods, ServiceApi, ServiceName } from '@hsmlab/protocol/local'
import type { StartFailure } from '../start-failure.ts'
import type { Others, SecretName } from './keys.ts'
import type { ServiceHost, ServiceOptions, OpenService } from './open-service.ts'

type Environment = Readonly<Record<string, string | undefined>>

/** A part that runs in another process, as the operator reaches it. */
export type RemoteService = Readonly<{
  /** The part's title. Further client proxies have a number after it: `client-proxy-2`. */
  title: string
  /**
   * Calls the service over its link. While the service is unreachable, calls fail at once. The `retried` calls instead wait for a
   * service that is restarting, and are sent again, so they must be idempotent.
   */
  api: <Methods extends LocalMethods>(
    methods: Methods,
    retried?: 'all' | ReadonlyArray<keyof Methods>,
  ) => ServiceApi<Methods>
  /** Given: this process can end and start that one. */
  power: ServicePower | undefined
}>

/** A service that died is started again within this time. */
export const RESTART_MILLIS = 5000

/** One service of the product: everything that the three ways to run it need to know. */
export type Service = Readonly<{
  /** Names its folder in `services/`. */
  name: string
  /** Where it stands; left out: in the Region. A part of each zone has an entry for each. */
  zone?: AvailabilityZone
  /** The word for it in `hsmlab chaos` and in scenarios. A part of a zone is named by the zone. */
  place?: ServiceName

  /** Name of its file in the folder of keys, without `.json`. */
  keyFile: string
  /** Secrets that this part alone has. They are drawn once. */
  secrets: ReadonlyArray<SecretName>
  /** What its key file says besides: public keys of other parts. */
  knows: (others: Others) => Readonly<Record<string, unknown>>
  /**
   * Folders of its logs in the data folder; left out: it keeps none. Later versions of hsmlab add theirs at the end: an
   * instance that lacks them gets them.
   */
  logFolders?: ReadonlyArray<string>
  /** Earlier versions kept no log for it. Other parts always had their first. */
  beganWithoutLog?: boolean

  /** Its sockets for programs: the variable that says where each is, and the name it has in the data folder. */
  sockets?: Readonly<Record<string, string>>
  /** Programs of users reach HSMs through it: it is stopped first, and each host can have one. */
  isClient?: boolean
  /** It serves the AWS endpoint. */
  hasEndpoint?: boolean
  /** Its metrics are at the AWS endpoint; else at a port of its own. */
  hasMetricsAtEndpoint?: boolean

  /** What its NATS user may do. */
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

type Named = Pick<Service, 'name' | 'zone'>

/** `audit-sink`, `hsm-node-us-east-1a`: names its container, its credentials and its log file. */
export const titleOf = ({ name, zone }: Named): string => (zone === undefined ? name : `${name}-${zone}`)

/** Name of its connection to NATS. */
export const busNameOf = ({ name, zone }: Named): string => (zone === undefined ? name : `${name} ${zone}`)
