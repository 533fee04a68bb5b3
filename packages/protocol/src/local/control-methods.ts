import * as t from 'io-ts'
import { Base64Codec, struct } from '@hsmlab/event-sourcing'
import { AvailabilityZoneCodec, ClusterIdCodec, HsmIdCodec, UsernameCodec } from '@hsmlab/domain'
import { ChainedAuditRecord } from '@hsmlab/domain/hsm'
import { TokenView } from '../session/quorum-bodies.ts'
import { ALARM_METHODS } from './alarm-methods.ts'
import { CHART_METHODS } from './chart-methods.ts'
import { AWS_CALL_METHODS } from './aws-call-methods.ts'
import { CALL_METHODS } from './call-methods.ts'
import { AuditGap, AuditRepair } from './audit-repair.ts'
import { Fault, FAULT_MILLIS_MAX } from './faults.ts'
import { HISTORY_METHODS } from './history-methods.ts'
import { HostLoss, HostLosses } from './checkpoints.ts'
import { HOST_METHODS, ServiceStatus } from './link-methods.ts'
import { METRIC_METHODS } from './metric-methods.ts'
import { numberParam } from './fault-params.ts'
import { RECORDING_METHODS } from './recording-methods.ts'
import { CallLoss, LogProblem, LogRepair } from './log-status.ts'
import { REFUSAL_METHODS } from './refusals.ts'
import { HsmTraffic, ProgramTraffic } from './traffic.ts'
import { SignedAuditHead } from './signed-audit-head.ts'
import { ClientSettings, FILE_METHODS, STORED_LOG_METHODS } from './stored-methods.ts'
import { VOLUME_METHODS } from './volume-methods.ts'

const Nothing = t.strict({})
const optional = <Members extends t.Props>(members: Members) => t.exact(t.partial(members))

/** Records in one event of `streamLog`, and their bytes before base64: an event stays below the longest line. */
export const LOG_EVENT_RECORDS_MAX = 1000
export const LOG_EVENT_BYTES_MAX = 500_000
/** Bytes of state in one event of `liveState`. */
export const STATE_EVENT_BYTES_MAX = 500_000

/** A log of the product: an HSM's, by its id, `controller`, or one of the Region, such as `kms`. */
export const LogName = t.string
export type LogName = t.TypeOf<typeof LogName>

/**
 * One HSM in `status`. `state` is as in DescribeClusters. `chaos` has its active faults. `position` is the number of
 * records in its log. `lag` is the number of its peers' records whose keys it has not compared yet. `digest` is SHA-256
 * (hex) over its canonical token keys and tombstones; it is equal on HSMs with equal keys. `served` is the number of
 * client requests answered since its start. These five are missing when the HSM does not answer, and `served` while it
 * takes no clients. `traffic` comes from the client proxy. It is missing while the proxy does not answer or does not
 * know the HSM.
 */
export const HsmStatus = t.intersection([
  t.strict({
    hsmId: HsmIdCodec,
    availabilityZone: AvailabilityZoneCodec,
    eniIp: t.string,
    state: t.string,
    chaos: t.union([t.literal('none'), t.literal('killed'), t.literal('az-killed')]),
  }),
  optional({
    /** Why it is not well, or not made yet. */
    stateMessage: t.string,
    position: t.number,
    keys: t.number,
    lag: t.number,
    digest: t.string,
    served: t.number,
    traffic: HsmTraffic,
  }),
])
export type HsmStatus = t.TypeOf<typeof HsmStatus>

export const ClusterStatus = t.strict({
  clusterId: ClusterIdCodec,
  state: t.string,
  hsmType: t.string,
  mode: t.string,
  availabilityZones: t.readonlyArray(AvailabilityZoneCodec),
  hsms: t.readonlyArray(HsmStatus),
})
export type ClusterStatus = t.TypeOf<typeof ClusterStatus>

/** The part of hsmlab that has injected a fault. */
const Injector = t.union([t.literal('scenario'), t.literal('bench')])

/** An active fault. `text` is its command. Times are wall-clock microseconds. Without `by` a user has injected it. */
export const ActiveFault = t.intersection([
  t.strict({ id: t.string, fault: Fault, sinceMicros: t.number, text: t.string }),
  optional({ untilMicros: t.number, by: Injector }),
])
export type ActiveFault = t.TypeOf<typeof ActiveFault>

