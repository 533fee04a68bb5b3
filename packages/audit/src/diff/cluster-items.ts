import { handleText } from '@hsmlab/domain'
import { allClusters, type Cluster, type ControlPlane, hsmsOf, stateOf } from '@hsmlab/domain/cluster'
import {
  type HsmState,
  isLocked,
  type KeyRecord,
  latestStamp,
  mtlsPolicyOf,
  quorumPolicyOf,
  type UserRecord,
} from '@hsmlab/domain/hsm'
import { hsmAlgorithm } from '../keys/algorithms.ts'
import { hexOf, labelText } from '../keys/hsm-key.ts'
import { type FieldValue, type Item, tagFields } from './item.ts'

/** HSMs do not synchronize users and settings. Values that differ are reported as `inconsistent`, as in CloudHSM CLI. */
export const agreed = <A>(all: ReadonlyArray<A>, read: (each: A) => FieldValue): FieldValue | undefined => {
  const [first, ...others] = all.map(read)
  return others.every((other) => JSON.stringify(other) === JSON.stringify(first)) ? first : 'inconsistent'
}

const ROLES: Readonly<Partial<Record<string, string>>> = { PRECO: 'unactivated-admin' }

export const userItems = (within: string, hsms: ReadonlyArray<HsmState>): ReadonlyArray<Item> =>
  [...new Set(hsms.flatMap(({ users }) => [...users.keys()]))].map((id) => {
    const copies = hsms.flatMap(({ users }): UserRecord | ReadonlyArray<never> => users.get(id) ?? [])
    const fields = {
      role: agreed(copies, ({ role }) => ROLES[role] ?? role),
      locked: agreed(copies, isLocked),
      mfa: agreed(copies, ({ signer }) => signer?.mfa === true),
      quorum: agreed(copies, ({ signer }) => signer !== undefined),
      'cluster-coverage': copies.length === hsms.length ? 'full' : 'inconsistent',
    }
    return { kind: 'user', id, within, fields, passwordTimes: copies.map(({ changedAt = 0 }) => changedAt) }
  })

/** `CKA_WRAP_WITH_TRUSTED` is `wrap-with-trusted` in CloudHSM CLI, and `CKO_SECRET_KEY` is `secret-key`. */
const cliName = (constant: string): string => constant.slice('CKA_'.length).toLowerCase().replaceAll('_', '-')

export const keyItem = (within: string, record: KeyRecord): Item => {
  const { handle, owner, fixed, shares } = record
  const { CKA_LABEL, CKA_ID, ...attributes } = record.mutable
  const label = labelText(CKA_LABEL)
  const fields = {
    label,
    algorithm: hsmAlgorithm(record.fixed).name,
    class: cliName(fixed.CKA_CLASS),
    owner,
    id: CKA_ID === '' ? '' : `0x${hexOf(CKA_ID)}`,
    ...Object.fromEntries(Object.entries(attributes).map(([name, value]) => [cliName(name), value])),
    'shared-users': Object.entries(shares)
      .flatMap(([username, { shared }]) => (shared ? [username] : []))
      .sort(),
    ...(fixed.quorum && { 'use-quorum': fixed.quorum.use, 'manage-quorum': fixed.quorum.manage }),
  }
  const { CKA_TOKEN, CKA_CHECK_VALUE, CKA_EC_POINT, CKA_MODULUS } = fixed
  const material = CKA_EC_POINT ?? CKA_MODULUS ?? CKA_CHECK_VALUE ?? `${handle} ${record.generation}`
  return { kind: 'key', id: handleText(handle), within, name: label, fields, ...(CKA_TOKEN && { material }) }
}

const isNewer = (one: KeyRecord, other: KeyRecord): boolean =>
  one.generation === other.generation
    ? (latestStamp(one) ?? '') > (latestStamp(other) ?? '')
    : one.generation > other.generation

