import * as E from 'fp-ts/lib/Either.js'
import type { InstanceAddress } from '@hsmlab/adapter-node/local'
import { historyAt, isAway } from '@hsmlab/audit'
import type { AsyncResult } from '@hsmlab/operator-api'
import type { Inventory } from '../file/resources.ts'

/** Counts the resources of an instance. HSMs in `staleZones` are ignored, because they may not have received a deletion yet. */
export const inventoryOf = async (
  address: InstanceAddress,
  staleZones: ReadonlyArray<string> = [],
): AsyncResult<Inventory> => {
  const history = await historyAt(address)
  if (E.isLeft(history)) return history
  const unread = history.right.broken.find((each) => isAway(each) && each.log !== 'audit')
  if (unread !== undefined) return E.left(unread)
  const { clusters, kms, s3, ebs, databases } = history.right
  const members = new Set<string>(clusters.flatMap(({ hsms }) => hsms.map(({ hsmId }) => hsmId)))
  const hsms = history.right.hsms.filter(
    ({ hsmId, availabilityZone = '' }) => members.has(hsmId) && !staleZones.includes(availabilityZone),
  )
  const distinct = (names: ReadonlyArray<string>): number => new Set(names).size
  const kmsKeys = kms?.keys.filter(({ state }) => !/^Pending(?:Replica)?Deletion$/.test(state)) ?? []
  return E.right({
    hsmKeys: distinct(hsms.flatMap(({ clusterId, keys }) => keys.map(({ handle }) => `${clusterId} ${handle}`))),
    hsmUsers: distinct(hsms.flatMap(({ clusterId, users }) => users.map(({ username }) => `${clusterId} ${username}`))),
    clusters: clusters.filter(({ state }) => !state.startsWith('DELETE')).length,
    hsms: clusters.flatMap((cluster) => cluster.hsms).filter(({ state }) => !state.startsWith('DELETE')).length,
    kmsKeys: kmsKeys.length,
    grants: kmsKeys.flatMap(({ grants }) => grants).length,
    buckets: s3?.buckets.length ?? 0,
    objects: s3?.buckets.reduce((sum, { keys }) => sum + keys, 0) ?? 0,
    volumes: ebs?.volumes.length ?? 0,
    databases: databases?.instances.length ?? 0,
    snapshots: (ebs?.snapshots.length ?? 0) + (databases?.snapshots.length ?? 0),
  })
}
