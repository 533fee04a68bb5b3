import * as E from 'fp-ts/lib/Either.js'
import { backupArn } from './backup-arn.ts'
import { policyProblem } from './backup-policy.ts'
import type { BackupRequest } from './backup-messages.ts'
import type { ControlPlane } from './cluster.ts'
import { findOwnBackup, findOwnBackupIn } from './decide-backups.ts'
import { type Decision, facts, nothingNew } from './decision.ts'

type RequestOf<Type extends BackupRequest['type']> = Extract<BackupRequest, { type: Type }>

export const putResourcePolicy = (command: RequestOf<'PutResourcePolicy'>, plane: ControlPlane): Decision => {
  const { at, backupId, policy } = command
  const found = findOwnBackupIn(plane, command, 'READY')
  if (E.isLeft(found)) return found
  const why = policyProblem(policy, backupArn(found.right))
  if (why !== undefined) return E.left({ _tag: 'ResourcePolicyInvalid', why })
  return facts(at, { type: 'ResourcePolicyPut', clusterId: found.right.clusterId, backupId, policy })
}

export const promoteResourcePolicy = (command: RequestOf<'PromoteResourcePolicy'>, plane: ControlPlane): Decision => {
  const { at, backupId } = command
  const found = findOwnBackupIn(plane, command, 'READY')
  if (E.isLeft(found)) return found
  const { clusterId, policy, isPolicyPromoted } = found.right
  if (policy === undefined) return E.left({ _tag: 'ResourcePolicyNotFound', backupId })
  return isPolicyPromoted === true ? nothingNew : facts(at, { type: 'ResourcePolicyPromoted', clusterId, backupId })
}

/** Clusters that were created under the policy are not affected. */
export const deleteResourcePolicy = (command: RequestOf<'DeleteResourcePolicy'>, plane: ControlPlane): Decision => {
  const { at, backupId } = command
  const found = findOwnBackup(plane, command)
  if (E.isLeft(found)) return found
  if (found.right.policy === undefined) return E.left({ _tag: 'ResourcePolicyNotFound', backupId })
  return facts(at, { type: 'ResourcePolicyDeleted', clusterId: found.right.clusterId, backupId })
}
