import * as t from 'io-ts'
import { Base64Codec, struct } from '@hsmlab/base'
import { AvailabilityZoneCodec, ClusterIdCodec, HsmIdCodec } from '@hsmlab/domain'
import { HsmDescription, Role } from '@hsmlab/protocol'
import { ALARM_METHODS } from './alarm-methods.ts'
import { AWS_CALL_METHODS } from './aws-call-methods.ts'
import { BACKUP_METHODS } from './backup-methods.ts'
import { CHART_METHODS, FIGURE_METHODS } from './chart-methods.ts'
import { ProgramLoss } from '../faults/call-fault-params.ts'
import { CALL_METHODS } from './call-methods.ts'
import { CONTROL_METHODS, HeldToken, LoginState } from './control-methods.ts'
import { Fault } from '../faults/faults.ts'
import { METRIC_METHODS } from './metric-methods.ts'
import { OBSERVE_METHODS } from '../status/observation.ts'
import { PROFILE_METHODS } from './profile-methods.ts'
import { FEED_METHODS } from '../calls/followed-calls.ts'
import { AwsProgram } from '../status/named-programs.ts'
import { HOLD_METHODS, RECORDING_METHODS } from './recording-methods.ts'
import { ProxyTraffic, ToolClusters } from '../status/traffic.ts'
import { LOG_STATUS_METHODS, LogProblem } from '../status/log-status.ts'
import { REFUSAL_METHODS } from '../calls/refusals.ts'
import { CLIENT_SETTINGS_METHODS, FILE_METHODS, STORED_LOG_METHODS } from './stored-methods.ts'
import { VOLUME_METHODS } from './volume-methods.ts'

const Nothing = t.strict({})
const OneHsm = t.strict({ hsmId: HsmIdCodec })
const Known = t.strict({ known: t.boolean })

const { logs, streamLog, liveState, audit, auditHeads, auditRepairs, sinkPositions } = CONTROL_METHODS
/** The health check of every service. */
export const HEALTH_METHODS = {
  /** `connected` is true if the service reaches the bus. The method responds as long as the process runs. */
  health: { params: Nothing, result: t.strict({ connected: t.boolean }) },
  ...METRIC_METHODS,
} as const
export type HealthMethods = typeof HEALTH_METHODS

/** The methods of every service with logs. */
const LOG_METHODS = { logs, streamLog, liveState } as const
export type LogMethods = typeof LOG_METHODS

/** A KMS key with an id of the caller's choice. `material`: a secret key's value, or the PKCS#8 of a private one. */
export const GivenKmsKey = struct(
  {
    account: t.string,
    region: t.string,
    keyId: t.string,
    isKnownByAlias: t.boolean,
    aliases: t.readonlyArray(t.string),
    spec: t.string,
    description: t.string,
    isInStore: t.boolean,
  },
  { usage: t.string, material: Base64Codec },
)
export type GivenKmsKey = t.TypeOf<typeof GivenKmsKey>

/** A bucket, and the KMS key of its default encryption. */
export const GivenBucket = struct(
  { name: t.string, account: t.string, region: t.string, versioning: t.boolean },
  { kmsKey: t.string },
)
export type GivenBucket = t.TypeOf<typeof GivenBucket>

/** Each method creates a resource of a fixtures file, unless it exists. */
const FIXTURE_METHODS = {
  makeKmsKey: { params: GivenKmsKey, result: Nothing },
  makeBucket: { params: GivenBucket, result: Nothing },
} as const
export type FixtureMethods = typeof FIXTURE_METHODS

/** The address of an HSM. */
export const HsmAddress = t.strict({
  hsmId: HsmIdCodec,
  availabilityZone: AvailabilityZoneCodec,
  eniIp: t.string,
})
export type HsmAddress = t.TypeOf<typeof HsmAddress>

/** All active faults, and the addresses of the HSMs. Each service applies its own faults. */
export const FaultState = t.strict({ faults: t.readonlyArray(Fault), hsms: t.readonlyArray(HsmAddress) })
export type FaultState = t.TypeOf<typeof FaultState>

