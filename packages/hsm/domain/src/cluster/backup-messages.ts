import type { Message, Tagged } from '@hsmlab/base'
import type { EventOf } from '@hsmlab/event-sourcing'
import type { BackupId, ClusterId } from '../identifiers.ts'
import type { BACKUP_EVENTS } from './codec.ts'
import type { BackupState, Tag, AccountRegion } from './messages.ts'

type Moment = Readonly<{ at: number }>
type OfCluster = Readonly<{ clusterId: ClusterId }>
/** `clusterId` is always the cluster that was backed up, even for a copy, which belongs to no cluster. */
type OfBackup = OfCluster & Readonly<{ backupId: BackupId }>
/** The length of a day for backups, in microseconds. Retention and recovery periods are counted in these days. */
type OfDays = Readonly<{ dayMicros: number }>

/** A taggable resource: a cluster or a backup (API Reference: TagResource, `ResourceId`). */
export type ResourceId = ClusterId | BackupId

/** Customer requests about backups, tags and resource policies, named as in the API. */
export type BackupRequest = Moment &
  AccountRegion &
  (
    | Message<'DeleteBackup', OfDays & { backupId: BackupId }>
    | Message<'RestoreBackup', { backupId: BackupId }>
    | Message<'ModifyBackupAttributes', { backupId: BackupId; neverExpires: boolean }>
    /** If `tags` is undefined, the copy gets the tags of the source. */
    | Message<
        'CopyBackupToRegion',
        { backupId: BackupId; copyId: BackupId; destinationRegion: string; tags: ReadonlyArray<Tag> | undefined }
      >
    /** ModifyCluster with a `BackupRetentionPolicy`. */
    | Message<'ModifyBackupRetention', OfCluster & { backupRetentionDays: number }>
    | Message<'TagResource', { resourceId: ResourceId; tags: ReadonlyArray<Tag> }>
    | Message<'UntagResource', { resourceId: ResourceId; keys: ReadonlyArray<string> }>
    | Message<'PutResourcePolicy', { backupId: BackupId; policy: string }>
    /** PromoteResourceShareCreatedFromPolicy of AWS RAM. */
    | Message<'PromoteResourcePolicy', { backupId: BackupId }>
    | Message<'DeleteResourcePolicy', { backupId: BackupId }>
  )

/** Reports about backups from the controller's background steps. Outdated and repeated reports change nothing. */
export type BackupReport = Moment &
  OfBackup &
  (
    | Message<'CompleteBackupCopy'>
    /** The source of the copy is damaged or deleted. */
    | Message<'FailBackupCopy'>
    | Message<'ExpireBackup', OfDays>
    | Message<'CompleteBackupDeletion'>
  )

export type BackupEvent = EventOf<typeof BACKUP_EVENTS>

export type BackupRejection =
  | Tagged<'BackupNotFound', { backupId: string }>
  | Tagged<'BackupStateForbids', { backupId: string; state: BackupState; operation: string }>
  /** The backup belongs to another account, and is not shared with the caller. */
  | Tagged<'BackupAccessDenied', { backupId: string }>
  | Tagged<'DestinationIsSource', { region: string }>
  | Tagged<'PartitionsDiffer', { region: string; destinationRegion: string }>
  | Tagged<'TagLimitExceeded', { limit: number }>
  | Tagged<'ResourcePolicyInvalid', { why: string }>
  | Tagged<'ResourcePolicyNotFound', { backupId: string }>
