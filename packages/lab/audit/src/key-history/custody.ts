import type { BackupEnd } from '../keys/backups.ts'
import type { Reference } from '../keys/reference.ts'

/** All times are microseconds since 1970, on the Region's clock. */

/** `key` is a handle. The label of a session key is empty. */
export type KeyName = Readonly<{ key: string; label: string }>

/** One key in a cluster or in a backup, with the HSM users who may use it there. */
export type HeldKey = KeyName & Readonly<{ owner: string; sharedWith: ReadonlyArray<string> }>

/** `account` and `region` are missing if the controller's log is unreadable. */
export type ClusterHolder = HeldKey &
  Readonly<{
    clusterId: string
    account?: string
    region?: string
    hsms: ReadonlyArray<string>
    /** The users whose share has ended, but is still valid on an HSM that has missed this. */
    staleShares?: ReadonlyArray<string>
    /** Set if the cluster has no HSM. Its next HSM gets the key from this backup. */
    fromBackup?: string
    /** Set if the key was deleted, but `hsms` have not received the deletion. */
    isDeleted?: true
  }>

/** A KMS key or one of its replicas. `principals` are those to which its policy allows any action, under any condition. */
export type KmsHolder = Readonly<{
  arn: string
  account: string
  principals: ReadonlyArray<string>
  grantees: ReadonlyArray<string>
}>

/** `wrappingKey` is missing for a read in the clear. */
export type KeyExport = KeyName &
  Readonly<{
    clusterId: string
    atMicros: number
    reference: Reference
    by: string
    count: number
    wrappingKey?: KeyName
  }>

/** The value came from outside, or can be derived again from another key. */
export type KeySource = Readonly<{
  how: 'imported' | 'unwrapped' | 'derived'
  atMicros: number
  reference: Reference
  by: string
  through?: KeyName
}>

export type BackupHolder = BackupEnd &
  Readonly<{
    backupId: string
    clusterId: string
    account: string
    region: string
    state: string
    takenAtMicros: number
    /** The other accounts that may restore it. `*` is every account. */
    sharedWithAccounts: ReadonlyArray<string>
    /** Its bytes are missing or altered. This is checked only for a key that no HSM has. */
    isDamaged?: true
    /** `null` if the content of the backup is unknown, so that it may contain the key. */
    keys: ReadonlyArray<HeldKey> | null
  }>

/** Who could have the value of a key now. The lists are complete only if `unknown` is empty. */
export type Custody = Readonly<{
  kmsKeys: ReadonlyArray<KmsHolder>
  clusters: ReadonlyArray<ClusterHolder>
  sources: ReadonlyArray<KeySource>
  /** Oldest first, as are the backups. */
  exports: ReadonlyArray<KeyExport>
  backups: ReadonlyArray<BackupHolder>
  /** A sentence for each thing that could not be read or was not recorded. */
  unknown: ReadonlyArray<string>
}>
