import type { ClusterId, HsmId } from '../identifiers.ts'
import { auditedKeyOf, type Cluster, type ClusterBackup, type ControlPlane, type GoneHsm, type Hsm } from './cluster.ts'
import { evolveBackup } from './evolve-backups.ts'
import { backedUpBefore, hsmChanged, rollbackStarted, typeChanged, typeChangeStarted } from './evolve-type-change.ts'
import type * as M from './messages.ts'
import { hostIn } from './network.ts'
import { typeOfHsm } from './type-change.ts'

type EventOf<Type extends M.ClusterEvent['type']> = Extract<M.ClusterEvent, { type: Type }>

const started = (event: EventOf<'ClusterCreationStarted'>, at: number): Cluster => ({
  clusterId: event.clusterId,
  account: event.account,
  region: event.region,
  createdAt: at,
  phase: 'CREATE_IN_PROGRESS',
  since: at,
  hsmType: event.hsmType,
  mode: event.mode,
  networkType: event.networkType,
  vpcId: event.vpcId,
  subnets: event.subnets,
  securityGroup: event.securityGroup,
  backupRetentionDays: event.backupRetentionDays,
  tags: event.tags,
  source: event.source,
  certificate: event.source?.certificate,
  trustAnchor: event.source?.trustAnchor,
  hsms: {},
  gone: {},
  lanes: [],
  membership: { version: 0, members: [] },
  backups: [],
  backupsTaken: 0,
  backupDue: false,
})

type NewHsm = Pick<Hsm, 'hsmId' | 'place' | 'lane' | 'origin' | 'hsmType' | 'isReplacement' | 'replaces'>

const freshHsm = ({ backupsTaken, incarnation }: Cluster, coming: NewHsm, at: number): Hsm => ({
  ...coming,
  createdAt: at,
  state: 'CREATE_IN_PROGRESS',
  since: at,
  backupsBefore: backupsTaken,
  handedOver: false,
  backedUp: false,
  incarnation,
})

const withHsm = (cluster: Cluster, hsm: Hsm): Cluster => ({ ...cluster, hsms: { ...cluster.hsms, [hsm.hsmId]: hsm } })

const changeHsm = (cluster: Cluster, hsmId: HsmId, change: Partial<Hsm>): Cluster => {
  const hsm = cluster.hsms[hsmId]
  return hsm === undefined ? cluster : withHsm(cluster, { ...hsm, ...change })
}

const inPhase = (cluster: Cluster, phase: M.ClusterPhase, at: number, stateMessage?: string): Cluster => ({
  ...cluster,
  phase,
  since: at,
  stateMessage,
})

/** Moves the HSM to `gone`. An uninitialized cluster loses its CSR with the HSM. */
const withoutHsm = (cluster: Cluster, hsmId: HsmId): Cluster => {
  const { [hsmId]: hsm, ...hsms } = cluster.hsms
  if (hsm === undefined) return cluster
  const { place, incarnation } = hsm
  const gone: GoneHsm = {
    hsmId,
    availabilityZone: place.availabilityZone,
    decommissioned: false,
    incarnation,
    identityKey: auditedKeyOf(cluster, hsm),
  }
  const identity = cluster.identity?.hsmId === hsmId ? undefined : cluster.identity
  return { ...cluster, hsms, gone: { ...cluster.gone, [hsmId]: gone }, identity }
}

const provisioned = (cluster: Cluster, event: EventOf<'HsmProvisioned'>): Cluster => {
  const { hsmId, serialNumber, identityKey, certificates } = event
  const known = changeHsm(cluster, hsmId, { serialNumber, identityKey })
  return certificates === undefined ? known : { ...known, identity: { hsmId, certificates } }
}

const creationStarted = (cluster: Cluster, event: EventOf<'HsmCreationStarted'>, at: number): Cluster => {
  const { hsmId, availabilityZone, subnetId, eniId, eniIp, eniIpV6, lane, origin } = event
  const place = { availabilityZone, subnetId, eniId, eniIp, eniIpV6 }
  return withHsm({ ...cluster, lanes: [...cluster.lanes, lane] }, freshHsm(cluster, { hsmId, place, lane, origin }, at))
}

