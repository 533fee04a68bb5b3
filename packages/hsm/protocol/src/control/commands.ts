import * as t from 'io-ts'
import { Base64Codec, struct } from '@hsmlab/base'
import { AvailabilityZoneCodec, BackupIdCodec, ClusterIdCodec, CommandIdCodec, HsmIdCodec } from '@hsmlab/domain'

/**
 * The commands from the controller to an hsm-node, inside their channel. Requests and replies are rows of the session
 * frame (`encodeRequests`, `encodeReplies`; `session` is 0). Bodies are canonical JSON. Every command is idempotent: a
 * repetition gets the same answer.
 */
export const CONTROL_OPERATION = {
  provisionHsm: 64,
  installClusterCertificate: 65,
  takeBackup: 66,
  readBackup: 67,
  writeBackup: 68,
  restoreBackup: 69,
  installMembership: 70,
  describeHsm: 71,
  describeHsmNode: 72,
  handOverHsm: 73,
  decommissionHsm: 74,
  zeroizeHsm: 75,
  takeInHsm: 76,
  /** A message from the hsm-node to the controller. It needs no answer. */
  notification: 95,
} as const

/** Bytes of a backup in one `readBackup` or `writeBackup`: with base64 it fits into a frame, and is encoded in a few milliseconds. */
export const BACKUP_CHUNK_SIZE_MAX = 196_608
/** The largest backup of one HSM: 16,666 keys of the largest kind and 1,024 users stay below. Deleted keys fill the rest. */
export const BACKUP_SIZE_MAX = 134_217_728

/**
 * The states of an HSM, as its hsm-node reports them.
 * - `provisioned`: blank except for its identity. The first HSM of a cluster has the cluster key and waits for its certificate; later ones
 *   wait for a backup.
 * - `initialized`: the cluster certificate is installed, and the PRECO waits for activation (first HSM only).
 * - `restored`: a backup is restored, and the HSM waits for a membership.
 * - `joining`: runs an anti-entropy round before it serves clients.
 * - `serving`: accepts clients.
 * - `draining`: has handed over its keys, and no longer accepts clients.
 * - `stopped`: its log cannot be opened or written. This is retried, and no data is lost.
 * - `failed`: its storage is damaged. It must be replaced.
 * - `zeroized`: its keys are destroyed. It must be replaced.
 * The first HSM of a cluster accepts clients from `initialized` on. `activated` shows whether the PRECO password was changed.
 */
export const HsmCondition = t.keyof({
  provisioned: null,
  initialized: null,
  restored: null,
  joining: null,
  serving: null,
  draining: null,
  stopped: null,
  failed: null,
  zeroized: null,
})
export type HsmCondition = t.TypeOf<typeof HsmCondition>

export const HsmDescription = struct(
  {
    hsmId: HsmIdCodec,
    condition: HsmCondition,
    /** The default password of the PRECO `admin` was changed, by `cluster activate` or before the backup. */
    activated: t.boolean,
    /** Number of events on its log. */
    position: t.number,
    membershipVersion: t.number,
    /** Token keys and users, and the digest of `keyDigest`. */
    keys: t.number,
    users: t.number,
    digest: Base64Codec,
    /** The highest position of each peer's log that this HSM has processed. */
    lag: t.record(t.string, t.number),
  },
  {
    /** Missing while the log is not open. */
    clusterId: ClusterIdCodec,
    /** The reason for `stopped`, `failed` or `zeroized`. */
    reason: t.string,
    /** True if the HSM is stopped because it cannot write its log. */
    isDiskFull: t.boolean,
    /** The number of answered client requests since the start; missing while the HSM takes no clients. */
    served: t.number,
    /** The numbers of client sessions and session keys; missing while no log is open. */
    sessions: t.number,
    sessionKeys: t.number,
    /** The key handles that the HSM has used or reserved, and its tombstones; missing while no log is open. */
    handlesUsed: t.number,
    deletedKeys: t.number,
    /** The HSM has found that its backup exceeds `BACKUP_SIZE_MAX`. */
    isBackupTooLarge: t.boolean,
    /** Missing if no user is locked. `hasAdmin`: this HSM has an unlocked admin, who can set a new password. */
    lockedUsers: t.readonlyArray(t.strict({ username: t.string, role: t.string, hasAdmin: t.boolean })),
  },
)
export type HsmDescription = t.TypeOf<typeof HsmDescription>

/**
 * The certificates by which a user verifies the first HSM of a cluster before initialization, as PEM ("Verify the
 * identity …").
 */
export const IdentityCertificates = t.strict({
  clusterCsr: t.string,
  hsmCertificate: t.string,
  awsHardwareCertificate: t.string,
  manufacturerHardwareCertificate: t.string,
})
export type IdentityCertificates = t.TypeOf<typeof IdentityCertificates>

const Nothing = t.strict({})
const One = { commandId: CommandIdCodec, hsmId: HsmIdCodec }

/** Describes a backup: `digest` is the SHA-256 of its bytes, `size` its length in bytes, `position` the log position it covers. */
const BackupFacts = { backupId: BackupIdCodec, size: t.number, digest: Base64Codec }

