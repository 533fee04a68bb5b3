import { DAY_MICROS } from '@hsmlab/event-sourcing'
import type { BackupId } from '../identifiers.ts'
import type { Cluster, ClusterBackup, Hsm } from './cluster.ts'

/** "Migrating from hsm1.medium to hsm2m.medium": counted from the start of the change. */
const ROLLBACK_MICROS_MAX = DAY_MICROS

/** A cluster's HSMs give way to HSMs of another type, one after the other, or have done so. */
export type TypeChange = Readonly<{
  from: string
  to: string
  startedAt: number
  /** `undefined`: it has come to its end. */
  underWay: 'MODIFY_IN_PROGRESS' | 'ROLLBACK_IN_PROGRESS' | undefined
  /** When the last HSM had changed, or the whole began. */
  since: number
  /** The newest backup that an HSM of the old type gave during the change: the others come, and go back, with it. */
  backupId?: BackupId | undefined
}>

export const rollbackExpiration = ({ startedAt }: TypeChange): number => startedAt + ROLLBACK_MICROS_MAX

/** An HSM that came during a change may be of another type than its cluster. */
export const typeOfHsm = (cluster: Pick<Cluster, 'hsmType'>, hsm: Pick<Hsm, 'hsmType'>): string =>
  hsm.hsmType ?? cluster.hsmType

/** The type that HSMs are to have; `undefined`: as they are. */
export const targetType = ({ typeChange }: Pick<Cluster, 'typeChange'>): string | undefined => {
  if (typeChange?.underWay === undefined) return undefined
  return typeChange.underWay === 'MODIFY_IN_PROGRESS' ? typeChange.to : typeChange.from
}

export const isChangingForward = ({ typeChange }: Pick<Cluster, 'typeChange'>): boolean =>
  typeChange?.underWay === 'MODIFY_IN_PROGRESS'

/** What HSMs of the old type held: without it there is no way back. */
export const rollbackBackup = ({ backups, typeChange }: Cluster): ClusterBackup | undefined =>
  backups.find(({ backupId, state }) => backupId === typeChange?.backupId && state === 'READY')

/** A change that is under way takes the content of its HSMs from this backup. */
export const isNeededForChange = (cluster: Cluster, backupId: BackupId): boolean =>
  targetType(cluster) !== undefined && cluster.typeChange?.backupId === backupId

/** Still of the other type, or on its way out when the cluster turned back. */
export const mustChange = (cluster: Cluster, hsm: Hsm): boolean => {
  const target = targetType(cluster)
  return target !== undefined && (typeOfHsm(cluster, hsm) !== target || hsm.handedOver)
}

/**
 * Its clients are gone, and a backup of it is there; of the new type it needs none, for nothing is taken back from it. One
 * that was on its way when the cluster turned back never had clients.
 */
export const mayBeRetired = (cluster: Cluster, hsm: Hsm): boolean => {
  if (!mustChange(cluster, hsm) || hsm.state === 'DELETE_IN_PROGRESS') return false
  if (hsm.state === 'CREATE_IN_PROGRESS') return true
  return hsm.handedOver && (hsm.backedUp || typeOfHsm(cluster, hsm) !== cluster.typeChange?.from)
}