/** A cluster whose HSM was restored from the source backup is due for a backup of its own. */
const created = (cluster: Cluster, hsmId: HsmId, at: number): Cluster => {
  const backupDue = cluster.backupDue || (cluster.source !== undefined && cluster.backupsTaken === 0)
  return changeHsm({ ...cluster, backupDue }, hsmId, { state: 'ACTIVE', since: at, stateMessage: undefined })
}

const replaced = (cluster: Cluster, event: EventOf<'HsmReplacementStarted'>, at: number): Cluster => {
  const old = cluster.hsms[event.hsmId]
  if (old === undefined) return cluster
  const { replacementId: hsmId, lane, origin, hsmType = old.hsmType } = event
  const { place, replaces } = old
  const fresh = freshHsm(cluster, { hsmId, place, lane, origin, hsmType, isReplacement: true, replaces }, at)
  return withHsm({ ...withoutHsm(cluster, event.hsmId), lanes: [...cluster.lanes, lane] }, fresh)
}

const interfaceAssigned = (cluster: Cluster, event: EventOf<'HsmInterfaceAssigned'>): Cluster => {
  const { hsmId, eniId, eniIp, eniIpV6 } = event
  const hsm = cluster.hsms[hsmId]
  return hsm === undefined ? cluster : withHsm(cluster, { ...hsm, place: { ...hsm.place, eniId, eniIp, eniIpV6 } })
}

const backedUp = (cluster: Cluster, event: EventOf<'BackupTaken'>, at: number): Cluster => {
  const { clusterId, backupId, hsmId, size, digest, position } = event
  const { account, region, mode } = cluster
  const number = cluster.backupsTaken + 1
  const source = cluster.hsms[hsmId]
  const hsmType = source === undefined ? cluster.hsmType : typeOfHsm(cluster, source)
  const backup: ClusterBackup = {
    backupId,
    clusterId,
    account,
    region,
    hsmType,
    mode,
    hsmId,
    size,
    digest,
    position,
    number,
    takenAt: at,
    state: 'READY',
    since: at,
    neverExpires: false,
    tags: [],
  }
  const backups = [...cluster.backups, backup]
  const known = { ...backedUpBefore(cluster, event), backups, backupsTaken: number, backupDue: false }
  return changeHsm(known, hsmId, { backedUp: source?.handedOver === true })
}

const decommissioned = (cluster: Cluster, hsmId: HsmId): Cluster => {
  const gone = cluster.gone[hsmId]
  if (gone === undefined) return cluster
  return { ...cluster, gone: { ...cluster.gone, [hsmId]: { ...gone, decommissioned: true } } }
}

type ClusterChange = Exclude<M.ClusterEvent, { type: 'ClusterCreationStarted' }>

