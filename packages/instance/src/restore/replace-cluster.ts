/**
 * Replaces a cluster by a clone of a backup. AWS has no call for that, so it takes many, and the process can die between any two.
 *
 * The progress is therefore kept in the clone's tags, where any later process finds it. The tag `final` is the point of no return. Before it,
 * `undoClone` gives the key store back to the original, and deletes the clone. After it, `finishReplacement` deletes the original. Both
 * read the current state before each change, so they can be repeated.
 */
import * as E from 'fp-ts/lib/Either.js'
import { activeClusters, type BackupComparison, type Change, type Item } from '@hsmlab/audit'
import { type ClusterId, KEY_STORE_NEEDS } from '@hsmlab/domain'
import { hsmsOf, PROGRESS_TAGS } from '@hsmlab/domain/cluster'
import {
  addHsms,
  type AwsCluster,
  backupsOf,
  createClone,
  deleteCluster,
  describe,
  freeHsms,
  RESTORE_TAGS,
  subnetsOf,
  tagList,
  untagCommand,
  untilAudited,
} from './clusters.ts'
import { checkAdmins, moveStore, settleStore, storeOf, tryAdmin } from './key-store.ts'
import { checkUnchanged, lateChanges, missingIn } from './late-changes.ts'
import { certificateProblem, checkOriginal, checkProxies, checkTags } from './preconditions.ts'
import { callAws, failureOf, orFail, type Session } from './session.ts'

/**
 * `finalBackupId` is the last backup of the replaced cluster. `tools`: the clients whose settings were changed. `lateChanges` happened
 * after the last comparison, and are undone. `finalBackupLacks` leads from the last state of all its HSMs to that backup. Each list is
 * missing if it could not be checked. After a crash, `lateChanges` may be all changes since the backup (`lateChangesSince`), and programs
 * may have made the `keptChanges` in the new cluster.
 */
export type Replacement = Readonly<{
  backupId: string
  clusterId: string
  replacedClusterId: string | undefined
  finalBackupId: string | undefined
  keyStore: Readonly<{ storeId: string; state: string }> | undefined
  tools: ReadonlyArray<string>
  lateChanges?: ReadonlyArray<Change>
  lateChangesSince?: 'comparison' | 'backup'
  finalBackupLacks?: ReadonlyArray<Change>
  keptChanges?: ReadonlyArray<Change>
}>

/** What the user has agreed to replace. Without `now`, nothing is known to be confirmed. */
export type Consent = Pick<BackupComparison, 'saved' | 'now' | 'plane'> &
  Readonly<{ backupId: string; isResumed?: true }>

const progressOf = ({ TagList = [], SubnetMapping }: AwsCluster) => {
  const tag = (key: string): string | undefined => TagList.find(({ Key }) => Key === key)?.Value
  const zoneOf = (letter: string): string => Object.keys(SubnetMapping).find((zone) => zone.endsWith(letter)) ?? letter
  const originalId = tag(PROGRESS_TAGS.replaces) as ClusterId | undefined
  return {
    originalId,
    zones: tag(PROGRESS_TAGS.zones)?.split(' ').map(zoneOf) ?? [],
    connects: tag(PROGRESS_TAGS.connects) !== undefined,
  }
}

const addressed = ({ ClusterId, Hsms }: AwsCluster) => ({
  clusterId: ClusterId,
  addresses: Hsms.map(({ EniIp }) => EniIp),
})

const setTag = (session: Session, ResourceId: ClusterId, key: string): Promise<unknown> =>
  callAws(session, 'TagResource', { ResourceId, TagList: tagList({ [key]: 'true' }) }, `${ResourceId}, ${key}`)

/** Takes back everything that a restore has done before its point of no return. `checkUnused` throws if the clone has keys or users of its own. */
export const undoClone = async (
  session: Session,
  cloneId: ClusterId,
  checkUnused: () => Promise<void>,
): Promise<void> => {
  await checkUnused()
  const clone = await describe(session, cloneId)
  const { originalId, connects } = progressOf(clone)
  if (originalId !== undefined) {
    const hadStore = (await storeOf(session, [cloneId])) !== undefined
    await settleStore(session, [cloneId, originalId], 'running', connects)
    // KMS could create keys in the clone until the store had moved.
    if (hadStore) await checkUnused()
    // Settings name the clone only if a user has selected it, so a proxy that is down does not stop the undo.
    void (await session.control.call('followCluster', {
      from: addressed(clone),
      to: addressed(await describe(session, originalId)),
      isDefault: false,
    }))
  }
  await deleteCluster(session, cloneId, 'delete')
}

