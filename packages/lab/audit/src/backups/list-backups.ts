import * as E from 'fp-ts/lib/Either.js'
import type { ControlClient, InstanceAddress } from '@hsmlab/adapter-node/local'
import { DAY_MICROS, utf8Text } from '@hsmlab/base'
import { controllerFold } from '@hsmlab/controller'
import {
  allClusters,
  type BackupCounts,
  type Cluster,
  type ClusterBackup,
  type ControlPlane,
  hsmsOf,
  isClone,
  RECOVERY_DAYS,
} from '@hsmlab/domain/cluster'
import { type HsmState, readHsmSnapshot } from '@hsmlab/domain/hsm'
import type { AsyncResult } from '@hsmlab/operator-api'
import { type BackupEnd, endOf } from '../keys/backups.ts'
import type { Logs } from '../logs/log-source.ts'
import { withLogs } from '../open/with-logs.ts'
import { foldLog } from '../replay/fold.ts'
import { timeMovesIn } from '../replay/moment.ts'
import { regionNow } from '../replay/when.ts'
import { type HsmBase, replayHsms } from './backup-contents.ts'

/** Times are microseconds of the Region's time. The counts are missing if no readable log has them. */
export type ListedBackup = Pick<ClusterBackup, 'backupId' | 'clusterId' | 'hsmId' | 'account' | 'region' | 'state'> &
  Pick<BackupEnd, 'keptAs'> &
  Readonly<{
    takenAtMicros: number
    expiresAtMicros?: number
    /** In PENDING_DELETION: the time of the permanent deletion. */
    deletesAtMicros?: number
    integrity: 'intact' | 'damaged' | 'unchecked'
    /** The backup is a by-product of a restore. */
    isOfClone: boolean
    keys?: number
    users?: number
  }>

/** The backups are listed oldest first. `unchecked` says why their integrity is unknown. */
export type BackupList = Readonly<{ backups: ReadonlyArray<ListedBackup>; unchecked?: string }>

/** `digestOf` identifies the content of a backup, which its copies share. */
export type Catalogue = BackupList & Readonly<{ plane: ControlPlane; digestOf: ReadonlyMap<string, string> }>

/** `counts` are by digest. */
type ControllerFacts = Pick<Catalogue, 'plane' | 'digestOf'> &
  Readonly<{ counts: ReadonlyMap<string | undefined, BackupCounts> }>

export const countsOf = ({ keys, users }: HsmState): BackupCounts => ({
  keys: keys.size,
  users: users.size,
})

export const foldController = async (logs: Logs): AsyncResult<ControllerFacts> => {
  const [digestOf, counts] = [new Map<string, string>(), new Map<string, BackupCounts>()]
  const evolve: typeof controllerFold.evolve = (plane, fact) => {
    const { event } = fact
    if (event.type === 'BackupTaken') digestOf.set(event.backupId, event.digest)
    if (event.type === 'BackupTaken' && event.counts !== undefined) counts.set(event.digest, event.counts)
    if (event.type === 'BackupCopyStarted') digestOf.set(event.backupId, digestOf.get(event.sourceBackup) ?? '')
    return controllerFold.evolve(plane, fact)
  }
  const source = logs.sources.find(({ log }) => log === 'controller')
  if (source === undefined)
    return E.left({ code: 'LogUnavailable', message: "The controller's log is missing. See: hsmlab audit verify" })
  const folded = await foldLog({ ...controllerFold, evolve }, source)
  return E.isLeft(folded) ? folded : E.right({ plane: folded.right.state, digestOf, counts })
}

