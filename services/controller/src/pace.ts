import type { ClusterId, HsmId } from '@hsmlab/domain'
import { allClusters, type Cluster, type ControlPlane, hasContent, hsmsOf } from '@hsmlab/domain/cluster'
import type { Fault } from '@hsmlab/operator-api'

/** Requests that delay or hasten the controller's steps. They are kept in memory only, so the operator repeats them after a restart. */
export type Pace = Readonly<{
  /** `slow-join`: a restored HSM does not become a member. */
  holdsJoins: boolean
  /** `slow-activation`: an activated cluster stays INITIALIZED. */
  holdsActivation: boolean
  /** `backup`: the number of backups that each cluster had when the fault began. Each cluster takes one more. */
  backupsBefore: ReadonlyMap<ClusterId, number> | undefined
  /** `hsmlab backup create`: the number of backups that each cluster must reach. */
  backupsWanted: ReadonlyMap<ClusterId, number>
  /** A cluster's transitions that began at or before this time have no minimum duration. */
  hurriedMicros: ReadonlyMap<ClusterId, number>
  /** The new HSMs to which the delay `join` applies. */
  delayedJoins: ReadonlyArray<HsmId>
}>

export const NORMAL_PACE: Pace = {
  holdsJoins: false,
  holdsActivation: false,
  backupsBefore: undefined,
  backupsWanted: new Map(),
  hurriedMicros: new Map(),
  delayedJoins: [],
}

/** The pace while exactly these faults are active. */
export const paceWith = (pace: Pace, faults: ReadonlyArray<Fault>, plane: ControlPlane): Pace => {
  const has = (name: Fault['fault']): boolean => faults.some(({ fault }) => fault === name)
  const counts = () => new Map(allClusters(plane).map(({ clusterId, backupsTaken }) => [clusterId, backupsTaken]))
  return {
    ...pace,
    holdsJoins: has('slow-join'),
    holdsActivation: has('slow-activation'),
    backupsBefore: has('backup') ? (pace.backupsBefore ?? counts()) : undefined,
  }
}

/** Adds an HSM if it joins others, and forgets the HSMs that have joined. */
export const paceWithJoin = (pace: Pace, added: HsmId, plane: ControlPlane): Pace => ({
  ...pace,
  delayedJoins: allClusters(plane)
    .flatMap((cluster) => (cluster.phase === 'ACTIVE' && hsmsOf(cluster).some(hasContent) ? hsmsOf(cluster) : []))
    .filter(
      ({ hsmId, state }) => state === 'CREATE_IN_PROGRESS' && (hsmId === added || pace.delayedJoins.includes(hsmId)),
    )
    .map(({ hsmId }) => hsmId),
})

export const isBackupRequested = (pace: Pace, { clusterId, phase, backupsTaken }: Cluster): boolean =>
  phase === 'ACTIVE' &&
  (pace.backupsBefore?.get(clusterId) === backupsTaken || backupsTaken < (pace.backupsWanted.get(clusterId) ?? 0))