const change = (cluster: Cluster, event: ClusterChange, at: number): Cluster => {
  switch (event.type) {
    case 'ClusterCreated':
      return inPhase(cluster, cluster.source === undefined ? 'UNINITIALIZED' : 'INITIALIZE_IN_PROGRESS', at)
    case 'ClusterRestored':
      return inPhase(cluster, 'ACTIVE', at)
    case 'HsmCreationStarted':
      return creationStarted(cluster, event, at)
    case 'HsmProvisioned':
      return provisioned(cluster, event)
    case 'HsmRestored':
      return changeHsm(cluster, event.hsmId, { restoredFrom: event.backupId })
    case 'MembershipChanged':
      return { ...cluster, membership: { version: event.version, members: event.members } }
    case 'HsmCreated':
      return hsmChanged(created(cluster, event.hsmId, at), at)
    case 'HsmCreationFailed':
      return changeHsm(cluster, event.hsmId, {
        state: 'DEGRADED',
        since: at,
        stateMessage: event.reason,
        creationFailed: true,
      })
    case 'HsmRecovered':
      return changeHsm(cluster, event.hsmId, { state: 'ACTIVE', since: at, stateMessage: undefined })
    case 'ClusterInitializationStarted': {
      const { certificate, trustAnchor } = event
      return { ...inPhase(cluster, 'INITIALIZE_IN_PROGRESS', at), certificate, trustAnchor }
    }
    case 'ClusterInitialized':
      return { ...inPhase(cluster, 'INITIALIZED', at), identity: undefined }
    case 'ClusterInitializationFailed':
      return { ...inPhase(cluster, 'UNINITIALIZED', at, event.reason), certificate: undefined, trustAnchor: undefined }
    case 'ClusterActivated':
      return { ...inPhase(cluster, 'ACTIVE', at), backupDue: true }
    case 'BackupTaken':
      return backedUp(cluster, event, at)
    case 'HsmDeletionStarted':
      return changeHsm(cluster, event.hsmId, { state: 'DELETE_IN_PROGRESS', since: at, stateMessage: undefined })
    case 'HsmHandedOver':
      return changeHsm(cluster, event.hsmId, { handedOver: true })
    case 'HsmDeleted':
      return withoutHsm(cluster, event.hsmId)
    case 'HsmDecommissioned':
      return decommissioned(cluster, event.hsmId)
    case 'HsmDegraded':
      return changeHsm(cluster, event.hsmId, { state: 'DEGRADED', since: at, stateMessage: event.reason })
    case 'HsmReplacementStarted':
      return replaced(cluster, event, at)
    case 'HsmInterfaceAssigned':
      return interfaceAssigned(cluster, event)
    case 'HsmRetirementScheduled':
      return changeHsm(cluster, event.replacementId, { isReplacement: true, replaces: event.hsmId })
    case 'LastHostKept':
      return cluster
    case 'ClusterDeletionStarted':
      return inPhase(cluster, 'DELETE_IN_PROGRESS', at)
    case 'ClusterDeleted':
      return inPhase(cluster, 'DELETED', at)
    case 'HsmTypeChangeStarted':
      return typeChangeStarted(cluster, event, at)
    case 'HsmTypeRollbackStarted':
      return rollbackStarted(cluster, event, at)
    case 'HsmTypeChanged':
      return typeChanged(cluster)
    default:
      return evolveBackup(cluster, event, at)
  }
}

/** Remembers the assigned address, so that the next HSM gets a different one. */
const lastHostAfter = (plane: ControlPlane, cluster: Cluster, event: ClusterChange): ControlPlane['lastHosts'] => {
  if (event.type === 'LastHostKept') return { ...plane.lastHosts, [event.subnetId]: event.lastHost }
  if (event.type !== 'HsmCreationStarted' && event.type !== 'HsmInterfaceAssigned') return plane.lastHosts
  const subnet = cluster.subnets.find(({ subnetId }) => subnetId === cluster.hsms[event.hsmId]?.place.subnetId)
  if (subnet === undefined) return plane.lastHosts
  const host = hostIn(subnet, event.eniIp)
  return host === undefined ? plane.lastHosts : { ...plane.lastHosts, [subnet.subnetId]: host }
}

const withCluster = (plane: ControlPlane, clusterId: ClusterId, cluster: Cluster): ControlPlane => ({
  ...plane,
  clusters: { ...plane.clusters, [clusterId]: cluster },
})

/** A total function: every fact in the log is applied without validation. */
export const evolveControlPlane = (plane: ControlPlane, { at, event }: M.ClusterFact): ControlPlane => {
  if (event.type === 'ClusterCreationStarted') return withCluster(plane, event.clusterId, started(event, at))
  const cluster = plane.clusters[event.clusterId]
  if (cluster === undefined) return plane
  const changed = change(cluster, event, at)
  return { ...withCluster(plane, event.clusterId, changed), lastHosts: lastHostAfter(plane, changed, event) }
}
