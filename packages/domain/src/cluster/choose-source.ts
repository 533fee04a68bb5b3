import * as E from 'fp-ts/lib/Either.js'
import type { BackupId } from '../identifiers.ts'
import { isSharedByPolicy } from './backup-policy.ts'
import { findBackup, lineageOf } from './backups.ts'
import type { ClusterBackup, ControlPlane } from './cluster.ts'
import type * as M from './messages.ts'

type CreateCluster = Extract<M.ClusterRequest, { type: 'CreateCluster' }>

/** "AWS CloudHSM cluster modes": hsm1.medium, which is always FIPS, fits hsm2m.medium too; never the other way round. */
const fits = (from: M.HsmKind, to: M.HsmKind): boolean =>
  from.mode === to.mode && (from.hsmType === to.hsmType || from.hsmType === 'hsm1.medium')

/**
 * Another account's backup: by its resource policy, or by a share of AWS RAM, as long as its owner has not deleted it
 * ("Working with shared backups").
 */
const mayUse = ({ account, source }: CreateCluster, backup: ClusterBackup | undefined): backup is ClusterBackup =>
  backup?.state === 'READY' && (source?.isSharedThroughRam === true || isSharedByPolicy(backup, account))

/** The backup that the command names, if the caller may have a cluster made from it. */
const findSource = (command: CreateCluster, plane: ControlPlane): E.Either<M.ClusterRejection, ClusterBackup> => {
  const { account, region, source } = command
  const backupId = source?.backupId ?? ('' as BackupId)
  const owner = source?.owner ?? { account, region }
  const known = findBackup(plane, backupId)
  const backup = known?.account === owner.account && known.region === owner.region ? known : undefined
  // A caller that may not use another account's backup does not learn whether it exists.
  if (owner.account !== account && !mayUse(command, backup)) return E.left({ _tag: 'BackupAccessDenied', backupId })
  const isHere = backup?.region === region && backup.state !== 'DELETED'
  if (!isHere) return E.left({ _tag: 'BackupNotFound', backupId })
  const { state } = backup
  if (state === 'READY') return E.right(backup)
  return E.left({ _tag: 'BackupStateForbids', backupId, state, operation: 'CreateCluster' })
}

/** What the new cluster has of the backup that it is to be made from; `undefined`: it begins with nothing. */
export const chooseSource = (
  command: CreateCluster,
  mode: M.ClusterMode,
  plane: ControlPlane,
): E.Either<M.ClusterRejection, M.ClusterSource | undefined> => {
  if (command.source === undefined) return E.right(undefined)
  const found = findSource(command, plane)
  if (E.isLeft(found)) return found
  const { backupId, clusterId, size, digest, hsmType } = found.right
  const from = { hsmType, mode: found.right.mode }
  const to = { hsmType: command.hsmType, mode }
  if (!fits(from, to)) return E.left({ _tag: 'BackupIncompatible', backupId, from, to })
  const origin = plane.clusters[clusterId]
  // Only an initialized cluster is ever backed up.
  if (origin?.certificate === undefined || origin.trustAnchor === undefined) {
    return E.left({ _tag: 'BackupNotFound', backupId })
  }
  const { certificate, trustAnchor } = origin
  return E.right({ backupId, size, digest, lineage: lineageOf(origin), certificate, trustAnchor })
}
