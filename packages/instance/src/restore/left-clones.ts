/**
 * Ends the restores that have failed or were killed. Programs may have used a clone meanwhile, so none is removed with keys or users of its own.
 *
 * A restore can die between any two AWS calls, and the next one may come from another host. So its progress is in the tags of its clone,
 * and in no file. A clone is finished instead of undone once it has the tag `hsmlab:final`.
 */
import * as E from 'fp-ts/lib/Either.js'
import { activeClusters, type BackupComparison, isLiving } from '@hsmlab/audit'
import { type ClusterId, KEY_STORE_NEEDS } from '@hsmlab/domain'
import {
  allClusters,
  type Cluster,
  type ControlPlane,
  hsmsOf,
  PROGRESS_TAGS,
  isClone,
  RESTORE_TAG,
  servingHsmIds,
} from '@hsmlab/domain/cluster'
import { keyName } from './choose-keys.ts'
import { deleteHsms, describe, untagCommand } from './clusters.ts'
import { disconnectHint, storeOf, tryAdmin } from './key-store.ts'
import { lateChanges } from './late-changes.ts'
import { checkOriginal } from './preconditions.ts'
import { commitReplacement, type Consent, undoClone } from './replace-cluster.ts'
import {
  failureOf,
  orFail,
  problemOf,
  RestoreFailure,
  type RestorePorts,
  type RestoreRequest,
  sessionOf,
} from './session.ts'

const NAMED_MAX = 5
const IN_USE = 'CloneInUse'

const tagOf = ({ tags }: Cluster, name: string): string | undefined => tags.find(({ key }) => key === name)?.value
const backupOf = ({ source }: Cluster): string => source?.backupId ?? ''
const isFinal = (clone: Cluster): boolean => tagOf(clone, PROGRESS_TAGS.final) !== undefined
const isReplacement = (clone: Cluster): boolean => tagOf(clone, RESTORE_TAG) === 'replace'
const originalOf = (plane: ControlPlane, clone: Cluster): Cluster | undefined =>
  plane.clusters[tagOf(clone, PROGRESS_TAGS.replaces) as ClusterId]
const finishHint = (clone: Cluster): string => `To finish it: hsmlab backup restore ${backupOf(clone)} --replace`
const keepHint = ({ clusterId, region }: Cluster): string =>
  `To keep it as an ordinary cluster: ${untagCommand(clusterId, region)}`

const clonesIn = (plane: ControlPlane): ReadonlyArray<Cluster> =>
  allClusters(plane).filter((cluster) => isClone(cluster) && isLiving(cluster))

/** Whether `latest` still means the clone's backup. The backups of the HSMs that the restore has deleted do not count. */
const isLatest = (plane: ControlPlane, clone: Cluster): boolean => {
  const original = originalOf(plane, clone)
  const newest = original?.backups.findLast(
    ({ state, copy, takenAt, hsmId }) =>
      state === 'READY' &&
      copy === undefined &&
      (takenAt <= clone.createdAt || (original.hsms[hsmId]?.state ?? 'DELETE_IN_PROGRESS') !== 'DELETE_IN_PROGRESS'),
  )
  return newest?.backupId === backupOf(clone)
}

/** Whether a request asks for the replacement that has created the clone. */
const isRepeated = ({ backup, key, clusterId }: RestoreRequest, plane: ControlPlane, clone: Cluster): boolean => {
  const originalId = tagOf(clone, PROGRESS_TAGS.replaces)
  if (!isReplacement(clone) || key !== undefined || (clusterId ?? originalId) !== originalId) return false
  if (backup !== 'latest') return backup === backupOf(clone)
  const isClear = clusterId !== undefined || activeClusters(plane).every((each) => each.clusterId === originalId)
  return isClear && isLatest(plane, clone)
}

/** Why the removal of a clone would or could lose keys, certificates or users. */
const lossOf = async ({ compare }: RestorePorts, clone: Cluster): Promise<string | undefined> => {
  const { clusterId } = clone
  if (servingHsmIds(clone).length === 0) return undefined
  const compared = await compare(backupOf(clone), clusterId)
  const { saved, now } = E.isRight(compared) ? compared.right : {}
  if (saved === undefined || now === undefined) return `The clone ${clusterId} cannot be compared with its backup.`
  const own = lateChanges(saved, now, undefined, true).filter(({ change }) => change === 'added')
  const names = own.slice(0, NAMED_MAX).map((each) => (each.kind === 'key' ? keyName(each) : each.id))
  const what = own.every(({ kind }) => kind === 'key') ? 'keys' : 'keys or users'
  const more = own.length > NAMED_MAX ? ', and more' : ''
  return own.length === 0 ? undefined : `The clone ${clusterId} has got ${what} of its own: ${names.join(', ')}${more}.`
}

/** Removes a clone. Resolves to what remains, and what to do about it. */
const remove = async (
  request: RestoreRequest,
  ports: RestorePorts,
  clone: Cluster,
  note?: string,
): Promise<string | undefined> => {
  const notes = note === undefined ? [] : [note]
  const failure = await failureOf(() =>
    undoClone({ ...sessionOf(request, ports, clone), signal: undefined }, clone.clusterId, async () => {
      // A failed attempt may have deleted the clone's HSMs.
      const loss = await lossOf(ports, orFail(await ports.plane()).clusters[clone.clusterId] ?? clone)
      if (loss !== undefined) throw new RestoreFailure(IN_USE, loss)
      for (const text of notes.splice(0)) request.onNote?.(text)
    }),
  )
  if (failure === undefined) return undefined
  if (failure.code !== IN_USE)
    return `The clone ${clone.clusterId} remains: ${failure.message}\nRemove the cause. A restore will then try again to remove the clone.`
  return [
    `${failure.message} It is not removed.`,
    ...(isReplacement(clone) ? [finishHint(clone)] : []),
    keepHint(clone),
  ].join('\n')
}