/** A fault that was healed, whose time was over, or that happened at once. */
export const EndedFault = t.intersection([ActiveFault, t.strict({ endedMicros: t.number })])
export type EndedFault = t.TypeOf<typeof EndedFault>

/**
 * The status in version 1 of the HTTP API. `keysInOneZone` counts the token keys that exist in only one Availability Zone, and would
 * be lost with it. It leaves out clusters with an unreachable HSM, which may hold the missing copies.
 */
export const ApiStatus = t.intersection([
  t.strict({
    version: t.string,
    pid: t.number,
    dataDirectory: t.string,
    /** Wall microseconds. */
    startedAtMicros: t.number,
    controllerPosition: t.number,
    keysInOneZone: t.number,
    clusters: t.readonlyArray(ClusterStatus),
    faults: t.readonlyArray(ActiveFault),
  }),
  optional({
    /** It was started with `--strict`. */
    strict: t.boolean,
    /** The controller does not answer, so the clusters are unknown. */
    controllerAway: t.boolean,
    /** The services, where each is a process of its own. */
    services: t.readonlyArray(ServiceStatus),
    /** Client proxies on other hosts that were given up. Their counts of key uses are lost. */
    forgottenProxies: t.readonlyArray(t.string),
    /** Data that was lost with a host, if there is any. */
    hostLosses: t.readonlyArray(HostLoss),
    /** The id of the fault that has ended last. `chaosList` has it. */
    lastEndedFault: t.string,
    /** The programs of the client proxy. */
    programs: t.readonlyArray(ProgramTraffic),
    /** The URL of the console, with its token. */
    console: t.string,
    /** Lost audit records, if there are any. */
    auditLost: t.readonlyArray(AuditGap),
    /** Repairs of the audit log, if there were any. */
    auditRepairs: t.readonlyArray(AuditRepair),
    /** What CloudTrail has lost, if anything. */
    callsLost: t.readonlyArray(CallLoss),
    /** Logs that are damaged or cannot be written, if there are any. */
    logProblems: t.readonlyArray(LogProblem),
    /** Logs that `hsmlab repair` has replaced, if there are any. */
    logRepairs: t.readonlyArray(LogRepair),
  }),
])

/** Information that the status lacks, because `service` did not answer. */
const Unchecked = t.strict({ service: t.string, subject: t.string })
export type Unchecked = t.TypeOf<typeof Unchecked>

/** The status for `hsmlab status` and the console. */
export const ProductStatus = t.intersection([ApiStatus, optional({ unchecked: t.readonlyArray(Unchecked) })])
export type ProductStatus = t.TypeOf<typeof ProductStatus>

/** Audit records of one HSM or all, by their sequence numbers: `from` inclusive, `to` exclusive. */
export const AuditRange = optional({ hsmId: HsmIdCodec, from: t.number, to: t.number })
export type AuditRange = t.TypeOf<typeof AuditRange>

/**
 * A stored log. Its first `length` records are durable. `is` marks one without a live state, whose length is unknown:
 * - `stored`: its HSM is switched off or removed. `storedLog` reads it.
 * - `away`: its service does not answer. The name of a zone stands for the logs of all its HSMs.
 */
export const LogOffer = t.intersection([
  t.strict({ log: LogName, length: t.number }),
  optional({ clusterId: ClusterIdCodec, is: t.keyof({ stored: null, away: null }) }),
])
export type LogOffer = t.TypeOf<typeof LogOffer>

/**
 * The state of a well-known login. HSMs compare its password without a login. `missing`: the user does not exist.
 * `second-factor`: the password is right, but the login also needs a signature.
 */
export const LoginState = t.keyof({ holds: null, changed: null, locked: null, missing: null, 'second-factor': null })
export type LoginState = t.TypeOf<typeof LoginState>

/** A user of the ready-made cluster, on some cluster. */
const ReadyMadeLogin = t.strict({ username: t.string, state: LoginState })
type ReadyMadeLogin = t.TypeOf<typeof ReadyMadeLogin>
export const ClusterLogins = t.strict({ clusterId: ClusterIdCodec, logins: t.readonlyArray(ReadyMadeLogin) })
export type ClusterLogins = t.TypeOf<typeof ClusterLogins>

