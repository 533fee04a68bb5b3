import * as E from 'fp-ts/lib/Either.js'
import type { BackupId } from '../identifiers.ts'
import { isSharedByPolicy } from './backup-policy.ts'
import { findBackup, lineageOf } from './backups.ts'
import type { ClusterBackup, ControlPlane } from './cluster.ts'
import type * as M from './messages.ts'

type CreateCluster = Extract<M.ClusterRequest, { type: 'CreateCluster' }>

/**
 * A backup of hsm1.medium, which is always FIPS, can also be restored to hsm2m.medium, but not vice versa ("AWS CloudHSM cluster modes").
 */
const fits = (from: M.HsmKind, to: M.HsmKind): boolean =>
  from.mode === to.mode && (from.hsmType === to.hsmType || from.hsmType === 'hsm1.medium')

/**
 * A backup of another account is usable through its resource policy or an AWS RAM share, until its owner deletes it ("Working with shared
 * backups").
 */
const mayUse = ({ account, source }: CreateCluster, backup: ClusterBackup | undefined): backup is ClusterBackup =>
  backup?.state === 'READY' && (source?.isSharedThroughRam === true || isSharedByPolicy(backup, account))

/** The backup that the command names, if the caller may create a cluster from it. */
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

/** The data that a new cluster inherits from its source backup, or `undefined` if it has no source. */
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
