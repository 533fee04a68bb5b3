import type { HsmId } from '../identifiers.ts'
import { isLaneTaken, restorableFrom } from './backups.ts'
import { type Cluster, type ControlPlane, hasContent, type Hsm, hsmsOf, isMember } from './cluster.ts'
import { isIdTaken, placeBeside } from './decide-create-hsm.ts'
import { decideTypeChangeReport } from './decide-type-change.ts'
import { type Decision, facts, nothingNew } from './decision.ts'
import type * as M from './messages.ts'
import { mayBeRetired, targetType } from './type-change.ts'

type ReportOf<Type extends M.ClusterReport['type']> = Extract<M.ClusterReport, { type: Type }>
type HsmReport = Extract<M.ClusterReport, { hsmId: HsmId }>
type ClusterWideReport = Exclude<M.ClusterReport, HsmReport>

/**
 * The margin by which the version is raised. HSMs and clients ignore older memberships, and some may have a newer one than the polled HSM.
 */
const VERSION_LEAD = 1000

const membershipWith = ({ clusterId, membership }: Cluster, hsmId: HsmId): M.ClusterEvent => ({
  type: 'MembershipChanged',
  clusterId,
  version: membership.version + 1,
  members: [...membership.members, hsmId],
})

const membershipWithout = ({ clusterId, membership }: Cluster, hsmId: HsmId): M.ClusterEvent => ({
  type: 'MembershipChanged',
  clusterId,
  version: membership.version + 1,
  members: membership.members.filter((member) => member !== hsmId),
})

/** The first HSM is a member as soon as it exists; the others once they have content. */
const provisioned = (report: ReportOf<'RecordHsmProvisioning'>, cluster: Cluster, hsm: Hsm): Decision => {
  const { at, clusterId, hsmId, serialNumber, identityKey, certificates } = report
  if (hsm.state !== 'CREATE_IN_PROGRESS' || hsm.serialNumber !== undefined) return nothingNew
  const event: M.ClusterEvent = { type: 'HsmProvisioned', clusterId, hsmId, serialNumber, identityKey }
  if (hsm.origin === 'backup') return facts(at, event)
  return facts(at, { ...event, certificates }, membershipWith(cluster, hsmId))
}

const restored = (
  { at, clusterId, hsmId, backupId, joinsLater }: ReportOf<'RecordRestore'>,
  cluster: Cluster,
  hsm: Hsm,
): Decision => {
  const isWaiting = hsm.state === 'CREATE_IN_PROGRESS' && hsm.serialNumber !== undefined && hsm.origin === 'backup'
  if (!isWaiting || hsm.restoredFrom !== undefined) return nothingNew
  const event: M.ClusterEvent = { type: 'HsmRestored', clusterId, hsmId, backupId }
  return joinsLater === true ? facts(at, event) : facts(at, event, membershipWith(cluster, hsmId))
}

/** The deletion of the HSM that the new one replaces begins in the same decision. */
const created = ({ at, clusterId, hsmId }: ReportOf<'CompleteHsmCreation'>, cluster: Cluster, hsm: Hsm): Decision => {
  if (hsm.state !== 'CREATE_IN_PROGRESS' || !hasContent(hsm) || !isMember(cluster, hsmId)) return nothingNew
  const event: M.ClusterEvent = { type: 'HsmCreated', clusterId, hsmId }
  const old = hsm.replaces === undefined ? undefined : cluster.hsms[hsm.replaces]
  return old === undefined || old.state === 'DELETE_IN_PROGRESS'
    ? facts(at, event)
    : facts(at, event, { type: 'HsmDeletionStarted', clusterId, hsmId: old.hsmId })
}

/** A replacement does not fail, because no customer would delete it and try again. */
const failed = (
  { at, clusterId, hsmId, reason }: ReportOf<'FailHsmCreation'>,
  cluster: Cluster,
  hsm: Hsm,
): Decision => {
  if (hsm.state !== 'CREATE_IN_PROGRESS' || hsm.isReplacement === true) return nothingNew
  const event: M.ClusterEvent = { type: 'HsmCreationFailed', clusterId, hsmId, reason }
  return isMember(cluster, hsmId) ? facts(at, event, membershipWithout(cluster, hsmId)) : facts(at, event)
}