/** Compares the last state of the deleted original with the confirmed one, and with its final backup. */
const lastChangesOf = async (
  session: Session,
  { saved, now }: Consent,
  [originalId, cloneId, finalBackupId]: readonly [ClusterId, ClusterId, string | undefined],
  hasStore: boolean,
): Promise<Pick<Replacement, 'lateChanges' | 'lateChangesSince' | 'finalBackupLacks'>> => {
  const last = await session.lastContents(originalId, cloneId)
  if (E.isLeft(last)) {
    session.warn(`The last changes of ${originalId} could not be checked, and may be lost. ${last.left.message}`)
    return {}
  }
  if (last.right.length === 0) return { lateChanges: [], finalBackupLacks: [] }
  const compared = finalBackupId === undefined ? undefined : await session.compare(finalBackupId, cloneId)
  const final: ReadonlyArray<Item> | undefined = compared && E.isRight(compared) ? compared.right.saved : undefined
  if (final === undefined)
    session.warn(`The final backup of ${originalId} could not be checked, and may lack keys or users.`)
  return {
    lateChanges: lateChanges(now ?? saved ?? [], last.right, saved, hasStore),
    lateChangesSince: now === undefined ? 'backup' : 'comparison',
    ...(final && { finalBackupLacks: missingIn(final, last.right, hasStore) }),
  }
}

/** The changes in the new cluster since its creation. It may have been in use for long before its replacement is resumed. */
const keptChangesOf = async (
  session: Session,
  backupId: string,
  cloneId: ClusterId,
  hasStore: boolean,
): Promise<Pick<Replacement, 'keptChanges'>> => {
  const compared = await session.compare(backupId, cloneId)
  const { saved, now } = E.isRight(compared) ? compared.right : {}
  const keptChanges = saved && now && lateChanges(saved, now, undefined, hasStore)
  if (keptChanges === undefined)
    session.warn(`${cloneId} could not be compared with ${backupId}, and may have changed since the restore began.`)
  else if (keptChanges.length > 0)
    session.warn(
      `${cloneId} has changed since the restore began, and differs from ${backupId}. To undo that too, run the command again.`,
    )
  return keptChanges === undefined ? {} : { keptChanges }
}

/** Takes the steps after the point of no return. `onResult` is called before the tags are removed. */
export const finishReplacement = async (
  session: Session,
  consent: Consent,
  clusterId: ClusterId,
  onResult: (result: Replacement) => void,
): Promise<Replacement> => {
  const clone = await describe(session, clusterId)
  const { originalId, zones, connects } = progressOf(clone)
  const store = await storeOf(session, [originalId, clusterId])
  if (store !== undefined)
    await settleStore(session, [originalId, clusterId], 'backup', connects || store.ConnectionState === 'CONNECTED')
  let tools: ReadonlyArray<string> = []
  if (originalId !== undefined) {
    // Clients without settings use the oldest cluster, which would be another one than the clone.
    const [oldest, next] = activeClusters(consent.plane)
    const isDefault = oldest?.clusterId === originalId && next !== undefined
    const succession = { from: addressed(await describe(session, originalId)), to: addressed(clone), isDefault }
    tools = orFail(await session.control.call('followCluster', succession), 'The change of the client settings').tools
    for (const tool of tools) session.onStep(`configure-${tool}`, `--cluster-id ${clusterId}`)
    await deleteCluster(session, originalId, 'keep')
  }
  await addHsms(session, clusterId, zones)
  const [finalBackupId] = originalId === undefined ? [] : await backupsOf(session, originalId)
  const moved = store && (await storeOf(session, [clusterId]))
  const result = {
    backupId: consent.backupId,
    clusterId,
    replacedClusterId: originalId,
    finalBackupId,
    keyStore: moved && { storeId: moved.CustomKeyStoreId, state: moved.ConnectionState },
    tools,
    ...(originalId &&
      (await lastChangesOf(session, consent, [originalId, clusterId, finalBackupId], store !== undefined))),
    ...(consent.isResumed && (await keptChangesOf(session, consent.backupId, clusterId, store !== undefined))),
  }
  onResult(result)
  const tags = { ResourceId: clusterId, TagKeyList: RESTORE_TAGS }
  const failure = await failureOf(() => callAws(session, 'UntagResource', tags, clusterId))
  if (failure !== undefined)
    session.warn(
      `${clusterId} still has the tags of a restore. ${failure.message}\nRemove them: ${untagCommand(clusterId, session.region)}`,
    )
  return result
}

