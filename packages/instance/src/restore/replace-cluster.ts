/**
 * Replaces a cluster by a clone of a backup. AWS has no call for that, so it takes many, and the process can die between any two.
 *
 * The progress is therefore kept in the clone's tags, where any later process finds it. The tag `final` is the point of no return. Before it,
 * `undoClone` gives the key store back to the original, and deletes the clone. After it, `finishReplacement` deletes the original. Both
 * read the current state before each change, so they can be repeated.
 */
import { activeClusters, type BackupComparison } from '@hsmlab/audit'
import { type ClusterId, KEY_STORE_NEEDS } from '@hsmlab/domain'
import { type ControlPlane, hsmsOf, RESTORE_TAG } from '@hsmlab/domain/cluster'
import {
  addHsms,
  type AwsCluster,
  backupsOf,
  createClone,
  deleteCluster,
  describe,
  freeHsms,
  subnetsOf,
  tagList,
} from './clusters.ts'
import { checkLogin, loginOf, withLogins } from './hsm-login.ts'
import { adminOf, moveStore, READY_MADE_ADMIN, storeOf } from './key-store.ts'
import { callAws, orFail, RestoreFailure, type Session } from './session.ts'

/** `zones` has the last letter of the zone of each HSM that the clone gets. `connects`: the key store was connected. */
export const TAGS = {
  replaces: 'hsmlab:replaces',
  zones: 'hsmlab:zones',
  connects: 'hsmlab:connects-key-store',
  final: 'hsmlab:final',
} as const

/** `finalBackupId` has the last state of the replaced cluster. `tools`: the clients whose settings were changed. */
export type Replacement = Readonly<{
  clusterId: string
  replacedClusterId: string | undefined
  finalBackupId: string | undefined
  keyStore: Readonly<{ storeId: string; state: string }> | undefined
  tools: ReadonlyArray<string>
}>

const progressOf = ({ TagList = [], SubnetMapping }: AwsCluster) => {
  const tag = (key: string): string | undefined => TagList.find(({ Key }) => Key === key)?.Value
  const zoneOf = (letter: string): string => Object.keys(SubnetMapping).find((zone) => zone.endsWith(letter)) ?? letter
  const originalId = tag(TAGS.replaces) as ClusterId | undefined
  return {
    originalId,
    zones: tag(TAGS.zones)?.split(' ').map(zoneOf) ?? [],
    connects: tag(TAGS.connects) !== undefined,
  }
}

const setTag = (session: Session, ResourceId: ClusterId, key: string): Promise<unknown> =>
  callAws(session, 'TagResource', { ResourceId, TagList: tagList({ [key]: 'true' }) }, `${ResourceId}, ${key}`)

/** Takes back everything that a restore has done before its point of no return. `checkUnused` throws if the clone has keys of its own. */
export const undoClone = async (
  session: Session,
  cloneId: ClusterId,
  checkUnused: () => Promise<void>,
): Promise<void> => {
  await checkUnused()
  const { originalId, connects } = progressOf(await describe(session, cloneId))
  const store = originalId && (await storeOf(session, [originalId, cloneId]))
  if (store) await moveStore(session, store, originalId, 'running', connects)
  // KMS could create keys in the clone until the store had moved.
  if (store && store.CloudHsmClusterId === cloneId) await checkUnused()
  await deleteCluster(session, cloneId, 'delete')
}

/** Passes the point of no return, and takes the remaining steps. */
export const commitReplacement = async (
  session: Session,
  plane: ControlPlane,
  cloneId: ClusterId,
): Promise<Replacement> => {
  await setTag(session, cloneId, TAGS.final)
  return finishReplacement({ ...session, signal: undefined }, plane, cloneId)
}

