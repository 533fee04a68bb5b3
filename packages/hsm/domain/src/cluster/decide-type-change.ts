import * as E from 'fp-ts/lib/Either.js'
import { DAY_MICROS } from '@hsmlab/base'
import { type Cluster, type ControlPlane, hsmsOf, stateOf } from './cluster.ts'
import { type Decision, facts, findCluster, forbids, nothingNew } from './decision.ts'
import { HSM_TYPES } from './hsm-types.ts'
import type * as M from './messages.ts'
import { mustChange, rollbackBackup, rollbackExpiration } from './type-change.ts'

type ChangeHsmType = Extract<M.ClusterRequest, { type: 'ChangeHsmType' }>
type TypeChangeReport = Extract<M.ClusterReport, { type: 'CompleteHsmTypeChange' | 'FailHsmTypeChange' }>

/** The change needs room for one additional HSM ("Migrating from hsm1.medium to hsm2m.medium"). */
const CHANGING_HSMS_MAX = 27
const UNUSED_DAYS_MAX = 7
/** A cluster that has been unused for this long needs no client (the same page). */
const EXEMPT_AFTER_DAYS = 14

/** A new version of the membership with the same members, because its limited-write flag has changed. */
const membershipAgain = ({ clusterId, membership }: Cluster): M.ClusterEvent => ({
  type: 'MembershipChanged',
  clusterId,
  version: membership.version + 1,
  members: membership.members,
})

const preconditionMissing = (command: ChangeHsmType, cluster: Cluster): M.ClusterRejection | undefined => {
  const { at, clusterId, hsmType, isInUse } = command
  const { successor } = HSM_TYPES[cluster.hsmType] ?? {}
  if (successor !== hsmType) return { _tag: 'HsmTypeChangeUnsupported', from: cluster.hsmType, to: hsmType }
  const count = hsmsOf(cluster).length
  if (count > CHANGING_HSMS_MAX) return { _tag: 'HsmCountForbids', clusterId, count, limit: CHANGING_HSMS_MAX }
  // Only a client can have activated the cluster.
  const unusedDays = isInUse ? 0 : (at - cluster.since) / DAY_MICROS
  const isUnused = unusedDays > UNUSED_DAYS_MAX && unusedDays < EXEMPT_AFTER_DAYS
  return isUnused ? { _tag: 'ClusterUnused', clusterId, days: UNUSED_DAYS_MAX } : undefined
}

/** ModifyCluster with a different HsmType. It starts a change, or rolls back a change that began less than a day ago. */
export const decideChangeHsmType = (command: ChangeHsmType, plane: ControlPlane): Decision => {
  const { at, clusterId, hsmType } = command
  const found = findCluster(plane, command)
  if (E.isLeft(found)) return found
  const cluster = found.right
  const { typeChange } = cluster
  if (HSM_TYPES[hsmType] === undefined) {
    return E.left({ _tag: 'HsmTypeUnknown', hsmType, known: Object.keys(HSM_TYPES) })
  }
  if (stateOf(cluster) !== 'ACTIVE') return forbids(cluster, 'ModifyCluster')
  if (hsmType === cluster.hsmType) return nothingNew
  if (typeChange?.from === hsmType) {
    if (at >= rollbackExpiration(typeChange)) return E.left({ _tag: 'HsmTypeRollbackExpired', clusterId, hsmType })
    if (rollbackBackup(cluster) === undefined && hsmsOf(cluster).length > 0) {
      return E.left({ _tag: 'HsmTypeRollbackImpossible', clusterId, hsmType, backupId: typeChange.backupId })
    }
    return facts(at, { type: 'HsmTypeRollbackStarted', clusterId }, membershipAgain(cluster))
  }
  const missing = preconditionMissing(command, cluster)
  if (missing !== undefined) return E.left(missing)
  return facts(at, { type: 'HsmTypeChangeStarted', clusterId, hsmType }, membershipAgain(cluster))
}

/** Reports about a change that has completed or is being rolled back produce no events. */
export const decideTypeChangeReport = (report: TypeChangeReport, cluster: Cluster): Decision => {
  const { at, clusterId } = report
  const underWay = cluster.typeChange?.underWay
  if (report.type === 'FailHsmTypeChange') {
    const { reason } = report
    if (underWay !== 'MODIFY_IN_PROGRESS') return nothingNew
    return facts(at, { type: 'HsmTypeRollbackStarted', clusterId, reason }, membershipAgain(cluster))
  }
  const hsms = hsmsOf(cluster)
  const isThrough = hsms.every((hsm) => hsm.state !== 'CREATE_IN_PROGRESS' && !mustChange(cluster, hsm))
  if (underWay === undefined || !isThrough) return nothingNew
  return facts(at, { type: 'HsmTypeChanged', clusterId }, membershipAgain(cluster))
}
