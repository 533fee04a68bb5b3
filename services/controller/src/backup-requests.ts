import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/base'
import {
  backupArn,
  backupsOf,
  type BackupRequest,
  type Cluster,
  type ClusterBackup,
  type ControlPlane,
  findBackup,
  findOwnBackup,
  findTagged,
  foreignBackups,
  isSharedByPolicy,
  type ResourceId,
  type Tag,
  type AccountRegion,
} from '@hsmlab/domain/cluster'
import type { BackupId, ClusterId } from '@hsmlab/domain'
import type { ControllerEnv, ControllerIdentity, SharedThroughRam } from './controller-env.ts'
import type { ControllerLog } from './controller-log.ts'
import { drawBackupId } from './draw-ids.ts'
import type { ControllerRefusal } from './refusal.ts'

type OfBackup = Readonly<{ backupId: BackupId }>
type Answer<A> = Promise<E.Either<ControllerRefusal, A>>

export type CopyBackupRequest = OfBackup &
  Readonly<{
    destinationRegion: string
    /** Default: the tags of the source. */
    tags?: ReadonlyArray<Tag> | undefined
  }>

/** Requests about backups, tags and resource policies, named as in the AWS CloudHSM API Reference. */
export interface BackupRequests {
  /** `own`: backups of this account and Region, and for a while deleted ones. `shared`: backups that AWS RAM shares with it. */
  readonly backups: (accountRegion: AccountRegion, which: 'own' | 'shared') => ReadonlyArray<ClusterBackup>
  readonly deleteBackup: (accountRegion: AccountRegion, request: OfBackup) => Answer<ClusterBackup>
  readonly restoreBackup: (accountRegion: AccountRegion, request: OfBackup) => Answer<ClusterBackup>
  readonly modifyBackupAttributes: (
    accountRegion: AccountRegion,
    request: OfBackup & Readonly<{ neverExpires: boolean }>,
  ) => Answer<ClusterBackup>
  /** Returns the copy while it is still being created. */
  readonly copyBackupToRegion: (accountRegion: AccountRegion, request: CopyBackupRequest) => Answer<ClusterBackup>
  /** ModifyCluster with a BackupRetentionPolicy. */
  readonly modifyBackupRetention: (
    accountRegion: AccountRegion,
    request: Readonly<{ clusterId: ClusterId; backupRetentionDays: number }>,
  ) => Answer<Cluster>
  readonly tags: (
    accountRegion: AccountRegion,
    resourceId: ResourceId,
  ) => E.Either<ControllerRefusal, ReadonlyArray<Tag>>
  readonly tagResource: (
    accountRegion: AccountRegion,
    request: Readonly<{ resourceId: ResourceId; tags: ReadonlyArray<Tag> }>,
  ) => Answer<void>
  readonly untagResource: (
    accountRegion: AccountRegion,
    request: Readonly<{ resourceId: ResourceId; keys: ReadonlyArray<string> }>,
  ) => Answer<void>
  readonly resourcePolicy: (
    accountRegion: AccountRegion,
    request: OfBackup,
  ) => E.Either<ControllerRefusal, string | undefined>
  readonly putResourcePolicy: (
    accountRegion: AccountRegion,
    request: OfBackup & Readonly<{ policy: string }>,
  ) => Answer<void>
  /** Lets the accounts that the policy names list the backup. */
  readonly promoteResourcePolicy: (accountRegion: AccountRegion, request: OfBackup) => Answer<void>
  /** Returns the deleted policy. */
  readonly deleteResourcePolicy: (accountRegion: AccountRegion, request: OfBackup) => Answer<string | undefined>
}

const backupIn = (plane: ControlPlane, backupId: BackupId): ClusterBackup => {
  const backup = findBackup(plane, backupId)
  invariant(backup !== undefined, 'the log has a backup for every command that it accepted')
  return backup
}

/** A request without its time, account and Region. */
type Unstamped<A = BackupRequest> = A extends unknown ? Omit<A, 'at' | keyof AccountRegion> : never

