import { DAY_MICROS } from '@hsmlab/base'
import type { BackupId } from '../identifiers.ts'
import type { Cluster, ClusterBackup, Hsm } from './cluster.ts'

/** The time in which a rollback is allowed, from the start of the change ("Migrating from hsm1.medium to hsm2m.medium"). */
const ROLLBACK_MICROS_MAX = DAY_MICROS

/** A running or completed replacement of a cluster's HSMs by HSMs of another type, one at a time. */
export type TypeChange = Readonly<{
  from: string
  to: string
  startedAt: number
  /** `undefined` once the change has completed. */
  underWay: 'MODIFY_IN_PROGRESS' | 'ROLLBACK_IN_PROGRESS' | undefined
  /** When the last HSM was replaced, or when the change began. */
  since: number
  /** The newest backup of an HSM of the old type during the change. New HSMs are restored from it, also in a rollback. */
  backupId?: BackupId | undefined
}>

export const rollbackExpiration = ({ startedAt }: TypeChange): number => startedAt + ROLLBACK_MICROS_MAX

/** An HSM that was created during a type change may have a different type than its cluster. */
export const typeOfHsm = (cluster: Pick<Cluster, 'hsmType'>, hsm: Pick<Hsm, 'hsmType'>): string =>
  hsm.hsmType ?? cluster.hsmType

/** The type to which the HSMs are changing, or `undefined` if no change is running. */
export const targetType = ({ typeChange }: Pick<Cluster, 'typeChange'>): string | undefined => {
  if (typeChange?.underWay === undefined) return undefined
  return typeChange.underWay === 'MODIFY_IN_PROGRESS' ? typeChange.to : typeChange.from
}

export const isChangingForward = ({ typeChange }: Pick<Cluster, 'typeChange'>): boolean =>
  typeChange?.underWay === 'MODIFY_IN_PROGRESS'

/** The backup of the old type, without which a rollback is impossible. */
export const rollbackBackup = ({ backups, typeChange }: Cluster): ClusterBackup | undefined =>
  backups.find(({ backupId, state }) => backupId === typeChange?.backupId && state === 'READY')

/** True if a running type change restores its HSMs from this backup. */
export const isNeededForChange = (cluster: Cluster, backupId: BackupId): boolean =>
  targetType(cluster) !== undefined && cluster.typeChange?.backupId === backupId

/** True if the HSM does not have the target type yet, or was already draining when the rollback began. */
export const mustChange = (cluster: Cluster, hsm: Hsm): boolean => {
  const target = targetType(cluster)
  return target !== undefined && (typeOfHsm(cluster, hsm) !== target || hsm.handedOver)
}

/**
 * True if the HSM has drained its clients and has been backed up. An HSM of the new type needs no backup, because a rollback discards its
 * content. An HSM that was still being created when the rollback began never had clients.
 */
export const mayBeRetired = (cluster: Cluster, hsm: Hsm): boolean => {
  if (!mustChange(cluster, hsm) || hsm.state === 'DELETE_IN_PROGRESS') return false
  if (hsm.state === 'CREATE_IN_PROGRESS') return true
  return hsm.handedOver && (hsm.backedUp || typeOfHsm(cluster, hsm) !== cluster.typeChange?.from)
}
