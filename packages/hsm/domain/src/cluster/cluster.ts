import { type Base64, canonicalJson } from '@hsmlab/base'
import type { AvailabilityZone, BackupId, ClusterId, HsmId } from '../identifiers.ts'
import type { Networks } from '../network/networks.ts'
import type * as M from './messages.ts'
import type { TypeChange } from './type-change.ts'

export type Hsm = Readonly<{
  hsmId: HsmId
  place: M.HsmPlace
  lane: number
  createdAt: number
  state: M.HsmLifecycleState
  /** When the HSM entered this state, in wall microseconds. */
  since: number
  stateMessage?: string | undefined
  origin: M.HsmOrigin
  /** The HSM replaces another one automatically. No customer requested it. */
  isReplacement?: true | undefined
  /** The HSM that is deleted when this one becomes ACTIVE. */
  replaces?: HsmId | undefined
  /** The HSM's creation was abandoned. It is not a member, and can only be deleted. */
  creationFailed?: true | undefined
  /** The cluster's backup count when this HSM was created. If any HSM has content, this HSM must be restored from a later backup. */
  backupsBefore: number
  serialNumber?: string | undefined
  identityKey?: Base64 | undefined
  restoredFrom?: BackupId | undefined
  /** Progress of the deletion: the HSM has replicated its keys to its peers, and has then been backed up. */
  handedOver: boolean
  backedUp: boolean
  /** Set if the HSM was created during a type change, so that its type may differ from the cluster's. */
  hsmType?: string | undefined
  incarnation?: number | undefined
}>

/** AWS's `StateMessage` of an HSM whose creation failed (aws-samples/aws-cloudhsm-cloudformation-template, issue 17). */
export const CREATION_FAILED = 'HSM creation failed. Please delete this HSM and try again.'

/** A deleted or replaced HSM. Its hsm-node may still have its storage. */
export type GoneHsm = Readonly<{
  hsmId: HsmId
  availabilityZone: AvailabilityZone
  decommissioned: boolean
  /** Missing if the audit sink does not follow the HSM. */
  identityKey?: Hsm['identityKey']
  incarnation?: number | undefined
}>

export type ClusterBackup = M.Backup &
  M.AccountRegion &
  M.HsmKind &
  Readonly<{
    /** The cluster that was backed up. */
    clusterId: ClusterId
    /** The backup's number within its cluster, starting at 1. */
    number: number
    takenAt: number
    state: M.BackupState
    /** When the backup entered this state, in wall microseconds. */
    since: number
    /** In PENDING_DELETION: the time of the permanent deletion. */
    deletesAt?: number | undefined
    neverExpires: boolean
    tags: ReadonlyArray<M.Tag>
    /** The resource policy as its owner wrote it. */
    policy?: string | undefined
    /** The policy has become a standard share of AWS RAM, so the accounts that it names can list the backup. */
    isPolicyPromoted?: true | undefined
    /** Set only for a copy in another Region, which belongs to no cluster. */
    copy?: Readonly<{ copiedAt: number; sourceRegion: string; sourceBackup: BackupId }> | undefined
  }>

export type Cluster = M.AccountRegion &
  Readonly<{
    clusterId: ClusterId
    createdAt: number
    phase: M.ClusterPhase
    since: number
    stateMessage?: string | undefined
    hsmType: string
    mode: M.ClusterMode
    networkType: M.NetworkType
    vpcId: string
    subnets: ReadonlyArray<M.Subnet>
    securityGroup: string
    backupRetentionDays: number
    tags: ReadonlyArray<M.Tag>
    /** The certificates of the first HSM, until the cluster is initialized or loses that HSM. */
    identity?: Readonly<{ hsmId: HsmId; certificates: M.IdentityCertificateTexts }> | undefined
    /** Set from the start of the initialization. */
    certificate?: string | undefined
    trustAnchor?: string | undefined
    hsms: Readonly<Record<HsmId, Hsm>>
    gone: Readonly<Record<HsmId, GoneHsm>>
    /** All lanes ever assigned to HSMs. They are never reused, because a key handle consists of a lane and a counter. */
    lanes: ReadonlyArray<number>
    membership: Readonly<{ version: number; members: ReadonlyArray<HsmId> }>
    /** The backup from which the cluster was created. */
    source?: M.ClusterSource | undefined
    /** Oldest first. Includes the copies in other Regions. */
    backups: ReadonlyArray<ClusterBackup>
    /** The number of backups ever created, including deleted ones. */
    backupsTaken: number
    /** True after activation, which triggers a backup ("AWS CloudHSM cluster backups"). */
    backupDue: boolean
    typeChange?: TypeChange | undefined
    /** The number of times that the cluster was reset to an older backup. HSMs of an earlier incarnation must not replicate to it. */
    incarnation?: number | undefined
  }>

