import type * as t from 'io-ts'
import * as E from 'fp-ts/lib/Either.js'
import type { LogFolders } from '@hsmlab/adapter-leveldb'
import type { HardwareRoots, OpensslEngine } from '@hsmlab/adapter-node'
import type { InstancePaths, ListenAddress, serveUnixSocket, ServiceKeysFailure } from '@hsmlab/adapter-node/local'
import type { Iam, InternalAccessKey } from '@hsmlab/aws-front'
import type { ClusterClient } from '@hsmlab/client'
import type { Controller, ControllerIdentity, ControllerSettings } from '@hsmlab/controller'
import type { ClientPlace } from '@hsmlab/domain/cluster'
import type { CallMemory, Vantage } from '@hsmlab/faults'
import type { HsmEnv } from '@hsmlab/hsm-node'
import {
  type AuditReader,
  COMMON_METHODS,
  type CommonMethods,
  type FaultState,
  type LocalConnection,
  type LocalHandlers,
  type LocalMethods,
  type LocalPeer,
  serveLocal,
  type ServiceApis,
} from '@hsmlab/operator-api'
import type { Leniency, MetricSource, Unsubscribe } from '@hsmlab/ports'
import type { CallProfiler } from '@hsmlab/profile'
import type { ControllerSide } from '@hsmlab/region'
import type { StartFailure } from '../start-failure.ts'
import type { Activity } from './activity.ts'

/** The user's start options. Each service reads the options that apply to it. */
export type ServiceOptions = Readonly<{
  /** The address for HTTP. The default is 127.0.0.1. */
  host?: string | undefined
  /** TCP port of the AWS endpoint; 0 for any. */
  port?: number | undefined
  /** Further host names and addresses in the certificate of the AWS endpoint. */
  endpointNames?: ReadonlyArray<string> | undefined
  /** Origins whose web pages may call the AWS endpoint. */
  allowedOrigins?: ReadonlyArray<string> | undefined
  /** The Region of the ready-made cluster. */
  homeRegion?: string | undefined
  /** Skips the ready-made cluster. */
  empty?: boolean | undefined
  controllerSettings?: ControllerSettings | undefined
  /** The HSM type whose published rates limit each HSM. By default there is no limit. */
  capacity?: string | undefined
  /** Follows AWS's behaviour where hsmlab is more lenient by default. */
  strict?: boolean | undefined
  allowedRules?: ReadonlyArray<Leniency> | undefined
  /** State changes take as long as on AWS. */
  isRealTime?: boolean | undefined
  /** IAM users and policies of the AWS endpoint; left out, every call is allowed. */
  iam?: Iam | undefined
  /** With IAM: the access key for hsmlab's own calls to the AWS endpoint. */
  ownKey?: InternalAccessKey | undefined
  /** The network location of programs that use keys. By default they reach all HSMs. */
  clientPlace?: ClientPlace | undefined
  /** Whether other users may connect to the PKCS#11 socket and the AWS endpoint. */
  isShared?: boolean | undefined
  isTemporary?: boolean | undefined
  /** The address for PKCS#11 programs on the network. By default there is no listener. */
  listen?: ListenAddress | undefined
}>

/** The services that the region calls. */
export type Neighbours = Readonly<{
  /** The controller's operations at the AWS endpoint. In a single process the controller opens first. */
  controllerSide: () => ControllerSide
  /** Call this only after all services are open. */
  audit: () => AuditReader
  /** The metrics of services in other processes, which the endpoint serves. */
  metrics?: ReadonlyArray<MetricSource>
  close?: () => void
}>

/** The profilers of the client proxy and of the region. */
export type Profilers = Readonly<Record<'pkcs11' | 'aws', CallProfiler>>

/** The dependencies that a process provides to each of its services. */
export type ServiceHost = Readonly<{
  env: Pick<HsmEnv, 'bus' | 'clock' | 'random' | 'logger' | 'tracer' | 'certificates'> &
    Readonly<{ engine: OpensslEngine }>
  paths: InstancePaths
  logs: LogFolders
  keys: Readonly<{ path: string; content: unknown }>
  /** For an HSM node: the roots under which it certifies its hardware. */
  hardware: HardwareRoots | undefined
  /** Whether the log in this folder has yet to be created. */
  isLogToMake: (logFolder: string) => boolean
  options: ServiceOptions
  /** The faults that are active when the service starts. */
  faults: FaultState
  /** Returns the path of one of the service's `sockets`. */
  socketAt: (variable: string) => string
  /** Deletes all entries from the feed of published events. */
  loseFeed: () => Promise<void>
  /** Set if the controller and the audit sink run in this process. */
  neighbours?: Neighbours
  /** Set if HSM nodes for further zones can start in this process. */
  startHsmNode?: ControllerIdentity['startHsmNode']
  /** All metric sources in this process. */
  metrics: () => ReadonlyArray<MetricSource>
  /** Whether the instance is still starting. */
  isStarting?: () => boolean
  /** Whether the state is being thrown away, or the service is killed. A closing service then does not complete its work. */
  isDiscarding?: () => boolean
  /** Whether a fault has killed the service inside a process that goes on. */
  isKilled?: () => boolean
  /** Identifies the latest reset, if there was one. */
  resetId?: () => Uint8Array | undefined
  /** Opens the PKCS#11 socket. It is set if that socket must outlive the services. */
  servePrograms?: typeof serveUnixSocket
  /** Set if profiles must outlive the services, which a reset replaces. */
  profilers?: Profilers | undefined
  /** The same for recordings, and for the counts of faults. */
  callMemories?: Readonly<Record<keyof Profilers, CallMemory>> | undefined
  /** Set if all services are in this process. Each listener must report its requests to it. */
  activity?: Activity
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
    serverOf({ ...COMMON_METHODS, ...methods }, { ...common, ...api })

export type OpenServer = Readonly<{ close: () => Promise<unknown>; endpoint?: string }>

/** A service that runs in this process. */
export type OpenService = Readonly<{
  /** Its API for an operator in this process. */
  apis: Partial<ServiceApis>
  vantage: Vantage
  setFaults: (state: FaultState) => void
  metrics: MetricSource
  /** Serves the same API to an operator in another process. */
  forOperator: (common: LocalHandlers<CommonMethods>) => Server
  /** Starts to serve the calls of a region in another process. */
  answerRegion?: () => Unsubscribe
  /** Set only for the controller. */
  controllerSide?: ControllerSide
  /** Set only for the audit sink. */
  auditReader?: AuditReader
  /** Opens the listeners for users' programs. It is called after all services of this process are open. */
  serve?: () => Promise<E.Either<StartFailure, OpenServer>>
  /** Returns one client for each existing cluster. */
  clients?: () => Promise<ReadonlyArray<ClusterClient>>
  /** Subscribes to changes of the clusters. */
  onChange?: Controller['onChange']
  /** Resolves when resources that start in the background can be used. Call it after `serve`. */
  ready?: () => Promise<unknown>
  /** Ends the waits that faults cause. It is called for all services of a process before any of them closes. */
  release: () => void
  close: () => Promise<unknown>
}>

/** Decodes a service's keys with its own codec. */
export const readOwnKeys = <A>(
  { keys }: Pick<ServiceHost, 'keys'>,
  codec: t.Type<A, unknown>,
): E.Either<ServiceKeysFailure, A> =>
  E.mapLeft((): ServiceKeysFailure => ({ _tag: 'InstanceKeysDamaged', path: keys.path }))(codec.decode(keys.content))
