import { handleText, type Username } from '@hsmlab/domain'
import { allClusters, type Cluster, type ControlPlane, hsmsOf, servingHsmIds, stateOf } from '@hsmlab/domain/cluster'
import {
  consensusOf,
  convergedKey,
  hasAccount,
  type HsmState,
  type KeyRecord,
  mergeUsers,
  mtlsPolicyOf,
  quorumPolicyOf,
  sharedWith,
  type UserRecord,
} from '@hsmlab/domain/hsm'
import { userView } from '@hsmlab/protocol'
import { hsmAlgorithm } from '../keys/algorithms.ts'
import { hexOf, labelText } from '../keys/hsm-key.ts'
import { shownClusters } from '../replay/restore-clones.ts'
import { type FieldValue, type Item, tagFields } from './item.ts'

/** `undefined` if there is no HSM. Lists are compared by their contents. */
export const agreed = (hsms: ReadonlyArray<HsmState>, read: (hsm: HsmState) => FieldValue): FieldValue | undefined => {
  const distinct = new Map(hsms.map(read).map((value) => [JSON.stringify(value), value]))
  return hsms.length === 0 ? undefined : consensusOf([...distinct.values()])
}

export const accountsOf = (hsms: ReadonlyArray<HsmState>, username: string): ReadonlyArray<UserRecord> =>
  hsms.flatMap(({ users }) => users.get(username as Username) ?? [])

/** The users as `cloudhsm-cli user list` describes them. A deletion counts even if some HSM has missed it. */
export const userItems = (within: string, hsms: ReadonlyArray<HsmState>): ReadonlyArray<Item> =>
  mergeUsers(hsms.map(({ users }) => [...users.values()].map(userView)))
    .filter(({ username }) => hasAccount(hsms, username))
    .map(({ username: id, role, locked, mfa, quorum, coverage }) => {
      const fields = {
        role: role === 'internal(APPLIANCE_USER)' ? 'appliance-user' : role,
        locked: locked === 'inconsistent' ? locked : locked === 'true',
        mfa,
        quorum,
        'cluster-coverage': coverage,
      }
      const passwordTimes = accountsOf(hsms, id).map(({ changedAt = 0 }) => changedAt)
      return { kind: 'user', id, within, fields, passwordTimes }
    })

/** `CKA_WRAP_WITH_TRUSTED` is `wrap-with-trusted` in CloudHSM CLI, and `CKO_SECRET_KEY` is `secret-key`. */
export const cliName = (constant: string): string => constant.slice('CKA_'.length).toLowerCase().replaceAll('_', '-')

type KeyAttributes = Item['fields'] &
  Readonly<Record<'label' | 'algorithm' | 'class' | 'owner' | 'id', string> & { 'shared-users': ReadonlyArray<string> }>

const keyFields = (record: KeyRecord): KeyAttributes => {
  const { owner, fixed } = record
  const { CKA_LABEL, CKA_ID, ...attributes } = record.mutable
  return {
    label: labelText(CKA_LABEL),
    algorithm: hsmAlgorithm(record.fixed).name,
    class: cliName(fixed.CKA_CLASS),
    owner,
    id: CKA_ID === '' ? '' : `0x${hexOf(CKA_ID)}`,
    ...Object.fromEntries(Object.entries(attributes).map(([name, value]) => [cliName(name), value])),
    'shared-users': sharedWith(record),
    ...(fixed.quorum && { 'use-quorum': fixed.quorum.use, 'manage-quorum': fixed.quorum.manage }),
  }
}

/** All fields of a key in `hsmlab replay`. A comparison leaves out the last two. */
export const keyAttributes = (record: KeyRecord): KeyAttributes => {
  const { CKA_SENSITIVE: sensitive, CKA_NEVER_EXTRACTABLE } = record.fixed
  return { ...keyFields(record), sensitive, 'never-extractable': CKA_NEVER_EXTRACTABLE }
}

export const keyItem = (within: string, record: KeyRecord): Item => {
  const [{ handle, fixed }, fields] = [record, keyFields(record)]
  const { CKA_TOKEN, CKA_CHECK_VALUE, CKA_EC_POINT, CKA_MODULUS } = fixed
  const material = CKA_EC_POINT ?? CKA_MODULUS ?? CKA_CHECK_VALUE ?? `${handle} ${record.generation}`
  return { kind: 'key', id: handleText(handle), within, name: fields.label, fields, ...(CKA_TOKEN && { material }) }
}

/** The keys that the HSMs have once they are synchronized. */
export const mergedKeys = (hsms: ReadonlyArray<HsmState>): ReadonlyArray<KeyRecord> =>
  [...new Set(hsms.flatMap(({ keys }) => [...keys.keys()]))].flatMap(
    (handle) =>
      convergedKey(hsms.flatMap(({ keys, tombstones }) => keys.get(handle) ?? tombstones.get(handle) ?? [])) ?? [],
  )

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
    state: stateOf(cluster),
    'hsm-type': cluster.hsmType,
    mode: cluster.mode,
    'backup-retention-days': cluster.backupRetentionDays,
    ...settingFields(hsms),
    ...tagFields(cluster.tags),
  },
})

export const hasContents = ({ phase }: HsmState): boolean => phase !== 'BLANK' && phase !== 'ZEROIZED'

/** Excludes HSMs that are still being created or have lost their keys. */
export const membersOf = (cluster: Cluster, states: ReadonlyMap<string, HsmState>): ReadonlyArray<HsmState> =>
  servingHsmIds(cluster)
    .flatMap((hsmId) => states.get(hsmId) ?? [])
    .filter(hasContents)

/** The clusters whose contents are unknown, because only HSMs that are missing from `states` could have them. */
export const unknownClusters = (plane: ControlPlane, states: ReadonlyMap<string, HsmState>): ReadonlyArray<string> =>
  allClusters(plane)
    .filter(
      (cluster) => membersOf(cluster, states).length === 0 && servingHsmIds(cluster).some((id) => !states.has(id)),
    )
    .map(({ clusterId }) => clusterId)

/** Clusters with their HSMs, users and keys. `states` maps HSM ids to their states. The contents of `skipped` clusters are left out. */
export const clusterItems = (
  plane: ControlPlane,
  states: ReadonlyMap<string, HsmState>,
  skipped: ReadonlyArray<string> = [],
): ReadonlyArray<Item> =>
  shownClusters(plane).flatMap((cluster) => {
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