/** All clusters of all accounts and Regions. */
export type ControlPlane = Readonly<{
  clusters: Readonly<Record<ClusterId, Cluster>>
  /** The most recently assigned host number of each subnet. */
  lastHosts: Readonly<Record<string, number>>
  /** Set after the first change to a network. */
  networks?: Networks | undefined
  /** How far the Region's time is ahead of the machine's clock. Set after the clock was first moved. */
  aheadMicros?: number | undefined
}>

export const emptyControlPlane: ControlPlane = { clusters: {}, lastHosts: {} }

/** Sorts by creation time, because a map that was read from a snapshot has lost its insertion order. */
const byCreation =
  <A extends Readonly<{ createdAt: number }>>(idOf: (a: A) => string) =>
  (a: A, b: A): number =>
    a.createdAt - b.createdAt || (idOf(a) < idOf(b) ? -1 : 1)

export const hsmsOf = (cluster: Cluster): ReadonlyArray<Hsm> =>
  Object.values(cluster.hsms).sort(byCreation(({ hsmId }) => hsmId))

/** True if the HSM has the cluster's users and keys, as its first HSM or from a backup. */
export const hasContent = ({ origin, serialNumber, restoredFrom, creationFailed }: Hsm): boolean =>
  creationFailed !== true && (restoredFrom !== undefined || (origin === 'first' && serialNumber !== undefined))

/**
 * The state that DescribeClusters reports. AWS does not define UPDATE_IN_PROGRESS and DEGRADED. Here they mean that an ACTIVE cluster is
 * adding or removing HSMs, or has an unhealthy HSM. If `showsTransitions` is false, the cluster stays ACTIVE.
 */
export const stateOf = (cluster: Cluster, showsTransitions = true): M.ClusterState => {
  if (cluster.phase === 'ACTIVE' && cluster.typeChange?.underWay !== undefined) return cluster.typeChange.underWay
  if (cluster.phase !== 'ACTIVE' || !showsTransitions) return cluster.phase
  const states = new Set(hsmsOf(cluster).map(({ state }) => state))
  if (states.has('CREATE_IN_PROGRESS') || states.has('DELETE_IN_PROGRESS')) return 'UPDATE_IN_PROGRESS'
  return states.has('DEGRADED') ? 'DEGRADED' : 'ACTIVE'
}

/** The HSM that was created to take over from `hsmId`, unless it is being deleted. */
export const successorOf = (cluster: Cluster, hsmId: HsmId): Hsm | undefined =>
  hsmsOf(cluster).find(({ replaces, state }) => replaces === hsmId && state !== 'DELETE_IN_PROGRESS')

export const isMember = (cluster: Cluster, hsmId: HsmId): boolean => cluster.membership.members.includes(hsmId)

/** True from the end of a successful creation until the deletion starts. */
export const isInService = ({ state, creationFailed }: Hsm): boolean =>
  state === 'ACTIVE' || (state === 'DEGRADED' && creationFailed !== true)

/** The HSMs that clients use. An HSM joins the membership before it is ACTIVE, and leaves it after it has handed over its keys. */
export const servingHsmIds = (cluster: Cluster): ReadonlyArray<HsmId> =>
  hsmsOf(cluster).flatMap((hsm) => (isInService(hsm) || isMember(cluster, hsm.hsmId) ? hsm.hsmId : []))

export const allClusters = (plane: ControlPlane): ReadonlyArray<Cluster> =>
  Object.values(plane.clusters).sort(byCreation(({ clusterId }) => clusterId))

export const clustersOf = (plane: ControlPlane, { account, region }: M.AccountRegion): ReadonlyArray<Cluster> =>
  allClusters(plane).filter((cluster) => cluster.account === account && cluster.region === region)

/** The canonical JSON of a state. Two states are equal if and only if their texts are equal. */
export const canonicalControlPlane = (plane: ControlPlane): string => canonicalJson(plane)

/** The key that verifies an HSM's log, if the audit sink follows that HSM. It follows no HSM of an uninitialized cluster. */
export const auditedKeyOf = ({ trustAnchor }: Cluster, { identityKey }: Hsm): Hsm['identityKey'] =>
  trustAnchor === undefined ? undefined : identityKey
