import { allClusters, type Cluster, type ControlPlane, findBackup, type Hsm, hsmsOf } from '@hsmlab/domain/cluster'
import type { LogProblem } from '@hsmlab/operator-api'

/** Whether the HSM is a replacement that was restored from a backup older than the failure, because no HSM had the cluster's content. */
const hasFallenBack = (plane: ControlPlane, cluster: Cluster, hsm: Hsm): boolean => {
  const { isReplacement, restoredFrom, backupsBefore, hsmType } = hsm
  const backup = isReplacement === true && restoredFrom !== undefined ? findBackup(plane, restoredFrom) : undefined
  if (backup === undefined) return false
  // A change of the HSM type restores from an earlier backup without loss, because it allows no writes meanwhile.
  const { typeChange } = cluster
  const isAfterChange =
    typeChange !== undefined && typeChange.underWay === undefined && hsm.createdAt > typeChange.since
  if (hsmType !== undefined && !isAfterChange) return false
  return backup.clusterId !== cluster.clusterId || backup.number <= backupsBefore
}

/** The clusters that have lost the storage of all their HSMs and run on an older backup, as problems for `status`. */
export const fallbackProblems = (plane: ControlPlane): ReadonlyArray<LogProblem> =>
  allClusters(plane).flatMap((cluster): ReadonlyArray<LogProblem> => {
    const hsm = hsmsOf(cluster).find((each) => hasFallenBack(plane, cluster, each))
    if (hsm === undefined) return []
    const message = `No HSM of ${cluster.clusterId} had intact storage, so ${hsm.hsmId} was restored from ${hsm.restoredFrom}. Keys and users that were created or changed after that backup are lost.
  If the old HSMs' logs are readable, this names them, with a TIME just before the failure: hsmlab replay --diff TIME
  To get them back, restore a copy of the data folder (under Compose, of all volumes), or start a new one from a saved state: hsmlab up --from FILE`
    return [{ log: hsm.hsmId, kind: 'history-damaged', message }]
  })
