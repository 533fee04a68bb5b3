import * as t from 'io-ts'
import { Base64Codec, struct } from '@hsmlab/base'
import { ClusterIdCodec, HsmIdCodec, UsernameCodec } from '@hsmlab/domain'
import { ChainedAuditRecord } from '@hsmlab/domain/hsm'
import { AuditGap, AuditRepair, SignedAuditHead, TokenView } from '@hsmlab/protocol'
import { ALARM_METHODS } from './alarm-methods.ts'
import { BACKUP_METHODS, RESTORE_METHODS } from './backup-methods.ts'
import { CHART_METHODS } from './chart-methods.ts'
import { FaultHistory, FaultSource } from '../faults/fault-history.ts'
import { AWS_CALL_METHODS } from './aws-call-methods.ts'
import { CALL_METHODS } from './call-methods.ts'
import { Fault, FAULT_MILLIS_MAX } from '../faults/faults.ts'
import { HISTORY_METHODS } from './history-methods.ts'
import { KeyTaskParams, KeyTaskResult } from './key-task.ts'
import { HostLosses } from '../instance/watermarks.ts'
import { HOST_METHODS } from './link-methods.ts'
import { METRIC_METHODS } from './metric-methods.ts'
import { numberParam } from '../faults/fault-params.ts'
import { PROFILE_METHODS } from './profile-methods.ts'
import { RESET_RECORD_METHODS } from '../instance/reset-record.ts'
import { SCENARIO_METHODS } from './scenario-methods.ts'
import { SUITE_METHODS } from './suite-methods.ts'
import { HOLD_METHODS, RECORDING_METHODS } from './recording-methods.ts'
import { REFUSAL_METHODS } from '../calls/refusals.ts'
import { ClientSettings, EVIDENCE_METHODS, FILE_METHODS, STORED_LOG_METHODS } from './stored-methods.ts'
import { VOLUME_METHODS } from './volume-methods.ts'
import { FOLLOW_METHODS } from '../calls/followed-calls.ts'
import { optional, Injector, ActiveFault, EndedFault, InstanceStatus } from '../status/instance-status.ts'

const Nothing = t.strict({})

const AUDIT_DAMAGE = { repairs: t.readonlyArray(AuditRepair), lost: t.readonlyArray(AuditGap) }

/** Records in one event of `streamLog`, and their bytes before base64: an event stays below the longest line. */
export const LOG_EVENT_RECORDS_MAX = 1000
export const LOG_EVENT_BYTES_MAX = 500_000
export const LOG_EVENT_LIMITS = { records: LOG_EVENT_RECORDS_MAX, bytes: LOG_EVENT_BYTES_MAX } as const
/** Bytes of state in one event of `liveState`. */
export const STATE_EVENT_BYTES_MAX = 500_000

/** The name of a log: an HSM id, `controller`, or a log of the Region such as `kms`. */
export const LogName = t.string
export type LogName = t.TypeOf<typeof LogName>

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

/** The Region's time, its offset from the machine's clock, and the due date of the next scheduled task, if any. */
export const RegionTime = t.intersection([
  t.strict({ nowMicros: t.number, aheadMicros: t.number }),
  optional({ nextDueMicros: t.number }),
])
export type RegionTime = t.TypeOf<typeof RegionTime>

/** A scheduled task that has run, described in one sentence. */
export const WorkDone = t.strict({ atMicros: t.number, text: t.string })
export type WorkDone = t.TypeOf<typeof WorkDone>

/** How far one command may move the Region's time: ten years. */
export const FORWARD_MILLIS_MAX = 3650 * 86_400_000

/** A zone, HSM or service that another fault keeps down. `text` names that fault. */
const NotBack = t.strict({ target: t.string, text: t.string })
export type NotBack = t.TypeOf<typeof NotBack>