/** Sets the faults of a service until the next call. */
const FAULT_METHODS = { setFaults: { params: FaultState, result: Nothing } } as const
export type FaultMethods = typeof FAULT_METHODS

/** Every service in its own process serves these methods in addition to its own table. */
export const COMMON_METHODS = { ...HEALTH_METHODS, ...FAULT_METHODS, ...OBSERVE_METHODS } as const
export type CommonMethods = typeof COMMON_METHODS

/** The methods of a service that has scheduled tasks. All times are microseconds since 1970. */
const DUE_WORK_METHODS = {
  dueTime: {
    params: Nothing,
    result: struct({ nowMicros: t.number }, { nextDueMicros: t.number }),
  },
  forwardTo: {
    params: struct({ atMicros: t.number, aheadMicros: t.number }, { keepSessions: t.boolean }),
    result: t.strict({ done: t.readonlyArray(t.string) }),
  },
} as const
export type DueWorkMethods = typeof DUE_WORK_METHODS

/** The methods of an hsm-node in its own process, for the operator. */
export const HSM_NODE_METHODS = {
  ...LOG_METHODS,
  ...STORED_LOG_METHODS,
  describe: { params: Nothing, result: t.strict({ hsms: t.readonlyArray(HsmDescription) }) },
  keyHandles: {
    params: struct({ hsmId: HsmIdCodec }, { among: t.readonlyArray(t.number) }),
    result: t.strict({ handles: t.readonlyArray(t.number) }),
  },
  quorumTokens: { params: OneHsm, result: t.strict({ tokens: t.readonlyArray(HeldToken) }) },
  /** Checks a password without a login. This is safe, because only the operator can call it. */
  loginState: {
    params: t.strict({ hsmId: HsmIdCodec, username: t.string, role: Role, password: t.string }),
    result: t.exact(t.partial({ state: LoginState })),
  },
  ...FAULT_METHODS,
  crashHsm: { params: OneHsm, result: Known },
  restartHsm: { params: OneHsm, result: Known },
  /** Simulates a power failure of the whole hsm-node. Its process keeps running, and responds to the operator. */
  crash: { params: Nothing, result: Nothing },
  restart: { params: Nothing, result: Nothing },
  /** Applies an irreversible fault to an HSM. */
  harmHsm: { params: t.strict({ fault: Fault }), result: Nothing },
} as const
export type HsmNodeMethods = typeof HSM_NODE_METHODS

const ClusterSummary = struct(
  {
    clusterId: ClusterIdCodec,
    state: t.string,
    hsmType: t.string,
    mode: t.string,
    availabilityZones: t.readonlyArray(AvailabilityZoneCodec),
    hsms: t.readonlyArray(struct({ ...HsmAddress.type.props, state: t.string }, { stateMessage: t.string })),
  },
  { restoringBackupId: t.string },
)
export type ClusterSummary = t.TypeOf<typeof ClusterSummary>

/** The methods of the client proxy, for the operator. */
export const PROXY_METHODS = {
  ...CALL_METHODS,
  ...FEED_METHODS,
  ...REFUSAL_METHODS,
  ...RECORDING_METHODS,
  ...PROFILE_METHODS,
  ...HOLD_METHODS,
  ...LOG_METHODS,
  ...CLIENT_SETTINGS_METHODS,
  followCluster: CONTROL_METHODS.followCluster,
  /** `isFollowing`: the caller polls, and accepts checks of programs that are a second old. */
  traffic: { params: t.partial({ isFollowing: t.boolean }), result: ProxyTraffic },
  clientClusters: { params: Nothing, result: t.strict({ tools: t.readonlyArray(ToolClusters) }) },
  /** The HSMs to which the proxy has no working connection. */
  disconnectedHsms: { params: Nothing, result: t.strict({ hsmIds: t.readonlyArray(HsmIdCodec) }) },
  /** The problems of the key usage log. */
  logProblems: { params: Nothing, result: t.strict({ problems: t.readonlyArray(LogProblem) }) },
  /** Makes every PKCS#11 program lose the state that `what` names, and returns the number of programs. */
  lose: { params: t.strict({ what: ProgramLoss }), result: t.strict({ programs: t.number }) },
} as const
export type ProxyMethods = typeof PROXY_METHODS

