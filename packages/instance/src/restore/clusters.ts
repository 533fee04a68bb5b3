import * as E from 'fp-ts/lib/Either.js'
import { type BackupComparison, isLiving } from '@hsmlab/audit'
import { awsCommand, countText } from '@hsmlab/base'
import type { ClusterId } from '@hsmlab/domain'
import {
  clustersOf,
  CREATION_FAILED,
  defaultVpc,
  homeZonesOf,
  hsmsOf,
  PROGRESS_TAGS,
  RESTORE_TAG,
  type Subnet,
} from '@hsmlab/domain/cluster'
import { callAws, failureOf, orFail, RestoreFailure, type Session, waitFor } from './session.ts'

type AwsHsm = Readonly<{ HsmId: string; AvailabilityZone: string; EniIp: string; State: string; StateMessage?: string }>

/** The members of DescribeClusters that a restore reads. */
export type AwsCluster = Readonly<{
  ClusterId: ClusterId
  State: string
  SubnetMapping: Readonly<Record<string, string>>
  Hsms: ReadonlyArray<AwsHsm>
  TagList?: ReadonlyArray<Readonly<{ Key: string; Value: string }>>
}>

export const RESTORE_TAGS: ReadonlyArray<string> = [RESTORE_TAG, ...Object.values(PROGRESS_TAGS)]

/** The command that makes a clone an ordinary cluster. */
export const untagCommand = (clusterId: ClusterId, region: string): string =>
  awsCommand(
    `cloudhsmv2 untag-resource --resource-id ${clusterId} --tag-key-list ${RESTORE_TAGS.join(' ')} --region ${region}`,
  )

export const tagList = (tags: Readonly<Record<string, string>>): AwsCluster['TagList'] =>
  Object.entries(tags).map(([Key, Value]) => ({ Key, Value }))

/** A cluster that was deleted long ago is no longer listed, and gets the state DELETED too. */
export const describe = async (session: Session, ClusterId: ClusterId): Promise<AwsCluster> => {
  const input = { Filters: { clusterIds: [ClusterId] } }
  const { Clusters } = await callAws<Readonly<{ Clusters: ReadonlyArray<AwsCluster> }>>(
    session,
    'DescribeClusters',
    input,
  )
  return Clusters[0] ?? { ClusterId, State: 'DELETED', SubnetMapping: {}, Hsms: [] }
}

const untilCluster = (
  session: Session,
  clusterId: ClusterId,
  holds: (cluster: AwsCluster) => boolean,
): Promise<AwsCluster> =>
  waitFor(session, async () => {
    // With `--time-scale real`, each transition would take minutes. The next call reports a controller that is down.
    void (await session.control.call('hurry', { clusterId }))
    const cluster = await describe(session, clusterId)
    const states = cluster.Hsms.map(({ HsmId, State }) => `, ${HsmId} is ${State}`)
    return holds(cluster) ? E.right(cluster) : E.left(`${clusterId} is ${cluster.State}${states.join('')}`)
  })

const isSettled = ({ State }: AwsCluster): boolean => !/^(?:CREATE|INITIALIZE|DELETE)_IN_PROGRESS$/.test(State)

/** The subnets of the clone: those of the original, or the default ones. */
export const subnetsOf = ({ backup, original }: BackupComparison): ReadonlyArray<Subnet> =>
  original?.subnets ?? defaultVpc(backup, homeZonesOf(backup.region)).subnets

/** Returns how many HSMs the quotas allow beside the existing ones. Fails if those are fewer than `needed`, or if no cluster fits. */
export const freeHsms = async (session: Session, { plane }: BackupComparison, needed: number): Promise<number> => {
  const { clustersMax, hsmsMax } = orFail(await session.control.call('backupSettings', {}))
  const clusters = clustersOf(plane, session).filter(isLiving)
  const free = hsmsMax - clusters.flatMap(hsmsOf).length
  const refuse = (message: string): never => {
    throw new RestoreFailure('QuotaExceeded', `A restore needs a temporary second cluster. ${message}`)
  }
  if (clusters.length >= clustersMax) refuse(`The quota of ${clustersMax} clusters is used up. Delete a cluster.`)
  if (free < needed) {
    const option = `--hsm-quota ${hsmsMax - free + needed} (under Compose, HSMLAB_HSM_QUOTA)`
    refuse(
      `The quota of ${countText(hsmsMax, 'HSM')} leaves ${Math.max(0, free)} for it, and it needs ${needed}. Delete an HSM, or start hsmlab with ${option}.`,
    )
  }
  return free
}

/** Creates a cluster from the backup, with the settings of the original. The tags mark it from its first moment. */
export const createClone = async (
  session: Session,
  comparison: BackupComparison,
  purpose: 'key' | 'replace',
  tags: Readonly<Record<string, string>> = {},
): Promise<ClusterId> => {
  const { backup, plane, original = plane.clusters[backup.clusterId] } = comparison
  const { hsmType, mode } =
    plane.clusters[backup.clusterId]?.backups.find((each) => each.backupId === backup.backupId) ?? {}
  const inherited = Object.fromEntries(
    (purpose === 'replace' ? (original?.tags ?? []) : []).flatMap(({ key, value }) =>
      RESTORE_TAGS.includes(key) ? [] : [[key, value]],
    ),
  )
  const input = {
    SourceBackupId: backup.backupId,
    // A migrated cluster keeps its type. The backups of the newer type do not fit the older one.
    HsmType: hsmType === 'hsm1.medium' ? original?.hsmType : hsmType,
    Mode: mode,
    NetworkType: original?.networkType,
    SubnetIds: subnetsOf(comparison).map(({ subnetId }) => subnetId),
    BackupRetentionPolicy: original && { Type: 'DAYS', Value: String(original.backupRetentionDays) },
    TagList: tagList({ ...inherited, ...tags, [RESTORE_TAG]: purpose }),
  }
  const detail = ({ Cluster }: Readonly<{ Cluster: AwsCluster }>): string =>
    `${Cluster.ClusterId}, from ${backup.backupId}`
  const { ClusterId } = (await callAws(session, 'CreateCluster', input, detail)).Cluster
  return (await untilCluster(session, ClusterId, isSettled)).ClusterId
}