/** The methods of `control.sock`, for `hsmlab`. */
export const CONTROL_METHODS = {
  /** With `diagnose`, the result has a new diagnosis, and the call waits at most two seconds for a service. */
  status: { params: optional({ diagnose: t.boolean }), result: InstanceStatus },
  /** Streams the current status and every change, until the client disconnects. */
  watch: { params: Nothing, event: InstanceStatus, result: Nothing },
  /** The lines of `hsmlab env`, in the order in which they are printed. `listener`: the address that the console listens on, and its CA in PEM. */
  env: {
    params: Nothing,
    result: struct(
      { variables: t.readonlyArray(t.strict({ name: t.string, value: t.string })) },
      { listener: t.strict({ host: t.string, ca: t.string }), warning: t.string },
    ),
  },
  /** A link that opens the console once, and does not have the token. `isRemote`: for a browser on another machine. */
  consoleLink: { params: optional({ isRemote: t.boolean }), result: t.strict({ url: t.string }) },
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
  /** Stops the instance. The response is sent before the shutdown, and the connection closes after the logs are closed. */
  down: { params: Nothing, result: t.strict({ pid: t.number }), isImmediate: true },
  /**
   * For `hsmlab save`: pauses all writes and responses while process `pid` runs and the file `hold-PID` exists in the data folder, for at
   * most 10 seconds. Responds after the pause.
   */
  holdWrites: { params: t.strict({ pid: t.number }), result: Nothing },
  /** For `hsmlab save`: moves the logs that a temporary instance has in memory to its data folder. They stay there until a reset. */
  writeLogs: { params: Nothing, result: Nothing },
  /** Writes a checkpoint as a complete data folder, which lasts until the next such call. Logs in memory stay there. */
  copyCheckpoint: { params: t.strict({ name: t.string }), result: t.strict({ folder: t.string }) },
  /** Ends the pauses and delays of faults for good, so that the logs of a test instance can be read before it is removed. */
  releaseWaits: { params: Nothing, result: Nothing },
  /**
   * Remembers the state of a test instance, in place of an earlier checkpoint of the same name. The user's checkpoint has no name. Names
   * are for hsmlab's own commands, and for the slots of the test kits.
   */
  checkpoint: { params: optional({ name: t.string }), result: Nothing },
  /**
   * Returns to a checkpoint, and responds when the instance can be used again. A reset to a named checkpoint drops the user's checkpoint
   * if that is newer.
   */
  reset: { params: optional({ name: t.string }), result: Nothing },
  ...RESET_RECORD_METHODS,
  ...SUITE_METHODS,

  /**
   * Starts a fault for a time in milliseconds, or until it is healed. `hsmIds` are the affected HSMs. `whileConnected`:
   * the fault ends with this connection at the latest, so a killed program leaves no fault behind. `written`: its name in a
   * report of missed faults.
   */
  chaosInject: {
    isImmediate: true,
    params: t.intersection([
      t.strict({ fault: Fault }),
      optional({
        forMillis: numberParam('MILLIS', '', 1, FAULT_MILLIS_MAX).codec,
        whileConnected: t.boolean,
        by: Injector,
        source: FaultSource,
        ownOutage: t.string,
        written: t.string,
      }),
    ]),
    result: t.intersection([
      t.strict({ id: t.string, hsmIds: t.readonlyArray(HsmIdCodec), text: t.string }),
      optional({ warning: t.string, notBack: t.readonlyArray(NotBack) }),
    ]),
  },
  /**
   * Records a fault that the caller has injected through Docker, `agoMillis` before this call. A lasting fault ends with
   * `dockerFaultHealed`, or with this connection.
   */
  dockerFaultInjected: {
    lastsWhileConnected: true,
    params: t.strict({ fault: Fault, agoMillis: t.number }),
    result: t.strict({ id: t.string }),
  },
  dockerFaultHealed: { params: t.strict({ id: t.string, agoMillis: t.number }), result: Nothing },
  /** The services that `kill-service` and `restart-service` can stop on this instance. */
  stoppableServices: { params: Nothing, result: t.strict({ services: t.readonlyArray(t.string) }) },
  /** The newest entries of the operator's log, from all its runs. */
  faultHistory: { params: Nothing, result: FaultHistory },
  /** `ended`: the last faults that have ended since the start or the last reset, the newest last. */
  chaosList: {
    isImmediate: true,
    params: Nothing,
    result: t.strict({ active: t.readonlyArray(ActiveFault), ended: t.readonlyArray(EndedFault) }),
  },
  /**
   * Ends a fault by its id, or all faults of `what` (a place or a kind of fault). Without either it ends all faults.
   * `hsmIds` are the HSMs that run again. The call fails with `NotBack` if a target has not returned within `HEAL_MILLIS_MAX`. It does
   * not wait for the targets in `notBack`. `ownOutage` names a fault with which the caller itself keeps NATS or a container down.
   * When the last fault ends, the call waits until the clients have reconnected. A call
   * by `id` does not wait, so that a scenario keeps its schedule. Only a call `by` the search ends the search's faults, so that a test
   * suite cannot escape them.
   */
  chaosHeal: {
    isImmediate: true,
    params: optional({ id: t.string, what: t.string, by: Injector, source: FaultSource, ownOutage: t.string }),
    result: struct(
      { healed: t.readonlyArray(ActiveFault), hsmIds: t.readonlyArray(HsmIdCodec) },
      { notBack: t.readonlyArray(NotBack) },
    ),
  },

  ...SCENARIO_METHODS,
  /** Runs `cloudhsm-cli` as a crypto user, to generate a key pair, list keys or sign. */
  runKeyTask: { params: KeyTaskParams, result: KeyTaskResult },

  ...HOST_METHODS,
  hostLosses: { params: Nothing, result: HostLosses },
  /** The CA of the AWS endpoint's certificate, as PEM. */
  endpointCa: { params: Nothing, result: t.strict({ certificate: t.string }) },
  /** The certificate of the customer's CA of an initialized cluster, as PEM. */
  customerCa: { params: t.strict({ clusterId: t.string }), result: optional({ certificate: t.string }) },

  clock: { params: Nothing, result: RegionTime },
  /**
   * Advances the Region's clock, and runs the tasks that become due, in date order. If `isComplete` is false, there were too many tasks for
   * one command, and the clock stopped at the date of the last task that ran.
   */
  clockForward: {
    params: struct({ millis: numberParam('MILLIS', '', 1, FORWARD_MILLIS_MAX).codec }, { keepSessions: t.boolean }),
    event: WorkDone,
    result: t.intersection([t.strict({ isComplete: t.boolean }), RegionTime]),
  },

  /**
   * The logs that have a live state; with `all`, the others too. With `cut`, buffered records are written first, and the lengths are a
   * consistent cut: they include everything that was acknowledged before the call.
   */
  logs: { params: optional({ all: t.boolean, cut: t.boolean }), result: t.strict({ logs: t.readonlyArray(LogOffer) }) },
  /** The records `from` (inclusive) to `to` (exclusive), as stored in the log, with hash chain and MAC. */
  streamLog: {
    params: t.strict({ log: LogName, from: t.number, to: t.number }),
    event: t.strict({ from: t.number, records: t.readonlyArray(Base64Codec) }),
    result: t.strict({ length: t.number }),
  },
  /** The canonical bytes of the live state after exactly `length` records, in chunks. `digest` is the SHA-256 (hex) of all chunks. */
  liveState: {
    params: t.strict({ log: LogName }),
    event: t.strict({ bytes: Base64Codec }),
    result: t.strict({ length: t.number, digest: t.string }),
  },

  /** The audit records of a range. With `follow`, also streams new records until the client disconnects. */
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
  /** The number of times that the audit log was damaged, the lost records, and the forked HSMs if there are any. */
  auditRepairs: { params: Nothing, result: struct(AUDIT_DAMAGE, { forked: t.readonlyArray(HsmIdCodec) }) },
  /** The settings of each client proxy that answers. `silent` counts the others. */
  clientSettings: { params: Nothing, result: t.strict({ proxies: t.readonlyArray(ClientSettings), silent: t.number }) },
  /**
   * Signs checkpoints, proofs or a key history with the key in the operator's folder, which also stores the signed data. The events are the
   * chunks of one JSON text. `@hsmlab/audit` defines the request and the response.
   */
  sign: { params: t.strict({ question: t.UnknownRecord }), event: t.strict({ text: t.string }), result: Nothing },
  ...STORED_LOG_METHODS,
  ...EVIDENCE_METHODS,
  ...BACKUP_METHODS,
  ...RESTORE_METHODS,
  ...FILE_METHODS,
  ...AWS_CALL_METHODS,
  ...ALARM_METHODS,
  ...CHART_METHODS,
  ...CALL_METHODS,
  ...HISTORY_METHODS,
  ...REFUSAL_METHODS,
  ...METRIC_METHODS,
  ...RECORDING_METHODS,
  ...FOLLOW_METHODS,
  ...PROFILE_METHODS,
  ...HOLD_METHODS,
  ...VOLUME_METHODS,
} as const
export type ControlMethods = typeof CONTROL_METHODS