/**
 * Leaves a key store that works with a clone where it is, if no admin could connect it to the original. Resolves to the reason. The clone
 * keeps the HSMs that KMS needs, so that the quota has room for the restore of a key. A replacement needs that admin anyway, and fails.
 */
const keepForStore = async (
  request: RestoreRequest,
  ports: RestorePorts,
  clone: Cluster,
  originalId: ClusterId,
): Promise<string | undefined> => {
  const [session, { clusterId }] = [sessionOf(request, ports, clone), clone]
  const store = await storeOf(session, [clusterId])
  if (store?.ConnectionState !== 'CONNECTED') return undefined
  const failure = await tryAdmin(session, originalId, 'running').then(() => undefined, problemOf)
  if (failure?.code.startsWith('Login') !== true) return undefined
  const text = `The key store ${store.CustomKeyStoreId} still uses the clone ${clusterId} of an unfinished restore, and cannot return to ${originalId}. ${failure.message}`
  if (request.key === undefined)
    throw new RestoreFailure(failure.code, `${text}\nWithout an admin: ${disconnectHint(store)}`)
  await deleteHsms(session, clusterId, (await describe(session, clusterId)).Hsms.slice(KEY_STORE_NEEDS.zones))
  return `${text}\nThe next restore with that login returns the key store, and removes the clone.`
}

/** `resumed`: the replacement that the request repeats, now past its point of no return. `inUseId`: a clone that has replaced its original. */
export type EarlierRestores = Readonly<{ resumed?: readonly [Cluster, Consent]; inUseId?: ClusterId }>

const takeOver = async (
  request: RestoreRequest,
  ports: RestorePorts,
  plane: ControlPlane,
  clone: Cluster,
): Promise<Consent> => {
  const [backupId, original, session] = [backupOf(clone), originalOf(plane, clone), sessionOf(request, ports, clone)]
  const hasHsms = original !== undefined && hsmsOf(original).length > 0
  if (!isFinal(clone)) await checkOriginal(session, original?.clusterId)
  const compared = orFail(await ports.compare(backupId, hasHsms ? original.clusterId : clone.clusterId))
  // Programs may have changed the original since the first confirmation.
  const confirmed: BackupComparison = hasHsms
    ? orFail((await request.confirm?.(compared)) ?? E.right(compared))
    : { ...compared, original: undefined, now: undefined }
  if (!isFinal(clone)) await commitReplacement(session, confirmed, clone.clusterId)
  return { ...confirmed, backupId, isResumed: true }
}

/** Removes the clones that earlier restores have left, or continues the one that `request` repeats. A clone that stays is a warning. */
export const endEarlierRestores = async (request: RestoreRequest, ports: RestorePorts): Promise<EarlierRestores> => {
  const plane = orFail(await ports.plane())
  let inUseId: ClusterId | undefined
  for (const clone of clonesIn(plane)) {
    const original = originalOf(plane, clone)
    const isOriginalGone = original === undefined || !isLiving(original)
    const isSame = isRepeated(request, plane, clone)
    const state = `An earlier restore of ${backupOf(clone)} is unfinished.`
    const cause = isFinal(clone) ? 'It is past its point of no return.' : isSame && (await lossOf(ports, clone))
    if (isSame && cause) {
      request.onNote?.(`${state} ${cause} This command continues it.`)
      return { resumed: [clone, await takeOver(request, ports, plane, clone)] }
    }
    if (!isFinal(clone)) {
      const left =
        (isOriginalGone ? undefined : await keepForStore(request, ports, clone, original.clusterId)) ??
        (await remove(request, ports, clone, `An earlier restore has left the clone ${clone.clusterId}. Removing it.`))
      if (left !== undefined) request.onWarning?.(left)
    } else if (isOriginalGone) {
      inUseId = clone.clusterId
      request.onWarning?.(`${state} ${clone.clusterId} has replaced the original.\n${keepHint(clone)}`)
    } else
      throw new RestoreFailure(
        'RestoreUnfinished',
        [`${state} ${cause}`, finishHint(clone), keepHint(clone)].join('\n'),
      )
  }
  return inUseId === undefined ? {} : { inUseId }
}

/** Ends the clone that this restore has created beside those of `before`. Resolves to a text about it, and whether it `remains`. */
export const endOwnClone = async (
  request: RestoreRequest,
  ports: RestorePorts,
  before: ControlPlane,
  isUndo: boolean,
): Promise<Readonly<{ text: string; remains: boolean }> | undefined> => {
  const plane = await ports.plane()
  if (E.isLeft(plane))
    return { text: `A clone may be left: ${plane.left.message}\nThe next restore removes it.`, remains: true }
  const clone = clonesIn(plane.right).find(({ clusterId }) => before.clusters[clusterId] === undefined)
  if (clone === undefined) return undefined
  if (isFinal(clone)) {
    const text = `${clone.clusterId} has begun to replace the original. Remove the cause, and run the same command again to finish.`
    return { text, remains: false }
  }
  const left = await remove(request, ports, clone, isUndo ? `Removing the clone ${clone.clusterId}.` : undefined)
  return { text: left ?? 'The clone is removed, and the original stays in use.', remains: left !== undefined }
}
