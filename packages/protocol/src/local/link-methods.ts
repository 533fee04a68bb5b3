import * as t from 'io-ts'
import { Base64Codec, struct } from '@hsmlab/event-sourcing'
import { Checkpoint, FolderReport, HostLoss } from './checkpoints.ts'
import { LocalError } from './messages.ts'
import { NatsAccess } from './nats-access.ts'

const Nothing = t.strict({})
const Root = t.strict({ certificate: t.string, privateKey: t.string })

/** Where services dial the operator, and the fingerprint of its certificate. */
export const OperatorAddress = t.strict({ host: t.string, port: t.number, fingerprint: t.string })
export type OperatorAddress = t.TypeOf<typeof OperatorAddress>

/** For `hsmlab env` on another host. `loopbackOf`: the endpoint listens only on the loopback of this host. */
const Shell = struct({ endpoint: t.string, hasIam: t.boolean }, { loopbackOf: t.string })

/** `services/TITLE/credentials.json`: all that a service gets from the operator before it starts. */
export const ServiceCredentials = struct(
  {
    /** `hsm-node-us-east-1a`, `client-proxy-2`. */
    title: t.string,
    /** Proves the title to the operator. */
    secret: t.string,
    operator: OperatorAddress,
    /** The content of its key file. */
    keys: t.UnknownRecord,
    nats: NatsAccess,
    /** Settings, in the form of variables. They hold before the environment's. */
    variables: t.record(t.string, t.string),
  },
  {
    /** For HSM nodes: the roots under which they certify their hardware. */
    hardware: t.strict({ aws: Root, manufacturer: Root }),
    shell: Shell,
    /** On another host: tells the operator whether these credentials are still its current ones. */
    digest: t.string,
  },
)
export type ServiceCredentials = t.TypeOf<typeof ServiceCredentials>

/**
 * Who has dialed the operator. `serve`: a service that runs. `start`: `hsmlab join`, before each start of its service. `join`:
 * the same for the first time, and `secret` is that of an invitation. `report`: a joined service, before it opens its logs and
 * after it has closed them. `run` tells one process from another. `isRestore`: the user accepts that the folder may be outdated.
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
  },
)
export type LinkHello = t.TypeOf<typeof LinkHello>

/** Bytes of a file in one call of `takeFile`. */
export const FILE_PART_BYTES_MAX = 512 * 1024

/**
 * What the operator asks of whoever has dialed it. `hello` comes first, and `welcome` or `refuse` ends the greeting. Their form must stay
 * in later versions, so that a wrong version is refused by name.
 */
export const LINK_METHODS = {
  hello: { params: Nothing, result: LinkHello },
  refuse: { params: LocalError, result: Nothing },
  /** To `join` and `start`. A host that cannot reach NATS with them refuses, before anything has moved. */
  takeCredentials: { params: ServiceCredentials, result: Nothing },
  /** To `join`: appends to a file of the service. `path` counts from the data folder. Without `bytes` it is a folder. */
  takeFile: { params: struct({ path: t.string, mode: t.number }, { bytes: Base64Codec }), result: Nothing },
  /** To `join`: answers when files and credentials are on the disk. The operator then removes its files. */
  keep: { params: Nothing, result: Nothing },
  welcome: { params: Nothing, result: Nothing },
  /** To a joined service, repeatedly after `welcome`: it stores the operator's records, and answers with its own checkpoint. */
  checkpoint: {
    params: struct({ operator: Checkpoint, losses: t.readonlyArray(HostLoss) }, { shell: Shell }),
    result: Checkpoint,
  },
} as const
export type LinkMethods = typeof LINK_METHODS

/** A service in a process of its own. `address`: where it runs, or ran last. `isElsewhere`: it has joined from another host. */
export const ServiceStatus = struct(
  { title: t.string, isConnected: t.boolean, isElsewhere: t.boolean },
  { address: t.string },
)
export type ServiceStatus = t.TypeOf<typeof ServiceStatus>

/** The operator's methods for services on other hosts. `service`: a zone, or a word such as `proxy`. */
export const HOST_METHODS = {
  /** `isLocal`: the operator listens on the loopback, so only this machine can use the token. */
  invite: {
    params: t.strict({ service: t.string, forMillis: t.number }),
    result: t.strict({ token: t.string, title: t.string, untilMicros: t.number, isLocal: t.boolean }),
  },
  /** Gives up a service whose host is lost. The region and the controller need `discardData`. */
  forget: {
    params: struct({ service: t.string }, { discardData: t.boolean }),
    result: t.strict({ title: t.string, text: t.string }),
  },
} as const
export type HostMethods = typeof HOST_METHODS
