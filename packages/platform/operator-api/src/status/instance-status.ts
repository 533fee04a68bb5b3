import * as t from 'io-ts'
import { struct } from '@hsmlab/base'
import { AvailabilityZoneCodec, ClusterIdCodec, HsmIdCodec } from '@hsmlab/domain'
import { AuditGap, AuditRepair } from '@hsmlab/protocol'
import { Diagnosis } from './diagnosis.ts'
import { Fault } from '../faults/faults.ts'
import { LockedUser } from './locked-users.ts'
import { LIMIT_MEMBERS } from './warnings.ts'
import { HostLoss } from '../instance/watermarks.ts'
import { ServiceStatus } from '../methods/link-methods.ts'
import { CallLoss, LogProblem, LogRepair } from './log-status.ts'
import { HsmTraffic, ProgramTraffic, ToolClusters } from './traffic.ts'
import { AwsProgram, NamedProgram } from './named-programs.ts'

export const optional = <Members extends t.Props>(members: Members) => t.exact(t.partial(members))

/**
 * One HSM in `status`. `state` is as in DescribeClusters. `chaos` has its active faults. `position` is the number of records in its log.
 * `lag` is the number of its peers' records whose keys it has not compared yet. `digest` is SHA-256 (hex) over its canonical token keys and
 * tombstones; it is equal on HSMs with equal keys. `served` is the number of client requests answered since its start. These five are
 * missing when the HSM does not answer, and `served` while it takes no clients. `traffic` comes from the client proxy. It is missing while
 * the proxy does not answer or does not know the HSM.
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
    /** Why the HSM is unhealthy, or not created yet. */
    stateMessage: t.string,
    /** The HSM is DEGRADED only because the controller cannot reach it. */
    isOutOfReach: t.literal(true),
    position: t.number,
    keys: t.number,
    lag: t.number,
    digest: t.string,
    served: t.number,
    sessionKeys: t.number,
    traffic: HsmTraffic,
  }),
])
export type HsmStatus = t.TypeOf<typeof HsmStatus>

/** `restoringBackupId`: the cluster is the clone of a restore that has not ended. `lockedUsers`: on the HSMs that answer. */
export const ClusterStatus = struct(
  {
    clusterId: ClusterIdCodec,
    state: t.string,
    hsmType: t.string,
    mode: t.string,
    availabilityZones: t.readonlyArray(AvailabilityZoneCodec),
    hsms: t.readonlyArray(HsmStatus),
  },
  { restoringBackupId: t.string, lockedUsers: t.readonlyArray(LockedUser) },
)
export type ClusterStatus = t.TypeOf<typeof ClusterStatus>

/** The component of hsmlab that injected a fault. */
export const Injector = t.union([t.literal('scenario'), t.literal('bench'), t.literal('search')])

/** An active fault. `text` is its command. Times are wall-clock microseconds. Without `by` a user has injected it. */
export const ActiveFault = t.intersection([
  t.strict({ id: t.string, fault: Fault, sinceMicros: t.number, text: t.string }),
  /** `isTargetRemoved`, in the status: the fault has no effect, because the HSMs that it names no longer exist. */
  optional({ untilMicros: t.number, by: Injector, isTargetRemoved: t.literal(true) }),
])
export type ActiveFault = t.TypeOf<typeof ActiveFault>

/** A fault that was healed, has expired, or was instantaneous. */
export const EndedFault = t.intersection([ActiveFault, t.strict({ endedMicros: t.number })])
export type EndedFault = t.TypeOf<typeof EndedFault>

/**
 * The status in version 1 of the HTTP API. `keysInOneZone` counts the token keys that the running HSMs have in only one
 * Availability Zone. It leaves out clusters with an unreachable HSM, which may hold the missing copies.
 */
export const ApiStatus = t.intersection([
  t.strict({
    version: t.string,
    pid: t.number,
    dataDirectory: t.string,
    /** Wall-clock time in microseconds. */
    startedAtMicros: t.number,
    controllerPosition: t.number,
    keysInOneZone: t.number,
    clusters: t.readonlyArray(ClusterStatus),
    faults: t.readonlyArray(ActiveFault),
  }),
  optional({
    /** True with `--strict`, and false with `--no-strict`. It is missing with the default rules. */
    strict: t.boolean,
    /** The rules that `--allow-rule` has turned off. */
    allowedRules: t.readonlyArray(t.string),
    /** The rules that hold by default, and are off in this instance. */
    rulesOff: t.readonlyArray(t.string),
    /** The controller does not answer, so the clusters are unknown. */
    controllerAway: t.boolean,
    /** The clusters that each client tool uses, if there are several clusters and the client proxy answers. */
    clientClusters: t.readonlyArray(ToolClusters),
    /** The state of each component, the causes of an outage, and their effect on programs. */
    diagnosis: Diagnosis,
    /** The services, if each runs in its own process. */
    services: t.readonlyArray(ServiceStatus),
    /** Client proxies on other hosts that were removed with `forget`. Their key usage counts are lost. */
    forgottenProxies: t.readonlyArray(t.string),
    /** Data that was lost with a host, if there is any. */
    hostLosses: t.readonlyArray(HostLoss),
    /** Under Compose: a message for each volume that is refused, with the fix. */
    outdatedVolumes: t.readonlyArray(t.string),
    /** The id of the most recently ended fault. `chaosList` returns its details. */
    lastEndedFault: t.string,
    /** The programs connected to the client proxy. */
    programs: t.readonlyArray(ProgramTraffic),
    /** The programs that are connected or were refused recently, and whether each would start again. */
    namedPrograms: t.readonlyArray(NamedProgram),
    /** The programs that have called the AWS endpoint in the last five minutes. */
    awsPrograms: t.readonlyArray(AwsProgram),
    /** The URL of the console, without a token. */
    console: t.string,
    /** Lost audit records, if there are any. */
    auditLost: t.readonlyArray(AuditGap),
    /** Repairs of the audit log, if there were any. */
    auditRepairs: t.readonlyArray(AuditRepair),
    /** Lost CloudTrail records, if there are any. */
    callsLost: t.readonlyArray(CallLoss),
    /** Logs that are damaged or cannot be written, if there are any. */
    logProblems: t.readonlyArray(LogProblem),
    /** Logs that `hsmlab repair` has replaced, if there are any. */
    logRepairs: t.readonlyArray(LogRepair),
    ...LIMIT_MEMBERS,
  }),
])

/** Information that the status lacks, because `service` did not answer. */
const UncheckedPart = t.strict({ service: t.string, subject: t.string })
export type UncheckedPart = t.TypeOf<typeof UncheckedPart>

/** The status for `hsmlab status` and the console. `region` is the home Region. `operatorEvents` changes with `faultHistory`. */
export const InstanceStatus = t.intersection([
  ApiStatus,
  optional({
    region: t.string,
    unchecked: t.readonlyArray(UncheckedPart),
    operatorEvents: t.number,
    isTemporary: t.boolean,
  }),
])
export type InstanceStatus = t.TypeOf<typeof InstanceStatus>
