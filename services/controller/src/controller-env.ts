import type { Either } from 'fp-ts/lib/Either.js'
import type { Ed25519KeyPair, X25519KeyPair } from '@hsmlab/crypto'
import type { AvailabilityZone } from '@hsmlab/domain'
import { DEFAULT_LIMITS, type Limits } from '@hsmlab/domain/cluster'
import type {
  Disk,
  DiskReplacement,
  HasBus,
  HasCertificateVerifier,
  HasClock,
  HasCryptoEngine,
  HasLogger,
  HasRandom,
  Strictness,
} from '@hsmlab/ports'

export type ControllerEnv = HasBus &
  HasClock &
  HasRandom &
  HasLogger &
  HasCryptoEngine &
  HasCertificateVerifier &
  Readonly<{
    /** The controller's log with its head file. Its lock keeps a second controller out. */
    disk: Disk
    /** If set, an interrupted repair of that log is completed first. */
    replacement?: DiskReplacement
    /** Backups, encrypted by the HSMs. */
    vault: Disk
    /** Whether the vault's disk has so little space that a write may fail. */
    isVaultLow?: () => boolean
  }>

/** Whether a resource share of AWS RAM lets an account use a backup of another one. */
export type SharedThroughRam = (backupArn: string, account: string) => boolean

/** The shortest time of each transition, in milliseconds. */
export type TransitionDelays = Readonly<{
  createCluster: number
  createHsm: number
  /** From CreateHsm to the backup for the new HSM. Later changes to users do not reach that HSM. */
  backUpForHsm: number
  /** Like `createHsm`, for the HSMs of `delayJoin`. */
  join: number
  initialize: number
  /** From `cluster activate` to the state ACTIVE. */
  activate: number
  deleteHsm: number
  deleteCluster: number
  /** For each HSM. */
  changeHsmType: number
}>

export type ControllerSettings = Readonly<{
  limits: Limits
  delays: TransitionDelays
  /** True: DescribeClusters reports UPDATE_IN_PROGRESS and DEGRADED. False: it reports ACTIVE instead. */
  showsTransitions: boolean
  /** Time between two `describeHsmNode` requests to an hsm-node. */
  pollMillis: number
  /** An HSM that does not respond for this long becomes DEGRADED. */
  silenceMillis: number
  /** If an HSM that is being deleted does not respond for this long, its handover is skipped, provided that other HSMs have its keys. */
  giveUpMillis: number
  /** A new HSM whose creation is blocked for this long becomes DEGRADED. */
  hindranceMillisMax: number
  /** An HSM that does not respond for this long is replaced. `undefined`: never. A broken HSM is replaced at once. */
  replaceAfterMillis: number | undefined
  /** Delays between attempts at a step: the first, the longest while the step is in progress, and the longest while it is refused. */
  retryMillis: Readonly<{ first: number; mostWaiting: number; most: number }>
  /** Timeouts for a command to an hsm-node, and for a query about its HSMs. */
  commandMillis: number
  describeMillis: number
  /** If one HSM takes longer than this to change its type, the whole cluster returns to the old type. */
  typeChangeMillisMax: number
  /** For this long, DescribeClusters shows a deleted cluster and DescribeBackups a deleted backup. */
  deletedShownMillis: number
  /** The length of a day for backups. It scales the daily schedule, the retention period and the recovery period. */
  backupDayMillis: number
}>

const MINUTE = 60_000

/** Transitions have no minimum time: they take milliseconds. */
export const DEFAULT_CONTROLLER_SETTINGS: ControllerSettings = {
  limits: DEFAULT_LIMITS,
  delays: {
    createCluster: 0,
    createHsm: 0,
    backUpForHsm: 0,
    join: 0,
    initialize: 0,
    activate: 0,
    deleteHsm: 0,
    deleteCluster: 0,
    changeHsmType: 0,
  },
  showsTransitions: true,
  pollMillis: 1000,
  silenceMillis: 3000,
  giveUpMillis: 30_000,
  hindranceMillisMax: 40_000,
  replaceAfterMillis: undefined,
  retryMillis: { first: 20, mostWaiting: 100, most: 5000 },
  commandMillis: 10_000,
  describeMillis: 2000,
  typeChangeMillisMax: 5 * MINUTE,
  deletedShownMillis: 60 * MINUTE,
  backupDayMillis: 24 * 60 * MINUTE,
}