/** Uses the newest copy of each key, and applies a deletion even if some HSM missed it. Synchronization converges on that state. */
export const mergedKeys = (hsms: ReadonlyArray<HsmState>): ReadonlyArray<KeyRecord> => {
  const newest = new Map<number, KeyRecord>()
  for (const { keys } of hsms) {
    for (const record of keys.values()) {
      const known = newest.get(record.handle)
      if (known === undefined || isNewer(record, known)) newest.set(record.handle, record)
    }
  }
  const isDeleted = ({ handle, generation }: KeyRecord): boolean =>
    hsms.some(({ tombstones }) => (tombstones.get(handle)?.generation ?? -1) >= generation)
  return [...newest.values()].filter((record) => !isDeleted(record))
}

/** The quorum values and mTLS settings that the HSMs store. */
export const settingFields = (hsms: ReadonlyArray<HsmState>): Item['fields'] => ({
  'user-quorum': agreed(hsms, (hsm) => quorumPolicyOf(hsm).values.user),
  'quorum-quorum': agreed(hsms, (hsm) => quorumPolicyOf(hsm).values.quorum),
  'cluster-quorum': agreed(hsms, (hsm) => quorumPolicyOf(hsm).values.cluster),
  'mtls-enforcement': agreed(hsms, (hsm) => mtlsPolicyOf(hsm).level),
  'mtls-trust-anchors': agreed(hsms, (hsm) => mtlsPolicyOf(hsm).anchors.map(({ reference }) => String(reference))),
})

const clusterItem = (cluster: Cluster, hsms: ReadonlyArray<HsmState>): Item => ({
  kind: 'cluster',
  id: cluster.clusterId,
  fields: {
    state: stateOf(cluster, false),
    'hsm-type': cluster.hsmType,
    mode: cluster.mode,
    'backup-retention-days': cluster.backupRetentionDays,
    ...settingFields(hsms),
    ...tagFields(cluster.tags),
  },
})

const servingIds = (cluster: Cluster): ReadonlyArray<string> =>
  hsmsOf(cluster).flatMap(({ hsmId, state }) => (state === 'ACTIVE' || state === 'DEGRADED' ? [hsmId] : []))

export const hasContents = ({ phase }: HsmState): boolean => phase !== 'BLANK' && phase !== 'ZEROIZED'

/** Excludes HSMs that are still being created or have lost their keys. */
export const membersOf = (cluster: Cluster, states: ReadonlyMap<string, HsmState>): ReadonlyArray<HsmState> =>
  servingIds(cluster)
    .flatMap((hsmId) => states.get(hsmId) ?? [])
    .filter(hasContents)

/** The clusters whose contents are unknown, because only HSMs that are missing from `states` could have them. */
export const unknownClusters = (plane: ControlPlane, states: ReadonlyMap<string, HsmState>): ReadonlyArray<string> =>
  allClusters(plane)
    .filter((cluster) => membersOf(cluster, states).length === 0 && servingIds(cluster).some((id) => !states.has(id)))
    .map(({ clusterId }) => clusterId)

/** Clusters with their HSMs, users and keys. `states` maps HSM ids to their states. The contents of `skipped` clusters are left out. */
export const clusterItems = (
  plane: ControlPlane,
  states: ReadonlyMap<string, HsmState>,
  skipped: ReadonlyArray<string> = [],
): ReadonlyArray<Item> =>
  allClusters(plane).flatMap((cluster) => {
    const { clusterId: within } = cluster
    const members = skipped.includes(within) ? [] : membersOf(cluster, states)
    const hsms = hsmsOf(cluster).map(({ hsmId, state, place }): Item => ({
      kind: 'hsm',
      id: hsmId,
      within,
      fields: { state, 'availability-zone': place.availabilityZone, address: place.eniIp },
    }))
    const keys = mergedKeys(members).map((record) => keyItem(within, record))
    return [clusterItem(cluster, members), ...hsms, ...userItems(within, members), ...keys]
  })