/** `delayed`: the new HSM waits for `slow-join` or the real time scale. `complete`: the old HSM is gone. */
const HsmReplacement = t.strict({
  successor: HsmAddress,
  stage: t.keyof({ running: null, delayed: null, complete: null }),
})
export type HsmReplacement = t.TypeOf<typeof HsmReplacement>

/** The methods of the controller, for the operator. */
export const CONTROLLER_METHODS = {
  ...LOG_METHODS,
  ...DUE_WORK_METHODS,
  clusters: {
    params: Nothing,
    result: t.strict({
      position: t.number,
      clusters: t.readonlyArray(ClusterSummary),
      problems: t.readonlyArray(LogProblem),
    }),
  },
  customerCa: CONTROL_METHODS.customerCa,
  verifyBackups: CONTROL_METHODS.verifyBackups,
  /** Starts to replace an HSM, unless its replacement has already begun. */
  replaceHsm: { params: OneHsm, result: HsmReplacement },
  hsmReplacement: { params: OneHsm, result: HsmReplacement },
  ...BACKUP_METHODS,
  /** Updates the controller's view of the HSMs, which is otherwise as old as its last poll. */
  pollHsms: { params: Nothing, result: Nothing },
  /** Discards all feed messages of all HSMs. */
  loseFeed: { params: Nothing, result: Nothing },
} as const
export type ControllerMethods = typeof CONTROLLER_METHODS

/**
 * The size of one HSM's audit log: the number of `records` from sequence number 0 on, the length of their texts, and
 * the times of the first and last.
 */
export const AuditStream = t.strict({
  clusterId: ClusterIdCodec,
  hsmId: HsmIdCodec,
  records: t.number,
  textBytes: t.number,
  firstMicros: t.number,
  lastMicros: t.number,
})
export type AuditStream = t.TypeOf<typeof AuditStream>

/** The methods for reading the audit log. */
export const AUDIT_READER_METHODS = {
  audit,
  auditStreams: { params: Nothing, result: t.strict({ streams: t.readonlyArray(AuditStream) }) },
} as const
export type AuditReaderMethods = typeof AUDIT_READER_METHODS

/** The methods of the audit sink, for the operator. */
export const AUDIT_METHODS = { ...AUDIT_READER_METHODS, auditHeads, auditRepairs, sinkPositions } as const
export type AuditMethods = typeof AUDIT_METHODS

/** The methods of the region that the operator offers unchanged to its own clients. */
export const FORWARDED_REGION_METHODS = {
  ...FILE_METHODS,
  ...AWS_CALL_METHODS,
  ...ALARM_METHODS,
  ...CHART_METHODS,
  ...VOLUME_METHODS,
  endpointCa: CONTROL_METHODS.endpointCa,
} as const

/** The methods of the region, for the operator. */
export const REGION_METHODS = {
  ...FORWARDED_REGION_METHODS,
  ...DUE_WORK_METHODS,
  ...LOG_METHODS,
  ...LOG_STATUS_METHODS,
  ...FIXTURE_METHODS,
  ...FIGURE_METHODS,
  ...RECORDING_METHODS,
  ...PROFILE_METHODS,
  ...HOLD_METHODS,
  ...REFUSAL_METHODS,
  ...FEED_METHODS,
  awsPrograms: { params: Nothing, result: t.strict({ programs: t.readonlyArray(AwsProgram) }) },
  /** Expires the role sessions that were issued so far. */
  expireCredentials: { params: Nothing, result: Nothing },
} as const
export type RegionMethods = typeof REGION_METHODS
