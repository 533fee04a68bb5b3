import { awsCommand } from '@hsmlab/base'
import type { BackupId } from '@hsmlab/domain'
import {
  allClusters,
  type Cluster,
  type ClusterBackup,
  type ControlPlane,
  type Hsm,
  hsmsOf,
} from '@hsmlab/domain/cluster'
import type { LogProblem } from '@hsmlab/operator-api'
import type { HsmDescription } from '@hsmlab/protocol'
import { CONTROLLER_LOG } from './controller-fold.ts'

/*
 * Detects records that are missing from the controller's log after a repair, or after an older copy was restored. None of these conditions can
 * occur with a complete log.
 */

const RECOVERY_HINT =
  'To get it back, restore a copy of the data folder (under Compose, of all volumes), or start a new one from a saved state: hsmlab up --from FILE. To start over: hsmlab reset --stop'

const lacksCertificate = ({ phase, trustAnchor }: Cluster): boolean =>
  (phase === 'INITIALIZED' || phase === 'ACTIVE') && trustAnchor === undefined

/** Names the missing record that keeps clients from using an HSM that the log lists as ACTIVE. */
const lackOf = (cluster: Cluster, { state, identityKey }: Hsm): string | undefined => {
  if (state !== 'ACTIVE') return undefined
  if (lacksCertificate(cluster)) return "its cluster's certificate"
  return identityKey === undefined ? 'its identity key' : undefined
}

/** The cluster as customers see it: an HSM that no client can use is DEGRADED. */
export const withLogGaps = (cluster: Cluster): Cluster => {
  const hsmView = (hsm: Hsm): Hsm => {
    const lack = lackOf(cluster, hsm)
    const stateMessage = `No program can use this HSM: the controller's log has lost ${lack}.`
    return lack === undefined ? hsm : { ...hsm, state: 'DEGRADED', stateMessage }
  }
  return { ...cluster, hsms: Object.fromEntries(hsmsOf(cluster).map((hsm) => [hsm.hsmId, hsmView(hsm)])) }
}

const gapsOfCluster = (cluster: Cluster): ReadonlyArray<string> => {
  if (lacksCertificate(cluster)) return [`the certificate of ${cluster.clusterId}, so no program can use that cluster`]
  return hsmsOf(cluster).flatMap((hsm) => {
    const lack = lackOf(cluster, hsm)
    return lack === undefined ? [] : [`a record of ${hsm.hsmId} (${lack}), so no program can use that HSM`]
  })
}

const gapsOfHsm = (
  plane: ControlPlane,
  { hsmId, clusterId, membershipVersion }: HsmDescription,
): ReadonlyArray<string> => {
  if (clusterId === undefined) return []
  const cluster = plane.clusters[clusterId]
  if (cluster === undefined)
    return [`the creation of ${clusterId}, whose HSMs still run, so no program can use that cluster`]
  if (cluster.gone[hsmId] !== undefined) return []
  if (cluster.hsms[hsmId] === undefined)
    return [`the creation of ${hsmId}, which still runs, so no program can use that HSM`]
  const isAhead = cluster.hsms[hsmId].state === 'ACTIVE' && membershipVersion > cluster.membership.version
  return isAhead ? [`the newest list of the HSMs of ${clusterId}, so HSMs may fail to join or leave`] : []
}

/** The gaps as a problem for `status`. `running`: the HSMs as their hsm-nodes describe them. */
export const logGapProblems = (
  plane: ControlPlane,
  running: ReadonlyArray<HsmDescription>,
): ReadonlyArray<LogProblem> => {
  const gaps = new Set([
    ...allClusters(plane).flatMap(gapsOfCluster),
    ...running.flatMap((hsm) => gapsOfHsm(plane, hsm)),
  ])
  if (gaps.size === 0) return []
  const message = [...[...gaps].map((gap) => `The controller's log has lost ${gap}.`), `  ${RECOVERY_HINT}`].join('\n')
  return [{ log: CONTROLLER_LOG.name, kind: 'history-damaged', message }]
}

export const readyBackups = (plane: ControlPlane): ReadonlyArray<ClusterBackup> =>
  allClusters(plane).flatMap(({ backups }) => backups.filter(({ state }) => state === 'READY'))

/** Reports backups that the log lists as READY although their bytes are `damaged`, as a problem for `status`. */
export const lostBackupProblems = (plane: ControlPlane, damaged: ReadonlySet<BackupId>): ReadonlyArray<LogProblem> => {
  const lost = readyBackups(plane).flatMap(({ backupId }) => (damaged.has(backupId) ? [backupId] : []))
  if (lost.length === 0) return []
  const message = `These backups are damaged or missing on the disk, and cannot be restored: ${lost.join(', ')}.
  Delete each with: ${awsCommand('cloudhsmv2 delete-backup --backup-id ID')}. The controller takes a new one when you add an HSM.`
  return [{ log: CONTROLLER_LOG.name, kind: 'history-damaged', message }]
}