/** Checks the original for the last time, and passes the point of no return. */
export const commitReplacement = async (
  session: Session,
  confirmed: BackupComparison,
  cloneId: ClusterId,
): Promise<void> => {
  const originalId = confirmed.original?.clusterId
  const store = await storeOf(session, [originalId, cloneId])
  await checkProxies(session)
  await untilAudited(session, originalId)
  await checkOriginal(session, originalId)
  await checkUnchanged(session, confirmed, store !== undefined)
  await setTag(session, cloneId, PROGRESS_TAGS.final)
}

/** The zones of the original's HSMs, each zone once before any is repeated. A cluster without HSMs gets one in each zone. */
const zonesOf = (comparison: BackupComparison, zonesMin: number): ReadonlyArray<string> => {
  const all = subnetsOf(comparison).map(({ availabilityZone }) => availabilityZone)
  const hsms = comparison.original === undefined ? [] : hsmsOf(comparison.original)
  const used = hsms.map(({ place }) => place.availabilityZone)
  if (used.length === 0) return all
  const distinct = [...new Set([...used, ...all])].slice(0, Math.max(zonesMin, new Set(used).size))
  return [...distinct, ...used.filter((zone, index) => used.indexOf(zone) < index)]
}

/**
 * Checks everything, calls `confirm`, and takes a clone to its point of no return. Resolves to the clone and the confirmed comparison.
 * After a failure, the caller undoes the clone.
 */
export const prepareReplacement = async (
  session: Session,
  comparison: BackupComparison,
  confirm: () => Promise<BackupComparison>,
): Promise<readonly [ClusterId, BackupComparison]> => {
  const { original } = comparison
  const originalId = original?.clusterId
  await checkOriginal(session, originalId)
  await checkProxies(session)
  await untilAudited(session, originalId)
  checkTags(comparison, RESTORE_TAGS)
  const before = await storeOf(session, [originalId])
  const zonesMin = before === undefined ? 1 : KEY_STORE_NEEDS.zones
  const zones = zonesOf(comparison, zonesMin)
  const hsms = original === undefined ? [] : hsmsOf(original)
  const free = await freeHsms(session, comparison, Math.max(zonesMin, zones.length - hsms.length))
  // KMS accepts only a cluster with HSMs in two zones.
  const canReturn = new Set(hsms.map(({ place }) => place.availabilityZone)).size >= KEY_STORE_NEEDS.zones
  if (before !== undefined && before.ConnectionState !== 'DISCONNECTED')
    await checkAdmins(session, comparison, before, canReturn)
  const rejection = await certificateProblem(session, comparison)
  if (rejection !== undefined)
    session.warn(`cloudhsm-cli will not be able to connect after the replacement. ${rejection}`)
  const confirmed = await confirm()

  const tags = {
    ...(originalId && { [PROGRESS_TAGS.replaces]: originalId }),
    [PROGRESS_TAGS.zones]: zones.map((zone) => zone.slice(-1)).join(' '),
  }
  const cloneId = await createClone(session, comparison, 'replace', tags)
  // The other HSMs follow when the original has freed its share of the quota.
  await addHsms(session, cloneId, zones.slice(0, free))
  const store = await storeOf(session, [originalId])
  const connects = store !== undefined && store.ConnectionState !== 'DISCONNECTED'
  if (connects && !canReturn) await tryAdmin(session, cloneId, 'backup')
  if (connects) await setTag(session, cloneId, PROGRESS_TAGS.connects)
  if (store !== undefined && canReturn) {
    // A restore that will stop anyway should not interrupt KMS.
    await checkUnchanged(session, confirmed, true)
    await moveStore(session, store, cloneId, 'backup', connects)
  }
  await commitReplacement(session, confirmed, cloneId)
  return [cloneId, confirmed]
}
