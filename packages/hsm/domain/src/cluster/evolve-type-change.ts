import type { Cluster } from './cluster.ts'
import type * as M from './messages.ts'
import { targetType, type TypeChange, typeOfHsm } from './type-change.ts'

type EventOf<Type extends M.ClusterEvent['type']> = Extract<M.ClusterEvent, { type: Type }>

const withTypeChange = (cluster: Cluster, change: Partial<TypeChange>): Cluster =>
  cluster.typeChange === undefined ? cluster : { ...cluster, typeChange: { ...cluster.typeChange, ...change } }

export const typeChangeStarted = (cluster: Cluster, event: EventOf<'HsmTypeChangeStarted'>, at: number): Cluster => ({
  ...cluster,
  stateMessage: undefined,
  typeChange: {
    from: cluster.hsmType,
    to: event.hsmType,
    startedAt: at,
    underWay: 'MODIFY_IN_PROGRESS',
    since: at,
  },
})

/** Rolling back a failed change loses nothing, because writes were blocked. Rolling back a completed change discards later writes. */
export const rollbackStarted = (
  cluster: Cluster,
  { reason }: EventOf<'HsmTypeRollbackStarted'>,
  at: number,
): Cluster => {
  const hadSucceeded = cluster.typeChange?.underWay === undefined
  const { incarnation = 0 } = cluster
  return withTypeChange(
    { ...cluster, stateMessage: reason, ...(hadSucceeded ? { incarnation: incarnation + 1 } : {}) },
    { underWay: 'ROLLBACK_IN_PROGRESS', since: at },
  )
}

/** After a rollback, no further rollback is possible. A new backup is due, because the newest one has the abandoned type. */
export const typeChanged = (cluster: Cluster): Cluster => {
  const hsmType = targetType(cluster) ?? cluster.hsmType
  return cluster.typeChange?.underWay === 'ROLLBACK_IN_PROGRESS'
    ? { ...cluster, hsmType, typeChange: undefined, backupDue: true }
    : withTypeChange({ ...cluster, hsmType }, { underWay: undefined })
}

/** Remembers a backup of an HSM of the old type. Writes are blocked during the change, so it has the content of all HSMs. */
export const backedUpBefore = (cluster: Cluster, { hsmId, backupId }: EventOf<'BackupTaken'>): Cluster => {
  const { typeChange } = cluster
  const source = cluster.hsms[hsmId]
  const isOld = source !== undefined && typeOfHsm(cluster, source) === typeChange?.from
  return isOld && typeChange?.underWay !== undefined ? withTypeChange(cluster, { backupId }) : cluster
}

/** Restarts the time limit for the next HSM. */
export const hsmChanged = (cluster: Cluster, at: number): Cluster =>
  cluster.typeChange?.underWay === undefined ? cluster : withTypeChange(cluster, { since: at })