/** Gives a cluster an HSM for each of `zones`, unless it has one. */
export const addHsms = async (
  session: Session,
  ClusterId: ClusterId,
  zones: ReadonlyArray<string>,
): Promise<AwsCluster> => {
  const present = (await describe(session, ClusterId)).Hsms.map(({ AvailabilityZone }) => AvailabilityZone)
  for (const AvailabilityZone of zones) {
    const detail = ({ Hsm }: Readonly<{ Hsm: AwsHsm }>): string => `${Hsm.HsmId}, in ${AvailabilityZone}`
    if (present.includes(AvailabilityZone)) present.splice(present.indexOf(AvailabilityZone), 1)
    else await callAws(session, 'CreateHsm', { ClusterId, AvailabilityZone }, detail)
  }
  return untilCluster(session, ClusterId, ({ Hsms }) => {
    const failed = Hsms.find(({ StateMessage = '' }) => StateMessage.startsWith(CREATION_FAILED))
    if (failed === undefined) return Hsms.every(({ State }) => State === 'ACTIVE')
    throw new RestoreFailure(
      'HsmFailed',
      `CreateHsm failed for ${failed.HsmId}:${failed.StateMessage?.slice(CREATION_FAILED.length)}`,
    )
  })
}

/** The ids of a cluster's READY backups, newest first. */
export const backupsOf = async (session: Session, clusterId: ClusterId): Promise<ReadonlyArray<string>> => {
  const input = { Filters: { clusterIds: [clusterId], states: ['READY'] }, SortAscending: false }
  const { Backups } = await callAws<Readonly<{ Backups: ReadonlyArray<Readonly<{ BackupId: string }>> }>>(
    session,
    'DescribeBackups',
    input,
  )
  return Backups.map(({ BackupId }) => BackupId)
}

/** Each poll makes a stopped sink try to reopen its log. A fault that outlasts this many polls is reported. */
const STOPPED_POLLS_MAX = 7

/** Waits until the audit sink has the records of the cluster's HSMs that answer. A deleted HSM waits only briefly for the sink. */
export const untilAudited = async (session: Session, clusterId: string | undefined): Promise<void> => {
  const { control } = session
  const { clusters } = orFail(await control.call('status', {}))
  const hsms = clusters.find((each) => each.clusterId === clusterId)?.hsms ?? []
  let stoppedPolls = 0
  await waitFor(session, async () => {
    const refreshed = await control.call('auditHeads', { fresh: true })
    const taken = E.isLeft(refreshed) ? refreshed : await control.call('sinkPositions', {})
    if (E.isLeft(taken) || (taken.right.isStopped === true && (stoppedPolls += 1) > STOPPED_POLLS_MAX))
      throw new RestoreFailure(
        'AuditSinkAway',
        `The audit sink ${E.isLeft(taken) ? 'does not answer' : 'cannot store records'}, and would lose the last records of a deleted HSM. Heal it first. See: hsmlab status`,
      )
    if (taken.right.isStopped === true) return E.left('the audit sink cannot store records')
    const behind = hsms.find(
      ({ hsmId, position = 0 }) => (taken.right.positions.find((each) => each.hsmId === hsmId)?.length ?? 0) < position,
    )
    return behind === undefined ? taken : E.left(`the audit sink lacks records of ${behind.hsmId}`)
  })
}

/** Deletes HSMs one after the other, so that the last HSM of a cluster has all keys when it is backed up. */
export const deleteHsms = async (session: Session, ClusterId: ClusterId, hsms: AwsCluster['Hsms']): Promise<void> => {
  for (const { HsmId, State } of hsms) {
    if (State !== 'DELETE_IN_PROGRESS') {
      await untilAudited(session, ClusterId)
      await callAws(session, 'DeleteHsm', { ClusterId, HsmId }, `${HsmId}, of ${ClusterId}`)
    }
    await untilCluster(session, ClusterId, (cluster) => cluster.Hsms.every((hsm) => hsm.HsmId !== HsmId))
  }
}

/** Deletes a cluster, from any state. Its backups go before the cluster does, so that an interrupted deletion can be found again. */
export const deleteCluster = async (
  session: Session,
  ClusterId: ClusterId,
  backups: 'keep' | 'delete',
): Promise<void> => {
  const { State, Hsms } = await untilCluster(session, ClusterId, isSettled)
  if (State === 'DELETED') return
  await deleteHsms(session, ClusterId, Hsms)
  const kept =
    backups === 'delete' &&
    (await failureOf(async () => {
      for (const BackupId of await backupsOf(session, ClusterId))
        await callAws(session, 'DeleteBackup', { BackupId }, `${BackupId}, of ${ClusterId}`)
    }))
  if (kept) session.warn(`The backups of the clone ${ClusterId} remain. ${kept.message}\nSee: hsmlab backup list`)
  await callAws(session, 'DeleteCluster', { ClusterId }, ClusterId)
  await untilCluster(session, ClusterId, isSettled)
}