/** Takes the steps after the point of no return. */
export const finishReplacement = async (
  session: Session,
  plane: ControlPlane,
  clusterId: ClusterId,
): Promise<Replacement> => {
  const clone = await describe(session, clusterId)
  const { originalId, zones, connects } = progressOf(clone)
  const store = await storeOf(session, [originalId, clusterId])
  if (store !== undefined)
    await moveStore(session, store, clusterId, 'backup', connects || store.ConnectionState === 'CONNECTED')
  let tools: ReadonlyArray<string> = []
  if (originalId !== undefined) {
    const addressed = ({ ClusterId, Hsms }: AwsCluster) => ({
      clusterId: ClusterId,
      addresses: Hsms.map(({ EniIp }) => EniIp),
    })
    // Clients without settings use the oldest cluster, which would be another one than the clone.
    const [oldest, next] = activeClusters(plane)
    const isDefault = oldest?.clusterId === originalId && next !== undefined
    const succession = { from: addressed(await describe(session, originalId)), to: addressed(clone), isDefault }
    tools = orFail(await session.control.call('followCluster', succession), 'The change of the client settings').tools
    for (const tool of tools) session.onStep(`configure-${tool}`, `--cluster-id ${clusterId}`)
    await deleteCluster(session, originalId, 'keep')
  }
  await addHsms(session, clusterId, zones)
  const [finalBackupId] = originalId === undefined ? [] : await backupsOf(session, originalId)
  const moved = store && (await storeOf(session, [clusterId]))
  const tags = { ResourceId: clusterId, TagKeyList: [RESTORE_TAG, ...Object.values(TAGS)] }
  await callAws(session, 'UntagResource', tags, clusterId).catch(async (error: unknown) => {
    // If only the response was lost, no later run could report the result.
    if (progressOf(await describe(session, clusterId)).zones.length > 0) throw error
  })
  const keyStore = moved && { storeId: moved.CustomKeyStoreId, state: moved.ConnectionState }
  return { clusterId, replacedClusterId: originalId, finalBackupId, keyStore, tools }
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

/** An HSM that does not answer cannot be backed up, and its newest keys would be lost for good. */
export const checkOriginal = async ({ control }: Session, clusterId: string | undefined): Promise<void> => {
  const { clusters } = orFail(await control.call('status', {}))
  const hsm = clusters
    .find((each) => each.clusterId === clusterId)
    ?.hsms.find(({ state, digest }) => state !== 'ACTIVE' || digest === undefined)
  if (hsm === undefined) return
  const cause = `${hsm.hsmId} ${hsm.digest === undefined ? 'does not answer' : `is ${hsm.state}`}, so the final backup of ${clusterId} could lack keys.`
  throw new RestoreFailure('ClusterUnhealthy', `${cause} Heal or delete that HSM first. See: hsmlab status`)
}

/** Checks everything, calls `confirm`, and replaces the original. After a failure, the caller undoes the clone unless it is final. */
export const replaceCluster = async (
  session: Session,
  comparison: BackupComparison,
  confirm: () => Promise<void>,
): Promise<Replacement> => {
  const { original, plane } = comparison
  const originalId = original?.clusterId
  await checkOriginal(session, originalId)
  const before = await storeOf(session, [originalId])
  const zonesMin = before === undefined ? 1 : KEY_STORE_NEEDS.zones
  const zones = zonesOf(comparison, zonesMin)
  const hsms = original === undefined ? [] : hsmsOf(original)
  const free = await freeHsms(session, comparison, Math.max(zonesMin, zones.length - hsms.length))
  // KMS accepts only a cluster with HSMs in two zones.
  const canReturn = new Set(hsms.map(({ place }) => place.availabilityZone)).size >= KEY_STORE_NEEDS.zones
  if (before !== undefined && before.ConnectionState !== 'DISCONNECTED') {
    const login = loginOf(session.environment, 'backup')
    checkLogin(
      session,
      canReturn ? comparison : { ...comparison, now: undefined },
      login?.role === 'admin' ? login : READY_MADE_ADMIN,
    )
    if (originalId !== undefined && canReturn)
      await withLogins(session, [await adminOf(session, originalId, 'running')], async () => undefined)
  }
  await confirm()

  const tags = {
    ...(originalId && { [TAGS.replaces]: originalId }),
    [TAGS.zones]: zones.map((zone) => zone.slice(-1)).join(' '),
  }
  const cloneId = await createClone(session, comparison, 'replace', tags)
  // The other HSMs follow when the original has freed its share of the quota.
  await addHsms(session, cloneId, zones.slice(0, free))
  const store = await storeOf(session, [originalId])
  const connects = store !== undefined && store.ConnectionState !== 'DISCONNECTED'
  if (connects && !canReturn)
    await withLogins(session, [await adminOf(session, cloneId, 'backup')], async () => undefined)
  if (connects) await setTag(session, cloneId, TAGS.connects)
  if (store !== undefined && canReturn) await moveStore(session, store, cloneId, 'backup', connects)
  return commitReplacement(session, plane, cloneId)
}
