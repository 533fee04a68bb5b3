import * as t from 'io-ts'
import { Base64Codec, struct } from '@hsmlab/base'
import { Watermark, FolderReport, HostLoss } from '../instance/watermarks.ts'
import { LocalError } from '../wire/messages.ts'
import { NatsAccess } from '../instance/nats-access.ts'

const Nothing = t.strict({})
const Root = t.strict({ certificate: t.string, privateKey: t.string })

/** Where services dial the operator, and the fingerprint of its certificate. */
export const OperatorAddress = t.strict({ host: t.string, port: t.number, fingerprint: t.string })
export type OperatorAddress = t.TypeOf<typeof OperatorAddress>

/** For `hsmlab env` on another host. `loopbackOf`: the endpoint listens only on the loopback of this host. */
const Shell = struct({ endpoint: t.string, hasIam: t.boolean }, { loopbackOf: t.string })

/** `services/TITLE/credentials.json`: everything that a service gets from the operator before it starts. */
export const ServiceCredentials = struct(
  {
    /** `hsm-node-us-east-1a`, `client-proxy-2`. */
    title: t.string,
    /** Authenticates the service to the operator under its title. */
    secret: t.string,
    operator: OperatorAddress,
    /** The content of its key file. */
    keys: t.UnknownRecord,
    nats: NatsAccess,
    /** Settings as environment variables. They take precedence over the process environment. */
    variables: t.record(t.string, t.string),
  },
  {
    /** For HSM nodes: the roots under which they certify their hardware. */
    hardware: t.strict({ aws: Root, manufacturer: Root }),
    shell: Shell,
    /** For a service on another host: lets the operator check that these credentials are still current. */
    digest: t.string,
    /** For a container whose data is apart from the operator's. It reports watermarks, as a service on another host does. */
    hasOwnVolume: t.boolean,
  },
)
export type ServiceCredentials = t.TypeOf<typeof ServiceCredentials>

/**
 * Identifies a caller of the operator.
 * - `serve`: a running service.
 * - `start`: `hsmlab join`, before each start of its service.
 * - `join`: the first `hsmlab join`; `secret` comes from an invitation.
 * - `report`: a joined service, before it opens its logs and after it has closed them.
 * `run` distinguishes processes. `isRestore`: the user accepts that the folder may be outdated.
 */
export const LinkHello = struct(
  {
    purpose: t.keyof({ serve: null, start: null, join: null, report: null }),
    title: t.string,
    secret: t.string,
    run: t.string,
  },
  {
    version: t.string,
    nowMicros: t.number,
    digest: t.string,
    endpoint: t.string,
    folder: FolderReport,
    isRestore: t.boolean,
    /** The time since the last ping on this service's previous link. It dates the end of an operator that was killed. */
    millisSincePing: t.number,
    /** The `startMicros` of the `welcome` on that link. */
    operatorStartMicros: t.number,
  },
)
export type LinkHello = t.TypeOf<typeof LinkHello>

/** Bytes of a file in one call of `takeFile`. */
export const FILE_PART_BYTES_MAX = 512 * 1024

/**
 * The methods that the operator calls on a peer that has connected to it. The handshake starts with `hello`, and ends with `welcome` or
 * `refuse`. Their format must never change, so that a version mismatch can be reported as such.
 */
export const LINK_METHODS = {
  hello: { params: Nothing, result: LinkHello },
  refuse: { params: LocalError, result: Nothing },
  /** For `join` and `start`. A host that cannot reach NATS with the credentials refuses them, before any data has moved. */
  takeCredentials: { params: ServiceCredentials, result: Nothing },
  /** For `join`: appends to a file of the service. `path` is relative to the data folder. Without `bytes`, it names a folder. */
  takeFile: { params: struct({ path: t.string, mode: t.number }, { bytes: Base64Codec }), result: Nothing },
  /** For `join`: responds once the files and credentials are on disk. The operator then removes its own copies of the files. */
  keep: { params: Nothing, result: Nothing },
  welcome: { params: t.partial({ startMicros: t.number }), result: Nothing },
  /**
   * Called repeatedly after `welcome`. The service stores the operator's records, and returns its own watermark. It delays the answer while
   * that watermark has the step `afterStep`.
   */
  checkpoint: {
    params: struct({ operator: Watermark, losses: t.readonlyArray(HostLoss) }, { shell: Shell, afterStep: t.number }),
    result: Watermark,
  },
} as const
export type LinkMethods = typeof LINK_METHODS

/** A service in a process of its own. `address`: where it runs, or ran last. `isElsewhere`: it has joined from another host. */
export const ServiceStatus = struct(
  { title: t.string, isConnected: t.boolean, isElsewhere: t.boolean },
  { address: t.string },
)
export type ServiceStatus = t.TypeOf<typeof ServiceStatus>

/** The operator's methods for services on other hosts. `service` is a zone, or a service name such as `proxy`. */
export const HOST_METHODS = {
  /** `isLocal`: the operator listens on the loopback, so only this machine can use the token. */
  invite: {
    params: t.strict({ service: t.string, forMillis: t.number }),
    result: t.strict({ token: t.string, title: t.string, untilMicros: t.number, isLocal: t.boolean }),
  },
  /** Removes a service whose host is lost. The region and the controller need `discardData`. */
  forget: {
    params: struct({ service: t.string }, { discardData: t.boolean }),
    result: t.strict({ title: t.string, text: t.string }),
  },
} as const
export type HostMethods = typeof HOST_METHODS