/** A quorum token that is valid on an HSM. `approvers`: the users who have signed it. */
export const HeldToken = t.intersection([TokenView, t.strict({ approvers: t.readonlyArray(UsernameCodec) })])
export type HeldToken = t.TypeOf<typeof HeldToken>

/** The Region's time, how far it is ahead of the machine's clock, and the date of the next planned work, if there is any. */
export const RegionTime = t.intersection([
  t.strict({ nowMicros: t.number, aheadMicros: t.number }),
  optional({ nextDueMicros: t.number }),
])
export type RegionTime = t.TypeOf<typeof RegionTime>

/** Work that fell due at a date, in a sentence. */
export const WorkDone = t.strict({ atMicros: t.number, text: t.string })
export type WorkDone = t.TypeOf<typeof WorkDone>

/** How far one command may move the Region's time: ten years. */
export const FORWARD_MILLIS_MAX = 3650 * 86_400_000

/** The methods of `control.sock`, for `hsmlab`. */
export const CONTROL_METHODS = {
  status: { params: Nothing, result: ProductStatus },
  /** The status now, and again whenever it has changed, until the client goes. */
  watch: { params: Nothing, event: ProductStatus, result: Nothing },
  /** The lines of `hsmlab env`, in the order in which they are printed. `listener`: the address that the console listens on, and its CA in PEM. */
  env: {
    params: Nothing,
    result: struct(
      { variables: t.readonlyArray(t.strict({ name: t.string, value: t.string })) },
      { listener: t.strict({ host: t.string, ca: t.string }), warning: t.string },
    ),
  },
  /**
   * Checks that the users of the ready-made cluster still have their first passwords, on each cluster whose HSMs
   * answer. It makes no login, so it does not count towards a lockout and leaves no audit record.
   */
  readyMadeLogins: { params: Nothing, result: t.strict({ clusters: t.readonlyArray(ClusterLogins) }) },
  /** The quorum tokens that are valid now, on each HSM that answers. `unreachable`: zones and HSMs whose tokens are unknown. */
  quorumTokens: {
    params: Nothing,
    result: struct(
      { hsms: t.readonlyArray(t.strict({ hsmId: HsmIdCodec, tokens: t.readonlyArray(HeldToken) })) },
      { unreachable: t.readonlyArray(t.string) },
    ),
  },
  /** Stops the product; the answer comes before it ends, the end of the connection after its logs are closed. */
  down: { params: Nothing, result: t.strict({ pid: t.number }) },
  /**
   * For `hsmlab save`: the product neither writes nor answers while process `pid` runs and the file `hold-PID` is in the data
   * folder, for 10 seconds at most. The answer comes afterwards.
   */
  holdWrites: { params: t.strict({ pid: t.number }), result: Nothing },

  /**
   * Starts a fault for a time in milliseconds, or until it is healed. `hsmIds` are the affected HSMs. `whileConnected`:
   * the fault ends with this connection at the latest, so a killed program leaves no fault behind.
   */
  chaosInject: {
    params: t.intersection([
      t.strict({ fault: Fault }),
      optional({
        forMillis: numberParam('MILLIS', '', 1, FAULT_MILLIS_MAX).codec,
        whileConnected: t.boolean,
        by: Injector,
      }),
    ]),
    result: t.strict({ id: t.string, hsmIds: t.readonlyArray(HsmIdCodec), text: t.string }),
  },
  /** `ended`: the last faults that have ended, the newest last. */
  chaosList: {
    params: Nothing,
    result: t.strict({ active: t.readonlyArray(ActiveFault), ended: t.readonlyArray(EndedFault) }),
  },
  /**
   * Ends a fault by its id, or all faults of `what` (a place or a kind of fault). Without either it ends all faults.
   * `hsmIds` are the HSMs that have power again.
   */
  chaosHeal: {
    params: optional({ id: t.string, what: t.string }),
    result: t.strict({ healed: t.readonlyArray(ActiveFault), hsmIds: t.readonlyArray(HsmIdCodec) }),
  },

  /** The scenarios that come with hsmlab. `duration` is in milliseconds. `isFresh`: it runs on a new product of its own. */
  scenarios: {
    params: Nothing,
    result: t.strict({
      scenarios: t.readonlyArray(
        t.intersection([
          t.strict({ name: t.string, description: t.string }),
          optional({ topic: t.string, duration: t.number, isFresh: t.boolean }),
        ]),
      ),
    }),
  },
  /**
   * Runs one of them on this product, with a line for each thing that happens. `report` is what `hsmlab chaos run --json-report`
   * writes. When the client goes, the scenario heals its faults and ends.
   */
  runScenario: {
    params: t.strict({ name: t.string }),
    event: t.strict({ text: t.string }),
    result: t.strict({ report: t.unknown }),
  },

  ...HOST_METHODS,
  hostLosses: { params: Nothing, result: HostLosses },
  /** The CA of the AWS endpoint's certificate, as PEM. */
  endpointCa: { params: Nothing, result: t.strict({ certificate: t.string }) },
  /** The certificate of the customer's CA of an initialized cluster, as PEM. */
  customerCa: { params: t.strict({ clusterId: t.string }), result: optional({ certificate: t.string }) },

  clock: { params: Nothing, result: RegionTime },
  /**
   * Moves the Region's time forward, and does the work that falls due, in the order of its dates. `isComplete` false: there
   * was too much work for one command, and the time stands at the date of the last work.
   */
  clockForward: {
    params: t.strict({ millis: numberParam('MILLIS', '', 1, FORWARD_MILLIS_MAX).codec }),
    event: WorkDone,
    result: t.intersection([t.strict({ isComplete: t.boolean }), RegionTime]),
  },

  /**
   * The logs that have a live state; with `all`, the others too. With `cut`, buffered records are written first, and the lengths are a
   * consistent cut: they include everything that was acknowledged before the call.
   */
  logs: { params: optional({ all: t.boolean, cut: t.boolean }), result: t.strict({ logs: t.readonlyArray(LogOffer) }) },
  /** The records `from` (inclusive) to `to` (exclusive), as they lie on the log, with hash chain and MAC. */
  streamLog: {
    params: t.strict({ log: LogName, from: t.number, to: t.number }),
    event: t.strict({ from: t.number, records: t.readonlyArray(Base64Codec) }),
    result: t.strict({ length: t.number }),
  },
  /** The canonical bytes of the live state after exactly `length` records, in runs; `digest` is SHA-256 (hex) of all. */
  liveState: {
    params: t.strict({ log: LogName }),
    event: t.strict({ bytes: Base64Codec }),
    result: t.strict({ length: t.number, digest: t.string }),
  },

  /** The audit records of a range; with `follow`, those to come too, until the client goes. */
  audit: {
    params: t.intersection([t.strict({ follow: t.boolean }), AuditRange]),
    event: t.strict({ records: t.readonlyArray(ChainedAuditRecord) }),
    result: Nothing,
  },
  /**
   * The longest heads that HSMs signed. A later call of `audit` has all records that they cover. With `fresh`, the audit sink first asks
   * each HSM for its newest records. `forked`: HSMs whose log does not continue the history that they signed before.
   */
  auditHeads: {
    params: optional({ fresh: t.boolean }),
    result: struct({ heads: t.readonlyArray(SignedAuditHead) }, { forked: t.readonlyArray(HsmIdCodec) }),
  },
  /** The number of times that the audit log was damaged, and the lost records. */
  auditRepairs: {
    params: Nothing,
    result: t.strict({ repairs: t.readonlyArray(AuditRepair), lost: t.readonlyArray(AuditGap) }),
  },
  /** The settings of each client proxy that answers. `silent` counts the others. */
  clientSettings: { params: Nothing, result: t.strict({ proxies: t.readonlyArray(ClientSettings), silent: t.number }) },
  /**
   * Signs checkpoints, proofs or a story with the key in the operator's folder, which keeps what it has signed. The events are the
   * parts of one JSON text. `@hsmlab/inspect` defines question and answer.
   */
  sign: { params: t.strict({ question: t.UnknownRecord }), event: t.strict({ text: t.string }), result: Nothing },
  ...STORED_LOG_METHODS,
  ...FILE_METHODS,
  ...AWS_CALL_METHODS,
  ...ALARM_METHODS,
  ...CHART_METHODS,
  ...CALL_METHODS,
  ...HISTORY_METHODS,
  ...REFUSAL_METHODS,
  ...METRIC_METHODS,
  ...RECORDING_METHODS,
  ...VOLUME_METHODS,
} as const
export type ControlMethods = typeof CONTROL_METHODS
