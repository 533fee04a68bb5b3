import { PASSWORD_ITERATIONS_DEFAULT } from '@hsmlab/crypto'
import type {
  HasBus,
  HasCertificateVerifier,
  HasClock,
  HasCryptoEngine,
  HasHardwareIssuer,
  HasLogger,
  HasRandom,
  MayTrace,
} from '@hsmlab/ports'
import type { PasswordCache } from '../operations/password-cache.ts'
import type { Capacity } from './capacity.ts'

export type HsmSettings = Readonly<{
  /** The number of PBKDF2 iterations for a stored password. */
  passwordIterations: number
  /** The interval between two comparisons of keys with a peer, in milliseconds. */
  syncPeriodMillis: number
  /** The type of the cluster's key: RSA as on CloudHSM, or EC where key generation must be fast. */
  clusterKey: 'rsa' | 'ec'
  /** The HSM takes a snapshot after this number of records. Default: 5000. */
  snapshotAfterRecords?: number | undefined
  /** The speed limits of each HSM. Without them it is as fast as the machine. */
  capacity?: Capacity | undefined
}>

export const DEFAULT_HSM_SETTINGS: HsmSettings = {
  passwordIterations: PASSWORD_ITERATIONS_DEFAULT,
  syncPeriodMillis: 1000,
  clusterKey: 'rsa',
}

/**
 * The manufacturer's key and AWS's key. Every backup key is derived from both, so HSMs of another manufacturer cannot decrypt a backup
 * ("AWS CloudHSM cluster backups").
 */
export type BackupAuthorities = Readonly<{ manufacturerKey: Uint8Array; awsKey: Uint8Array }>

export type HsmEnv = HasBus &
  HasClock &
  HasRandom &
  HasLogger &
  HasCryptoEngine &
  HasCertificateVerifier &
  HasHardwareIssuer &
  MayTrace &
  Readonly<{
    settings: HsmSettings
    backupAuthorities: BackupAuthorities
    /** HSMs can share it, and it can outlive them. */
    passwordCache: PasswordCache
    /** The raw Ed25519 public key of the instance's TLS listener, which the cluster's key certifies. */
    listenerKey?: Uint8Array | undefined
    /** Decides whether the next call fails because of the fault `backup`. */
    failsForBackup?: (() => boolean) | undefined
    /** False while a fault keeps the HSM from answering the controller, such as `pause-hsm`. */
    answersPoll?: (() => boolean) | undefined
  }>
