import * as t from 'io-ts'
import { struct } from '@hsmlab/base'
import { AvailabilityZoneCodec, ClusterIdCodec, HsmIdCodec } from '@hsmlab/domain'
import { HsmDescription } from '@hsmlab/protocol'
import { OpenFiles } from './open-files.ts'
import { DiskUsage } from './warnings.ts'

/** An HSM that should be running. `isOfClone`: its cluster belongs to a restore that has not ended. */
export const ExpectedHsm = struct(
  {
    hsmId: HsmIdCodec,
    availabilityZone: AvailabilityZoneCodec,
    clusterId: ClusterIdCodec,
  },
  { isOfClone: t.boolean },
)
export type ExpectedHsm = t.TypeOf<typeof ExpectedHsm>

/**
 * `server`: the name of a container, or a host and a port. `isConnected`: the server has just answered. `zone`: the service sends the
 * messages for this zone through the server.
 */
export const NatsConnection = struct({ server: t.string, isConnected: t.boolean }, { zone: t.string })
export type NatsConnection = t.TypeOf<typeof NatsConnection>

/**
 * A defect of NATS servers that answer. `not-storing`: the server neither stores nor refuses messages. `unusable`: any other reason why the
 * feed does not work, which `detail` explains. `limit`: the server refuses something that hsmlab needs, because of its `setting`, if that is known.
 */
export const FeedProblem = struct(
  {
    kind: t.keyof({ 'no-jetstream': null, 'not-storing': null, 'not-synced': null, unusable: null, limit: null }),
    servers: t.readonlyArray(t.string),
  },
  { detail: t.string, fix: t.string, setting: t.string },
)
export type FeedProblem = t.TypeOf<typeof FeedProblem>

/** `target`: the id of an HSM, or the title of a service. `blocked`: the rules of the simulated VPC forbid the connection. */
export const Probe = t.strict({
  target: t.string,
  result: t.keyof({ answered: null, unanswered: null, blocked: null }),
})
export type Probe = t.TypeOf<typeof Probe>

/** The facts that one service knows about itself, and about the components that it calls. It contains no conclusion. */
export const Observation = struct(
  {
    /** Its timers and messages are held, although its process answers. */
    isPaused: t.boolean,
    probes: t.readonlyArray(Probe),
  },
  {
    /** Missing if the bus is in memory. A service with one connection lists only that server. */
    nats: t.readonlyArray(NatsConnection),
    /** From a service that uses the feed over NATS. */
    feedProblems: t.readonlyArray(FeedProblem),
    /** Its own logs that are damaged or cannot be written. */
    failingLogs: t.readonlyArray(t.string),
    /** One of these logs fails because its disk is full. */
    isDiskFull: t.boolean,
    /** From a container: the subnets that it has left since its start. */
    lostNetworks: t.readonlyArray(t.string),
    /** From a service with its own folder or volume. */
    disk: DiskUsage,
    /** From a service in its own process. */
    openFiles: OpenFiles,
    /** From a service in its own process: the folders of its open logs that are gone. */
    removedLogs: t.readonlyArray(t.string),
    /** From an HSM node. */
    hsms: t.readonlyArray(HsmDescription),
    /** From an HSM node whose zone has lost its simulated power. */
    isOff: t.boolean,
    /** From the controller. */
    expectedHsms: t.readonlyArray(ExpectedHsm),
    /** From a client proxy: the entries of its settings that turn the key availability check off. */
    uncheckedClients: t.readonlyArray(struct({ tool: t.string }, { clusterId: t.string })),
    /** From the audit sink: the number of records that it has read from each HSM's log. */
    auditPositions: t.record(t.string, t.number),
    /** From a region in its own process: probes on the path by which it forwards AWS calls to other services. */
    forwarding: t.readonlyArray(Probe),
  },
)
export type Observation = t.TypeOf<typeof Observation>

export const OBSERVE_METHODS = {
  /** Probes those of the given HSMs and HSM nodes that the service calls. It takes a second if any of them is silent. */
  observe: {
    params: t.strict({ hsms: t.readonlyArray(ExpectedHsm), zones: t.readonlyArray(AvailabilityZoneCodec) }),
    result: Observation,
  },
} as const
export type ObserveMethods = typeof OBSERVE_METHODS
