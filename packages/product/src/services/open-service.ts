import type * as t from 'io-ts'
import * as E from 'fp-ts/lib/Either.js'
import type { HardwareRoots, OpensslEngine } from '@hsmlab/adapter-node'
import type { InstancePaths, ServiceKeysFailure } from '@hsmlab/adapter-node/local'
import type { Iam, OwnKey } from '@hsmlab/aws-front'
import type { ClusterClient } from '@hsmlab/client'
import type { Controller, ControllerIdentity, ControllerSettings } from '@hsmlab/controller'
import type { ClientPlace } from '@hsmlab/domain/cluster'
import type { HsmEnv } from '@hsmlab/hsm-node'
import type { AuditReader, ServiceApis } from '@hsmlab/operator'
import type { MetricSource, Unsubscribe } from '@hsmlab/ports'
import {
  COMMON_METHODS,
  type CommonMethods,
  type FaultState,
  type LocalConnection,
  type LocalHandlers,
  type LocalMethods,
  type LocalPeer,
  serveLocal,
} from '@hsmlab/protocol/local'
import type { ControllerSide } from '@hsmlab/region'
import type { StartFailure } from '../start-failure.ts'
import type { ListenAddress } from './listen-address.ts'

/** What people choose when they start the product. Each part reads its own. */
export type ServiceOptions = Readonly<{
  /** Address on which HTTP is served; 127.0.0.1 unless told. */
  host?: string | undefined
  /** TCP port of the AWS endpoint; 0 for any. */
  port?: number | undefined
  /** Further host names and addresses in the certificate of the AWS endpoint. */
  endpointNames?: ReadonlyArray<string> | undefined
  /** Origins whose web pages may call the AWS endpoint. */
  allowedOrigins?: ReadonlyArray<string> | undefined
  /** Without the ready-made cluster. */
  empty?: boolean | undefined
  controllerSettings?: ControllerSettings | undefined
  /** Type of HSM whose published rates limit each HSM; left out: HSMs do what the machine does. */
  capacity?: string | undefined
  /** HSMs have ML-DSA in FIPS mode too. */
  mlDsaInFips?: boolean | undefined
  /** Does what AWS does where hsmlab is more lenient. */
  strict?: boolean | undefined
  /** What waits on AWS waits as long here. */
  isRealTime?: boolean | undefined
  /** IAM users and policies of the AWS endpoint; left out, every call is allowed. */
  iam?: Iam | undefined
  /** Where IAM is on: the key by which the endpoint knows the product itself. */
  ownKey?: OwnKey | undefined
  /** Where programs that use keys stand; left out: where they reach all HSMs. */
  clientPlace?: ClientPlace | undefined
  /** The PKCS#11 socket is for programs of every user who reaches it. */
  isShared?: boolean | undefined
  /** Where PKCS#11 programs on the network connect; left out: nowhere. */
  listen?: ListenAddress | undefined
}>

/** The services that the region calls. */
export type Neighbours = Readonly<{
  /** The controller's part of the AWS endpoint. In one process the controller opens first. */
  controllerSide: () => ControllerSide
  /** For use once all parts are open. */
  audit: () => AuditReader
  /** What they measure in other processes, for the endpoint to show. */
  metrics?: ReadonlyArray<MetricSource>
  close?: () => void
}>

/** What a part is given by the process that it runs in, alone or with the others. */
export type ServiceHost = Readonly<{
  env: Pick<HsmEnv, 'bus' | 'clock' | 'random' | 'logger' | 'tracer' | 'certificates'> &
    Readonly<{ engine: OpensslEngine }>
  paths: InstancePaths
  keys: Readonly<{ path: string; content: unknown }>
  /** For an HSM node: the roots under which it certifies its hardware. */
  hardware: HardwareRoots | undefined
  /** Whether no start has made the log in a folder yet. */
  isLogToMake: (logFolder: string) => boolean
  options: ServiceOptions
  /** The injected faults when it starts. */
  faults: FaultState
  /** Path of one of the part's `sockets`. */
  socketAt: (variable: string) => string
  /** The feed of published events forgets all it has. */
  loseFeed: () => Promise<void>
  /** Given: controller and audit sink run in this process. */
  neighbours?: Neighbours
  /** Given: the HSM nodes of further zones can start in this process. */
  startHsmNode?: ControllerIdentity['startHsmNode']
  /** Everything that is measured in this process. */
  metrics: () => ReadonlyArray<MetricSource>
  /** The product is not ready yet. */
  isStarting?: () => boolean
}>

/** Serves one connection of another process. */
export type Server = (connection: LocalConnection) => LocalPeer

export const serverOf =
  <Methods extends LocalMethods>(methods: Methods, handlers: LocalHandlers<Methods>): Server =>
  (connection) =>
    serveLocal(methods, { handlers, ended: () => undefined }, connection)

/** Serves a service's own methods together with those that all services have. */
export const operatorServer =
  <Methods extends LocalMethods>(methods: Methods, api: LocalHandlers<NoInfer<Methods>>): OpenService['forOperator'] =>
  (common) =>
    serverOf({ ...COMMON_METHODS, ...methods }, { ...common, ...api } as LocalHandlers<typeof COMMON_METHODS & Methods>)

export type Served = Readonly<{ close: () => Promise<unknown>; endpoint?: string }>

/** A part that runs in this process. */
export type OpenService = Readonly<{
  /** Its API for an operator in this process. */
  apis: Partial<ServiceApis>
  setFaults: (state: FaultState) => void
  metrics: MetricSource
  /** Serves the same API to an operator in another process. */
  forOperator: (common: LocalHandlers<CommonMethods>) => Server
  /** Begins to answer a region in another process. */
  answerRegion?: () => Unsubscribe
  /** The controller has it. */
  controllerSide?: ControllerSide
  /** Only the audit sink has it. */
  auditReader?: AuditReader
  /** Opens what programs of users connect to, once all parts of this process are open. */
  serve?: () => Promise<E.Either<StartFailure, Served>>
  /** Connects to the clusters there are; one client for each. */
  clients?: () => Promise<ReadonlyArray<ClusterClient>>
  /** Tells of changes to the clusters. */
  onChange?: Controller['onChange']
  close: () => Promise<unknown>
}>

/** The keys of a part, as its own codec reads them. */
export const readOwnKeys = <A>(
  { keys }: Pick<ServiceHost, 'keys'>,
  codec: t.Type<A, unknown>,
): E.Either<ServiceKeysFailure, A> =>
  E.mapLeft((): ServiceKeysFailure => ({ _tag: 'InstanceKeysDamaged', path: keys.path }))(codec.decode(keys.content))
