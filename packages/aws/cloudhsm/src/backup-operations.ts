import * as E from 'fp-ts/lib/Either.js'
import type { BackupId } from '@hsmlab/domain'
import { type ClusterBackup, readBackupReference, type AccountRegion } from '@hsmlab/domain/cluster'
import type { AwsError } from '@hsmlab/aws-front'
import { describeBackup } from './describe-backup.ts'
import { toApiOutcome, invalid, type OperationHandler } from './outcome.ts'
import { describeRefusal } from './refusal.ts'
import { readTags } from './tags.ts'

const backupIdOf = (input: Readonly<{ BackupId: string }>): BackupId => input.BackupId as BackupId
const withBackup = (backup: ClusterBackup) => ({ Backup: describeBackup(backup) })

export const deleteBackup: OperationHandler<'DeleteBackup'> = async (controller, accountRegion, input) =>
  toApiOutcome(await controller.deleteBackup(accountRegion, { backupId: backupIdOf(input) }), withBackup)

export const restoreBackup: OperationHandler<'RestoreBackup'> = async (controller, accountRegion, input) =>
  toApiOutcome(await controller.restoreBackup(accountRegion, { backupId: backupIdOf(input) }), withBackup)

export const modifyBackupAttributes: OperationHandler<'ModifyBackupAttributes'> = async (
  controller,
  accountRegion,
  input,
) => {
  const request = { backupId: backupIdOf(input), neverExpires: input.NeverExpires }
  return toApiOutcome(await controller.modifyBackupAttributes(accountRegion, request), withBackup)
}

/** The response has no id of the copy. Clients find the copy with the filter `sourceBackupIds` in the destination Region. */
export const copyBackupToRegion: OperationHandler<'CopyBackupToRegion'> = async (controller, accountRegion, input) => {
  const tags = readTags(input.TagList)
  if (E.isLeft(tags)) return tags
  const copied = await controller.copyBackupToRegion(accountRegion, {
    backupId: backupIdOf(input),
    destinationRegion: input.DestinationRegion,
    tags: input.TagList === undefined ? undefined : tags.right,
  })
  return toApiOutcome(copied, ({ takenAt, clusterId, copy }) => ({
    DestinationBackup: {
      CreateTimestamp: takenAt,
      SourceBackup: copy?.sourceBackup,
      SourceCluster: clusterId,
      SourceRegion: copy?.sourceRegion,
    },
  }))
}

type Target = Readonly<{ arn: string; backupId: BackupId }>

/** Resource policies apply only to backups in the caller's own account and Region. */
const policyTarget = (
  { account, region }: AccountRegion,
  { ResourceArn: arn = '' }: Readonly<{ ResourceArn?: string | undefined }>,
): E.Either<AwsError, Target> => {
  const { backupId, owner } = readBackupReference(arn)
  if (!backupId.startsWith('backup-')) return invalid('ResourceArn must be the ARN of a backup.')
  const isOwn = owner?.account === account && owner.region === region
  return isOwn ? E.right({ arn, backupId }) : E.left(describeRefusal({ _tag: 'BackupAccessDenied', backupId: arn }))
}

export const getResourcePolicy: OperationHandler<'GetResourcePolicy'> = async (controller, accountRegion, input) => {
  const target = policyTarget(accountRegion, input)
  if (E.isLeft(target)) return target
  return toApiOutcome(controller.resourcePolicy(accountRegion, target.right), (policy) => ({ Policy: policy }))
}

export const putResourcePolicy: OperationHandler<'PutResourcePolicy'> = async (controller, accountRegion, input) => {
  const target = policyTarget(accountRegion, input)
  if (E.isLeft(target)) return target
  const { arn, backupId } = target.right
  const policy = input.Policy
  if (policy === undefined) return invalid('Policy must be given.')
  const put = await controller.putResourcePolicy(accountRegion, { backupId, policy })
  return toApiOutcome(put, () => ({ ResourceArn: arn, Policy: policy }))
}

/** Returns the deleted policy. */
export const deleteResourcePolicy: OperationHandler<'DeleteResourcePolicy'> = async (
  controller,
  accountRegion,
  input,
) => {
  const target = policyTarget(accountRegion, input)
  if (E.isLeft(target)) return target
  const deleted = await controller.deleteResourcePolicy(accountRegion, target.right)
  return toApiOutcome(deleted, (policy) => ({ ResourceArn: target.right.arn, Policy: policy }))
}
