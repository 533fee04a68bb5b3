import * as E from 'fp-ts/lib/Either.js'
import { withCluster } from './describe-cluster.ts'
import type { ClusterId } from '@hsmlab/domain'
import { toApiOutcome, invalid, type OperationHandler } from './outcome.ts'
import { retentionDays } from './retention.ts'

/** ModifyCluster with a `BackupRetentionPolicy`. */
const modifyBackupRetention: OperationHandler<'ModifyCluster'> = async (controller, accountRegion, input) => {
  const days = retentionDays(input.BackupRetentionPolicy)
  if (E.isLeft(days)) return days
  if (days.right === undefined) return invalid('Specify the BackupRetentionPolicy or the HsmType to change.')
  const request = { clusterId: input.ClusterId as ClusterId, backupRetentionDays: days.right }
  return toApiOutcome(await controller.modifyBackupRetention(accountRegion, request), withCluster(controller))
}

/** AWS does not document changing the HSM type and the retention in one request. One change could fail after the other was applied. */
export const modifyCluster: OperationHandler<'ModifyCluster'> = async (controller, accountRegion, input) => {
  const hsmType = input.HsmType
  if (hsmType === undefined) return modifyBackupRetention(controller, accountRegion, input)
  if (input.BackupRetentionPolicy !== undefined) {
    return invalid('Change the HsmType and the BackupRetentionPolicy in two requests.')
  }
  const request = { clusterId: input.ClusterId as ClusterId, hsmType }
  return toApiOutcome(await controller.changeHsmType(accountRegion, request), withCluster(controller))
}