/** True if the HSM became DEGRADED after it was ACTIVE. It may recover or be replaced. */
const isUnwell = ({ state, creationFailed }: Hsm): boolean => state === 'DEGRADED' && creationFailed !== true

const dismissed = ({ at, hsmId }: ReportOf<'DismissHsm'>, cluster: Cluster, hsm: Hsm): Decision => {
  if (hsm.state !== 'DELETE_IN_PROGRESS' || !isMember(cluster, hsmId)) return nothingNew
  return facts(at, membershipWithout(cluster, hsmId))
}

/**
 * Gives a replacement a new address. It keeps the old one in a type change ("Migrating from hsm1.medium to hsm2m.medium"), if the old HSM
 * was still being created, or if the subnet is full.
 */
const newInterface = (
  { clusterId, replacementId, eniId }: ReportOf<'ReplaceHsm'>,
  plane: ControlPlane,
  cluster: Cluster,
  hsm: Hsm,
): ReadonlyArray<M.ClusterEvent> => {
  const keepsAddress = targetType(cluster) !== undefined || hsm.state === 'CREATE_IN_PROGRESS'
  const place = keepsAddress ? undefined : placeBeside(plane, cluster, hsm, eniId)
  if (place === undefined) return []
  const { availabilityZone: _zone, subnetId: _subnet, ...networkInterface } = place
  return [{ type: 'HsmInterfaceAssigned', clusterId, hsmId: replacementId, ...networkInterface }]
}

/** Replaces an HSM by a new one, provided that another HSM or a backup has the content. */
const replaced = (report: ReportOf<'ReplaceHsm'>, plane: ControlPlane, cluster: Cluster, hsm: Hsm): Decision => {
  const { at, clusterId, hsmId, replacementId, lane } = report
  // An HSM that breaks during its creation has no keys that the others lack.
  const isComing = hsm.state === 'CREATE_IN_PROGRESS'
  const mayGo = isUnwell(hsm) || isComing || mayBeRetired(cluster, hsm)
  if (!mayGo || isIdTaken(plane, replacementId) || isLaneTaken(plane, cluster, lane)) return nothingNew
  const others = hsmsOf(cluster).filter((other) => other.hsmId !== hsmId)
  if (!isComing && others.some(({ state }) => state === 'CREATE_IN_PROGRESS')) return nothingNew
  const origin = cluster.phase === 'UNINITIALIZED' ? 'first' : 'backup'
  if (origin === 'backup' && restorableFrom(cluster) === undefined && !others.some(hasContent)) return nothingNew
  const hsmType = targetType(cluster)
  const event: M.ClusterEvent = {
    type: 'HsmReplacementStarted',
    clusterId,
    hsmId,
    replacementId,
    lane,
    origin,
    ...(hsmType === undefined ? {} : { hsmType }),
  }
  const dismissal = isMember(cluster, hsmId) ? [membershipWithout(cluster, hsmId)] : []
  return facts(at, event, ...newInterface(report, plane, cluster, hsm), ...dismissal)
}