/** Reads the controller's log and checks the stored bytes. Fails if that log cannot be read. */
export const catalogueIn = async (logs: Logs, control: ControlClient | undefined): AsyncResult<Catalogue> => {
  const folded = await foldController(logs)
  if (E.isLeft(folded)) return folded
  const { plane, digestOf, counts } = folded.right
  const check = (await logs.verifyBackups?.()) ?? E.left({ message: 'The backups cannot be read.' })
  const settings = await control?.call('backupSettings', {})
  const dayMicros = settings !== undefined && E.isRight(settings) ? settings.right.dayMillis * 1000 : DAY_MICROS
  const now = regionNow(await timeMovesIn(logs))
  const listed = (cluster: Cluster, backup: ClusterBackup): ListedBackup => {
    const { backupId, clusterId, hsmId, account, region, state, takenAt: takenAtMicros, deletesAt } = backup
    const { untilMicros = 0, keptAs } = endOf(cluster, backup, now, dayMicros)
    const expiry = keptAs === undefined ? { expiresAtMicros: untilMicros - RECOVERY_DAYS * dayMicros } : { keptAs }
    const isUnchecked = E.isLeft(check) || state === 'CREATE_IN_PROGRESS'
    const integrity = isUnchecked ? 'unchecked' : check.right.damaged.includes(backupId) ? 'damaged' : 'intact'
    const end = deletesAt === undefined ? expiry : { deletesAtMicros: deletesAt }
    return {
      backupId,
      clusterId,
      hsmId,
      account,
      region,
      state,
      takenAtMicros,
      ...end,
      integrity,
      isOfClone: isClone(cluster),
      ...counts.get(digestOf.get(backupId)),
    }
  }
  const backups = allClusters(plane)
    .flatMap((cluster) => cluster.backups.flatMap((each) => (each.state === 'DELETED' ? [] : listed(cluster, each))))
    .toSorted((a, b) => a.takenAtMicros - b.takenAtMicros)
  return E.right({ plane, digestOf, backups, ...(E.isLeft(check) && { unchecked: check.left.message }) })
}

/** The state of all clusters. Fails if the controller's log cannot be read. */
export const controlPlaneOf = (instance: InstanceAddress): AsyncResult<ControlPlane> =>
  withLogs(instance, async (logs) => E.map(({ plane }: Pick<Catalogue, 'plane'>) => plane)(await foldController(logs)))

/** Like `controlPlaneOf`, with the current state of each HSM that responds. `clusterId` selects the HSMs of one cluster. */
export const liveStatesOf = (
  instance: InstanceAddress,
  clusterId: string | undefined,
): AsyncResult<Readonly<{ plane: ControlPlane; bases: ReadonlyMap<string, HsmBase> }>> =>
  withLogs(instance, async (logs) => {
    const folded = await foldController(logs)
    if (E.isLeft(folded)) return folded
    const { plane } = folded.right
    const bases = new Map<string, HsmBase>()
    for (const { hsmId } of allClusters(plane)
      .filter((each) => each.clusterId === (clusterId ?? each.clusterId))
      .flatMap(hsmsOf)) {
      const live = await logs.sources.find(({ log }) => log === hsmId)?.live?.()
      if (live === undefined || E.isLeft(live)) continue
      const state = readHsmSnapshot(utf8Text(live.right.bytes) ?? '')
      if (state !== undefined) bases.set(hsmId, { length: live.right.length, state })
    }
    return E.right({ plane, bases })
  })

/** Lists the backups of a running or stopped instance. Fails if the controller's log cannot be read. */
export const listBackups = (instance: InstanceAddress): AsyncResult<BackupList> =>
  withLogs(instance, async (logs, control) => {
    const catalogue = await catalogueIn(logs, control)
    if (E.isLeft(catalogue)) return catalogue
    const { plane: _plane, digestOf, backups, ...rest } = catalogue.right
    const counts = new Map<string | undefined, BackupCounts>()
    // The controller has not recorded the counts of backups from 0.9.0 and earlier.
    if (backups.some(({ keys }) => keys === undefined))
      await replayHsms(logs, (backupId, state) => counts.set(digestOf.get(backupId), countsOf(state)))
    return E.right({
      ...rest,
      backups: backups.map((each) => ({ ...each, ...counts.get(digestOf.get(each.backupId)) })),
    })
  })
