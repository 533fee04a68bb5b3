import * as E from 'fp-ts/lib/Either.js'
import type { BackupId } from '@hsmlab/domain'
import { type BackupReport, neededBackups } from '@hsmlab/domain/cluster'
import { copyBackup, describeBackupFailure } from './backups.ts'
import type { ControllerEnv, ControllerIdentity } from './controller-env.ts'
import type { ControllerLog } from './controller-log.ts'
import type { BackupStep } from './plan-backups.ts'
import type { StepOutcome } from './step-runner.ts'
import type { Vault } from './vault.ts'

type Tools = Readonly<{ env: ControllerEnv; identity: ControllerIdentity; log: ControllerLog; vault: Vault }>

/** If the controller dies before this removes the bytes, the next `openVault` removes them. */
export const forgetUnneeded = async (
  { log, vault }: Pick<Tools, 'log' | 'vault'>,
  backupId: BackupId,
): Promise<void> => {
  // A failed removal is repeated by the next `openVault`.
  if (!neededBackups(log.durable().plane).has(backupId)) void (await vault.remove(backupId))
}

/** Copies, expires or deletes a backup, and records the result on the log. */
export const backupStepExecutor = ({
  env,
  identity,
  log,
  vault,
}: Tools): ((step: BackupStep) => Promise<StepOutcome>) => {
  const { logger } = env
  const dayMicros = identity.settings.backupDayMillis * 1000

  const submit = async (report: BackupReport): Promise<StepOutcome> => {
    const submitted = await log.submit(report)
    return E.isRight(submitted) ? 'done' : 'later'
  }

  const copy = async ({ clusterId, backupId }: BackupStep): Promise<StepOutcome> => {
    const backups = log.durable().plane.clusters[clusterId]?.backups ?? []
    const backup = backups.find((each) => each.backupId === backupId)
    if (backup?.copy === undefined) return 'later'
    // The copy has the same size and digest as its source.
    const copied = await copyBackup(vault, { ...backup, backupId: backup.copy.sourceBackup }, backupId)
    const report = { at: log.now(), clusterId, backupId }
    if (E.isRight(copied)) return submit({ type: 'CompleteBackupCopy', ...report })
    logger.log('warn', describeBackupFailure(copied.left), { step: 'copyBackup', clusterId, backupId })
    return copied.left._tag === 'BackupDamaged' ? submit({ type: 'FailBackupCopy', ...report }) : 'later'
  }

  const remove = async ({ clusterId, backupId }: BackupStep): Promise<StepOutcome> => {
    const deleted = await submit({ type: 'CompleteBackupDeletion', at: log.now(), clusterId, backupId })
    if (deleted === 'done') await forgetUnneeded({ log, vault }, backupId)
    return deleted
  }

  return async (step) => {
    const { clusterId, backupId } = step
    switch (step.kind) {
      case 'copyBackup':
        return copy(step)
      case 'expireBackup':
        return submit({ type: 'ExpireBackup', at: log.now(), clusterId, backupId, dayMicros })
      case 'deleteBackup':
        return remove(step)
    }
  }
}