const decideOnHsm = (report: HsmReport, plane: ControlPlane, cluster: Cluster): Decision => {
  const { at, clusterId, hsmId } = report
  if (report.type === 'RecordDecommission') {
    const isLeft = cluster.gone[hsmId]?.decommissioned === false
    return isLeft ? facts(at, { type: 'HsmDecommissioned', clusterId, hsmId }) : nothingNew
  }
  const hsm = cluster.hsms[hsmId]
  // A backup belongs to the cluster, so it is recorded even if its HSM has been deleted.
  if (report.type === 'RecordBackup') {
    if (cluster.backups.some(({ backupId }) => backupId === report.backupId)) return nothingNew
    const { backupId, size, digest, position, counts } = report
    return facts(at, {
      type: 'BackupTaken',
      clusterId,
      hsmId,
      backupId,
      size,
      digest,
      position,
      ...(counts && { counts }),
    })
  }
  if (hsm === undefined) return nothingNew
  switch (report.type) {
    case 'RecordHsmProvisioning':
      return provisioned(report, cluster, hsm)
    case 'RecordRestore':
      return restored(report, cluster, hsm)
    case 'EnrolHsm': {
      const isWaiting = hsm.state === 'CREATE_IN_PROGRESS' && hasContent(hsm) && !isMember(cluster, hsmId)
      return isWaiting ? facts(at, membershipWith(cluster, hsmId)) : nothingNew
    }
    case 'CompleteHsmCreation':
      return created(report, cluster, hsm)
    case 'FailHsmCreation':
      return failed(report, cluster, hsm)
    case 'RecordActivation':
      return cluster.phase === 'INITIALIZED' ? facts(at, { type: 'ClusterActivated', clusterId, hsmId }) : nothingNew
    case 'RecordHandOver': {
      const isLeaving = hsm.state === 'DELETE_IN_PROGRESS' || targetType(cluster) !== undefined
      return isLeaving && !hsm.handedOver ? facts(at, { type: 'HsmHandedOver', clusterId, hsmId }) : nothingNew
    }
    case 'DismissHsm':
      return dismissed(report, cluster, hsm)
    case 'CompleteHsmDeletion': {
      const mayGo = hsm.state === 'DELETE_IN_PROGRESS' && !isMember(cluster, hsmId)
      return mayGo ? facts(at, { type: 'HsmDeleted', clusterId, hsmId }) : nothingNew
    }
    case 'ReportHsmDegraded': {
      const { reason } = report
      return hsm.state === 'ACTIVE' ? facts(at, { type: 'HsmDegraded', clusterId, hsmId, reason }) : nothingNew
    }
    case 'ReportHsmRecovered':
      return isUnwell(hsm) ? facts(at, { type: 'HsmRecovered', clusterId, hsmId }) : nothingNew
    case 'ReplaceHsm':
      return replaced(report, plane, cluster, hsm)
  }
}

const decideOnCluster = (report: ClusterWideReport, cluster: Cluster): Decision => {
  const { at, clusterId } = report
  const { phase, source } = cluster
  switch (report.type) {
    case 'CompleteClusterCreation':
      return phase === 'CREATE_IN_PROGRESS' ? facts(at, { type: 'ClusterCreated', clusterId }) : nothingNew
    case 'CompleteInitialization':
      if (phase !== 'INITIALIZE_IN_PROGRESS' || source !== undefined) return nothingNew
      return facts(at, { type: 'ClusterInitialized', clusterId })
    case 'CompleteClusterRestore':
      if (phase !== 'INITIALIZE_IN_PROGRESS' || source === undefined) return nothingNew
      return facts(at, { type: 'ClusterRestored', clusterId })
    case 'ReportNewerMembership': {
      const { version, members: known } = cluster.membership
      if (report.version <= version) return nothingNew
      // An ACTIVE HSM has joined, even if the log has lost that record.
      const active = hsmsOf(cluster).flatMap(({ hsmId, state }) => (state === 'ACTIVE' ? [hsmId] : []))
      const members = [...new Set([...known, ...active])]
      return facts(at, { type: 'MembershipChanged', clusterId, version: report.version + VERSION_LEAD, members })
    }
    case 'FailInitialization': {
      const { reason } = report
      if (phase !== 'INITIALIZE_IN_PROGRESS' || source !== undefined) return nothingNew
      return facts(at, { type: 'ClusterInitializationFailed', clusterId, reason })
    }
    case 'CompleteClusterDeletion':
      return phase === 'DELETE_IN_PROGRESS' ? facts(at, { type: 'ClusterDeleted', clusterId }) : nothingNew
    case 'CompleteHsmTypeChange':
    case 'FailHsmTypeChange':
      return decideTypeChangeReport(report, cluster)
  }
}

/** Reports may arrive late or more than once. An outdated report produces no events, and is never an error. */
export const decideReport = (report: M.ClusterReport, plane: ControlPlane): Decision => {
  const cluster = plane.clusters[report.clusterId]
  if (cluster === undefined) return nothingNew
  return 'hsmId' in report ? decideOnHsm(report, plane, cluster) : decideOnCluster(report, cluster)
}