/** Request and reply of every control operation. */
export const CONTROL_OPERATIONS = {
  /**
   * Creates an HSM with its directory, log and identity. With `first`, also creates the cluster's key, masking key, PRECO and app_user, and
   * returns the certificates. The HSM accepts only memberships signed with `controllerKey` (Ed25519).
   */
  provisionHsm: {
    request: t.strict({
      ...One,
      clusterId: ClusterIdCodec,
      lane: t.number,
      availabilityZone: AvailabilityZoneCodec,
      eniIp: t.string,
      hsmType: t.string,
      mode: t.keyof({ FIPS: null, NON_FIPS: null }),
      first: t.boolean,
      controllerKey: Base64Codec,
    }),
    reply: struct({ serialNumber: t.string, identityKey: Base64Codec }, { certificates: IdentityCertificates }),
  },
  /** PEM texts; the controller has verified them, the HSM checks that the certified key is its own. */
  installClusterCertificate: {
    request: t.strict({ ...One, certificate: t.string, trustAnchor: t.string }),
    reply: Nothing,
  },
  /** Encrypts the HSM's content; the hsm-node keeps the bytes until it has been read, replaced by a newer one or restarted. */
  takeBackup: {
    request: t.strict({ ...One, backupId: BackupIdCodec }),
    reply: struct({ ...BackupFacts, position: t.number }, { counts: t.strict({ keys: t.number, users: t.number }) }),
  },
  readBackup: {
    request: t.strict({ hsmId: HsmIdCodec, backupId: BackupIdCodec, offset: t.number }),
    reply: t.strict({ bytes: Base64Codec }),
  },
  /** Chunks come in order of offset; writing one again changes nothing. */
  writeBackup: {
    request: t.strict({ hsmId: HsmIdCodec, backupId: BackupIdCodec, offset: t.number, bytes: Base64Codec }),
    reply: Nothing,
  },
  /** The HSM checks size and digest of the uploaded backup, decrypts it and restores it. */
  restoreBackup: { request: t.strict({ ...One, ...BackupFacts }), reply: Nothing },
  /** `document` is the canonical JSON of a `Membership`. A version older than the installed one is ignored. */
  installMembership: {
    request: t.strict({ ...One, document: t.string, signature: Base64Codec }),
    reply: Nothing,
  },
  describeHsm: { request: t.strict({ hsmId: HsmIdCodec }), reply: HsmDescription },
  describeHsmNode: { request: Nothing, reply: t.strict({ hsms: t.readonlyArray(HsmDescription) }) },
  /** Stops serving clients and copies missing keys to the peers. The reply comes after that. */
  handOverHsm: { request: t.strict(One), reply: t.strict({ position: t.number }) },
  /** Makes the HSM copy the keys of `from`, a removed member that will be decommissioned. */
  takeInHsm: {
    request: t.strict({
      ...One,
      from: t.strict({ hsmId: HsmIdCodec, availabilityZone: AvailabilityZoneCodec }),
    }),
    reply: Nothing,
  },
  /**
   * Destroys the HSM's keys and removes it from service permanently. An unknown HSM counts as already decommissioned. With
   * `awaitsAudit`, the HSM is `unready` until the audit sink has its last record, or until the wait for the sink has timed out.
   */
  decommissionHsm: { request: struct(One, { awaitsAudit: t.boolean }), reply: Nothing },
  /** Destroys the sealing keys; the log stays verifiable. */
  zeroizeHsm: { request: t.strict(One), reply: Nothing },
} as const
export type ControlOperationName = keyof typeof CONTROL_OPERATIONS
export type ControlRequestOf<Name extends ControlOperationName> = t.TypeOf<(typeof CONTROL_OPERATIONS)[Name]['request']>
export type ControlReplyOf<Name extends ControlOperationName> = t.TypeOf<(typeof CONTROL_OPERATIONS)[Name]['reply']>

/**
 * Why an hsm-node refuses a command.
 * - `unknownHsm`: it has no HSM with that id.
 * - `wrongCondition`: the HSM's state does not allow the command; `message` has the reason.
 * - `unready`: retry later (the peers do not respond, or the HSM has not caught up).
 * - `damaged`: the storage or backup failed verification.
 * - `malformed`: the command is unknown.
 */
const ControlRefusalCode = t.keyof({
  unknownHsm: null,
  wrongCondition: null,
  unready: null,
  damaged: null,
  malformed: null,
})
/** The body of a reply with a `ckr` other than 0. */
export const ControlRefusal = t.strict({ code: ControlRefusalCode, message: t.string })
export type ControlRefusal = t.TypeOf<typeof ControlRefusal>

/**
 * Tells the controller that an HSM has changed. The message may be lost, because the controller also polls
 * `describeHsmNode`.
 */
export const ControlNotification = t.strict({
  hsmId: HsmIdCodec,
  what: t.keyof({ activated: null, failed: null, returned: null }),
})
export type ControlNotification = t.TypeOf<typeof ControlNotification>

/** The description of a stopped HSM has a reason, but no counters. */
export const isRunning = ({ condition }: HsmDescription): boolean =>
  condition !== 'stopped' && condition !== 'failed' && condition !== 'zeroized'