export const backupRequests = (
  { random }: Pick<ControllerEnv, 'random'>,
  { settings }: Pick<ControllerIdentity, 'settings'>,
  log: ControllerLog,
  sharedThroughRam: SharedThroughRam,
): BackupRequests => {
  const dayMicros = settings.backupDayMillis * 1000

  const submit = async <A>(
    { account, region }: AccountRegion,
    command: Unstamped,
    answer: (plane: ControlPlane) => A,
  ): Answer<A> => {
    const submitted = await log.submit({ ...command, at: log.now(), account, region })
    return E.isLeft(submitted) ? submitted : E.right(answer(submitted.right))
  }
  const nothing = (): void => undefined

  return {
    backups: (accountRegion, which) => {
      const { plane } = log.durable()
      const since = log.now() - settings.deletedShownMillis * 1000
      if (which === 'own') {
        return backupsOf(plane, accountRegion).filter((backup) => backup.state !== 'DELETED' || backup.since >= since)
      }
      return foreignBackups(plane, accountRegion).filter(
        (backup) =>
          sharedThroughRam(backupArn(backup), accountRegion.account) ||
          (backup.isPolicyPromoted === true && isSharedByPolicy(backup, accountRegion.account)),
      )
    },
    deleteBackup: (accountRegion, { backupId }) =>
      submit(accountRegion, { type: 'DeleteBackup', backupId, dayMicros }, (plane) => backupIn(plane, backupId)),
    restoreBackup: (accountRegion, { backupId }) =>
      submit(accountRegion, { type: 'RestoreBackup', backupId }, (plane) => backupIn(plane, backupId)),
    modifyBackupAttributes: (accountRegion, { backupId, neverExpires }) =>
      submit(accountRegion, { type: 'ModifyBackupAttributes', backupId, neverExpires }, (plane) =>
        backupIn(plane, backupId),
      ),
    copyBackupToRegion: (accountRegion, { backupId, destinationRegion, tags }) => {
      const copyId = drawBackupId(random)
      const command = { type: 'CopyBackupToRegion', backupId, copyId, destinationRegion, tags } as const
      return submit(accountRegion, command, (plane) => backupIn(plane, copyId))
    },
    modifyBackupRetention: (accountRegion, { clusterId, backupRetentionDays }) =>
      submit(accountRegion, { type: 'ModifyBackupRetention', clusterId, backupRetentionDays }, ({ clusters }) => {
        const cluster = clusters[clusterId]
        invariant(cluster !== undefined, 'the log has a cluster for every command that it accepted')
        return cluster
      }),
    tags: ({ account, region }, resourceId) => {
      const found = findTagged(log.durable().plane, { account, region, resourceId })
      return E.isLeft(found) ? found : E.right(found.right.tags)
    },
    tagResource: (accountRegion, { resourceId, tags }) =>
      submit(accountRegion, { type: 'TagResource', resourceId, tags }, nothing),
    untagResource: (accountRegion, { resourceId, keys }) =>
      submit(accountRegion, { type: 'UntagResource', resourceId, keys }, nothing),
    resourcePolicy: ({ account, region }, { backupId }) => {
      const found = findOwnBackup(log.durable().plane, { account, region, backupId })
      return E.isLeft(found) ? found : E.right(found.right.policy)
    },
    putResourcePolicy: (accountRegion, { backupId, policy }) =>
      submit(accountRegion, { type: 'PutResourcePolicy', backupId, policy }, nothing),
    promoteResourcePolicy: (accountRegion, { backupId }) =>
      submit(accountRegion, { type: 'PromoteResourcePolicy', backupId }, nothing),
    deleteResourcePolicy: (accountRegion, { backupId }) => {
      const policy = findBackup(log.speculative(), backupId)?.policy
      return submit(accountRegion, { type: 'DeleteResourcePolicy', backupId }, () => policy)
    },
  }
}