/**
 * `--time-scale real`. AWS says only "several minutes". The times of CreateHsm, activation and DeleteHsm were measured on hsm2m.medium
 * (RadiumGu/pix-proxy-samples), where the backup for a new HSM was taken between 34 and 65 seconds after the request.
 */
export const REAL_TIME_CONTROLLER_SETTINGS: ControllerSettings = {
  ...DEFAULT_CONTROLLER_SETTINGS,
  delays: {
    createCluster: MINUTE,
    createHsm: 313_000,
    backUpForHsm: 50_000,
    join: 0,
    initialize: 2 * MINUTE,
    activate: 80_000,
    deleteHsm: 2 * MINUTE,
    deleteCluster: MINUTE,
    changeHsmType: 30 * MINUTE,
  },
  typeChangeMillisMax: 120 * MINUTE,
  hindranceMillisMax: 10 * MINUTE,
  replaceAfterMillis: 10 * MINUTE,
}

/** Long enough for the next command of a script that does not wait. */
const WINDOW_MILLIS = 5000

/** For strict mode: an activation and the join of a further HSM take a few seconds. On AWS, they take minutes. */
export const withOpenWindows = (settings: ControllerSettings, { enforces }: Strictness): ControllerSettings => ({
  ...settings,
  delays: {
    ...settings.delays,
    ...(enforces('early-hsm') && { activate: Math.max(settings.delays.activate, WINDOW_MILLIS) }),
    ...(enforces('change-during-join') && { join: WINDOW_MILLIS }),
  },
})

/** Limits that AWS raises on request, or that it did not enforce in the past. */
export type Allowances = Readonly<{
  /** HSMs of an account in a Region ("AWS CloudHSM quotas": adjustable); default: the limit in the settings. */
  hsmQuota?: number | undefined
  /** Allows new clusters of hsm1.medium, as before April 2025. */
  allowHsm1?: boolean | undefined
}>

export const withAllowances = (
  settings: ControllerSettings,
  { hsmQuota, allowHsm1 }: Allowances,
): ControllerSettings => ({
  ...settings,
  limits: {
    ...settings.limits,
    hsmsPerRegion: hsmQuota ?? settings.limits.hsmsPerRegion,
    allowsRetiredTypes: allowHsm1 === true,
  },
})

/** Shortens the day of backups, so that retention can be seen in a minute. `undefined` changes nothing. */
export const withBackupDay = (settings: ControllerSettings, backupDayMillis: number | undefined): ControllerSettings =>
  backupDayMillis === undefined ? settings : { ...settings, backupDayMillis }

/** The controller's keys, and those of its hsm-nodes. The caller stores them; none enters the log. */
export type ControllerIdentity = Readonly<{
  /** Signs memberships. */
  signingKey: Ed25519KeyPair
  /** Key of the control channels. Hsm-nodes accept no other. */
  controllerKey: X25519KeyPair
  /** Raw X25519 public key of each zone's hsm-node; no other is accepted. */
  hsmNodes: ReadonlyMap<AvailabilityZone, Uint8Array>
  /**
   * Starts the hsm-node of an additional zone, and returns its public key or the reason for the failure. If omitted, no zones can be added.
   */
  startHsmNode?: ((zone: AvailabilityZone) => Promise<Either<string, Uint8Array>>) | undefined
  /** 32 bytes. Authenticates the controller's log. */
  logMacKey: Uint8Array
  /** True only when the instance is created. */
  create: boolean
  settings: ControllerSettings
}>
