import * as E from 'fp-ts/lib/Either.js'
import type { ControlClient, InstanceAddress } from '@hsmlab/adapter-node/local'
import { foldOf } from '@hsmlab/aws-kit'
import { KMS, type KmsState } from '@hsmlab/aws-kms'
import { HsmIdCodec } from '@hsmlab/domain'
import {
  allClusters,
  type Cluster,
  type ControlPlane,
  hsmsOf,
  newestBackup,
  PROGRESS_TAGS,
  servingHsmIds,
} from '@hsmlab/domain/cluster'
import { copyHsmState, type HsmState, mtlsPolicyOf } from '@hsmlab/domain/hsm'
import type { AsyncResult } from '@hsmlab/operator-api'
import { clusterContents } from '../diff/cluster-contents.ts'
import { membersOf } from '../diff/cluster-items.ts'
import type { Item } from '../diff/item.ts'
import type { Logs, LogSource } from '../logs/log-source.ts'
import { withLogs } from '../open/with-logs.ts'
import { foldLog } from '../replay/fold.ts'
import { contentItems, type HsmBase, replayHsms } from './backup-contents.ts'
import { chooseBackup, chooseOriginal } from './choose-backup.ts'
import { catalogueIn, countsOf, type ListedBackup } from './list-backups.ts'
import { restoreEffects, type RestoreEffects } from './restore-effects.ts'
import { type LastStates, noteLastStates, returningAccess } from './returning-access.ts'

const NAMED_MAX = 5

/** A backup beside the cluster that a restore would change. */
export type BackupComparison = Readonly<{
  backup: ListedBackup
  plane: ControlPlane
  original: Cluster | undefined
  /** The items of the backup and of the cluster. They are missing if their logs cannot be read. */
  saved: ReadonlyArray<Item> | undefined
  now: ReadonlyArray<Item> | undefined
  /** The mTLS trust anchors of the backup, in PEM. */
  trustAnchors: ReadonlyArray<string>
  /** A cluster without HSMs has the content of this backup. */
  lastBackupId: string | undefined
  hsmsDisagree: boolean
  effects: RestoreEffects | undefined
  /** Sentences about the evidence that is missing. */
  unchecked: ReadonlyArray<string>
}>

/** The cluster that has the key store of `original`. An unfinished replacement may have moved it to its clone. */
const storeClusterOf = (plane: ControlPlane, original: Cluster | undefined, kms: KmsState): string | undefined =>
  allClusters(plane).find(
    ({ clusterId, tags }) =>
      tags.some(({ key, value }) => key === PROGRESS_TAGS.replaces && value === original?.clusterId) &&
      [...kms.stores.values()].some((store) => store.clusterId === clusterId),
  )?.clusterId ?? original?.clusterId

/** Like `compareBackup`, on logs that are already open. */
export const compareIn = async (
  logs: Logs,
  control: ControlClient | undefined,
  name: string,
  clusterId?: string,
  bases?: ReadonlyMap<string, HsmBase>,
): AsyncResult<BackupComparison> => {
  const catalogue = await catalogueIn(logs, control)
  if (E.isLeft(catalogue)) return catalogue
  const { plane, digestOf } = catalogue.right
  const chosen = chooseBackup(catalogue.right, name, clusterId)
  if (E.isLeft(chosen)) return chosen
  const found = chooseOriginal(catalogue.right, chosen.right, clusterId)
  if (E.isLeft(found)) return found
  const [{ backupId }, original] = [chosen.right, found.right]
  const hsmIds: ReadonlyArray<string> = original === undefined ? [] : servingHsmIds(original)
  const last =
    original !== undefined && hsmsOf(original).length === 0 ? (newestBackup(original) ?? original.source) : undefined

  const [contents, states] = [new Map<string | undefined, HsmState>(), new Map<string, HsmState>()]
  const onBackup = (id: string, state: HsmState): void => {
    const digest = digestOf.get(id)
    if (digest === undefined || contents.has(digest)) return
    if (digest === digestOf.get(backupId) || digest === last?.digest) contents.set(digest, copyHsmState(state))
  }
  const lastStates: LastStates = { keys: new Map(), users: new Map(), deletedAt: new Map() }
  const isNeeded = ({ log }: LogSource): boolean =>
    bases === undefined || !HsmIdCodec.is(log) || [...hsmIds, chosen.right.hsmId].includes(log)
  const broken = await replayHsms(
    { ...logs, sources: logs.sources.filter(isNeeded) },
    onBackup,
    (hsmId, state) => hsmIds.includes(hsmId) && states.set(hsmId, state),
    (state, fact) => noteLastStates(lastStates, state, fact),
    bases,
  )
  const members = original === undefined ? [] : membersOf(original, states)
  const [content, lastContent] = [contents.get(digestOf.get(backupId)), contents.get(last?.digest)]
  const hsms = members.length > 0 ? members : lastContent && [lastContent]
  const [saved, now] = [content && contentItems([content]), hsms && contentItems(hsms)]
  const backup = { ...chosen.right, ...(content && countsOf(content)) }
  const unreadLogs = broken.map(({ log }) => log)
  const { access = [], unknown = [] } =
    (original && hsms && content && returningAccess(hsms, content, { plane, original, lastStates, unreadLogs })) ?? {}

  const kmsLog = logs.sources.find(({ log }) => log === KMS.name)
  const kms = kmsLog && (await foldLog(foldOf(KMS), kmsLog))
  const kmsState = kms !== undefined && E.isRight(kms) ? kms.right.state : undefined
  const stores = kmsState ?? KMS.empty()
  const unread = [...hsmIds.filter((hsmId) => !states.has(hsmId)), ...(kmsState === undefined ? ['KMS'] : [])]
  const unchecked = [
    ...(catalogue.right.unchecked === undefined
      ? []
      : [`The backup was not checked for damage. ${catalogue.right.unchecked}`]),
    ...(saved === undefined
      ? [`The backup's content is unknown, because the log of ${backup.hsmId} cannot be read.`]
      : []),
    ...(original !== undefined && now === undefined ? [`The content of ${original.clusterId} is unknown.`] : []),
    ...unread.map((owner) => `The log of ${owner} cannot be read, so its state is left out.`),
    ...(unknown.length === 0
      ? []
      : [
          `These may return less protected, because a log with their last state cannot be read: ${unknown.slice(0, NAMED_MAX).join(', ')}${unknown.length > NAMED_MAX ? ', and more' : ''}.`,
        ]),
  ]
  return E.right({
    backup,
    plane,
    original,
    saved,
    now,
    trustAnchors: content === undefined ? [] : mtlsPolicyOf(content).anchors.map(({ certificate }) => certificate),
    lastBackupId: last?.backupId,
    hsmsDisagree: clusterContents('', members).differences.some(
      ({ difference, fields }) => difference !== 'different' || Object.keys(fields).join() !== 'failed-logins',
    ),
    effects: saved && now && restoreEffects(now, saved, access, stores, storeClusterOf(plane, original, stores)),
    unchecked,
  })
}

/**
 * Compares a backup, or `latest`, with its cluster. The instance may be stopped. Fails if either cannot be chosen. `bases` are states from
 * before the backup. With them, the earlier history is not read, so `effects.access` is incomplete.
 */
export const compareBackup = (
  instance: InstanceAddress,
  name: string,
  clusterId?: string,
  bases?: ReadonlyMap<string, HsmBase>,
): AsyncResult<BackupComparison> =>
  withLogs(instance, (logs, control) => compareIn(logs, control, name, clusterId, bases))
