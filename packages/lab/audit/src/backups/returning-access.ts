/**
 * Compares the protections in a backup with those of a cluster. A key or a user that the cluster lacks is compared with its last state: in
 * that cluster, or else in the newest related cluster that had it, because an earlier replacement may have dropped it without a deletion.
 */
import { handleText, HsmIdCodec, type Username } from '@hsmlab/domain'
import { allClusters, type Cluster, type ControlPlane, isClone, lineageOf } from '@hsmlab/domain/cluster'
import {
  convergedKey,
  hasAccount,
  type HsmFact,
  type HsmState,
  type KeyRecord,
  mtlsPolicyOf,
  quorumPolicyOf,
  sharedWith,
  type UserRecord,
} from '@hsmlab/domain/hsm'
import { accountsOf, mergedKeys } from '../diff/cluster-items.ts'
import { labelText } from '../keys/hsm-key.ts'
import { isLiving } from './choose-backup.ts'
import {
  type LooserAccount,
  looserCluster,
  looserKey,
  type LooserSetting,
  looserUser,
  resetGroup,
} from './protections.ts'

/** `key` is a key reference. */
type OfKey = Readonly<{ key: string; label: string }>

/** A protection that a restore would loosen. A share with `isAsBefore` loosens nothing: the key had it until it was deleted. */
export type ReturningAccess =
  | Readonly<{ kind: 'user' | LooserAccount; user: string }>
  | (OfKey & Readonly<{ kind: 'share'; user: string; isAsBefore?: true }>)
  | (OfKey & Readonly<{ kind: 'extractable' }>)
  | (OfKey & LooserSetting & Readonly<{ kind: 'attribute' }>)
  | (LooserSetting & Readonly<{ kind: 'policy' }>)

/** The last state of each key and user that a cluster ever had, and the time of each user's last deletion. The keys are the cluster's id and the handle or username. */
export type LastStates = Readonly<{
  keys: Map<string, KeyRecord | undefined>
  users: Map<string, UserRecord & Readonly<{ at: number }>>
  deletedAt: Map<string, number>
}>

const changeTime = ({ changedAt = 0 }: UserRecord): number => changedAt

/** Call it after each fact of each HSM, in any order of the HSMs. An HSM that has missed a change does not hide it. */
export const noteLastStates = (
  { keys, users, deletedAt }: LastStates,
  state: HsmState,
  { at, event }: HsmFact,
): void => {
  const clusterId = state.identity?.clusterId
  const records =
    event.type === 'KeyPairGenerated'
      ? [event.publicRecord, event.privateRecord]
      : 'record' in event
        ? [event.record]
        : []
  for (const key of records.flatMap(({ handle }) => state.keys.get(handle) ?? [])) {
    const id = `${clusterId} ${key.handle}`
    keys.set(id, convergedKey([keys.get(id) ?? key, key]))
  }
  const name = event.type === 'UserReplicated' ? event.user.username : 'username' in event ? event.username : ''
  if (event.type === 'UserDeleted')
    deletedAt.set(`${clusterId} ${name}`, Math.max(event.changedAt ?? 0, deletedAt.get(`${clusterId} ${name}`) ?? 0))
  const [[user], known] = [accountsOf([state], name), users.get(`${clusterId} ${name}`)]
  if (user !== undefined && (known === undefined || (changeTime(user) - changeTime(known) || at - known.at) >= 0))
    users.set(`${clusterId} ${name}`, { ...user, at })
}

type Evidence = Readonly<{
  plane: ControlPlane
  original: Cluster
  lastStates: LastStates
  unreadLogs: ReadonlyArray<string>
}>

/** `now` are the HSMs of the cluster. `unknown` has the references and usernames whose last state may be in a log that cannot be read. */
export const returningAccess = (
  now: ReadonlyArray<HsmState>,
  saved: HsmState,
  { plane, original, lastStates, unreadLogs }: Evidence,
): Readonly<{ access: ReadonlyArray<ReturningAccess>; unknown: ReadonlyArray<string> }> => {
  const related = allClusters(plane).filter((each) => lineageOf(each) === lineageOf(original) && !isClone(each))
  const clusters = [original, ...related.toReversed().sort((a, b) => Number(isLiving(a)) - Number(isLiving(b)))]
  // The name of a zone stands for the logs of all its HSMs.
  const isUnread = ({ hsms, gone }: Cluster): boolean =>
    unreadLogs.some((log) => !HsmIdCodec.is(log) || log in hsms || log in gone)
  const unknown: string[] = []
  const lastOf = <A>(states: ReadonlyMap<string, A>, id: string | number, name: string): A | undefined => {
    const index = clusters.findIndex(({ clusterId }) => states.has(`${clusterId} ${id}`))
    if (index < 0 || clusters.slice(0, index + 1).some(isUnread)) unknown.push(name)
    return states.get(`${clusters[index]?.clusterId} ${id}`)
  }

  const policiesOf = (hsm: HsmState) => ({ quorum: quorumPolicyOf(hsm), mtls: mtlsPolicyOf(hsm) })
  const policies = [
    ...now.flatMap((hsm) => looserCluster(policiesOf(hsm), policiesOf(saved))),
    ...resetGroup(plane, original),
  ]

  const users = [...saved.users].flatMap(([user, account]): ReadonlyArray<ReturningAccess> => {
    const exists = hasAccount(now, user)
    const accounts = exists ? accountsOf(now, user) : [lastOf(lastStates.users, user, user) ?? account]
    const newest = accounts.filter((each) => changeTime(each) === Math.max(...accounts.map(changeTime)))
    const kinds = [...(exists ? [] : (['user'] as const)), ...newest.flatMap((each) => looserUser(each, account))]
    return kinds.map((kind) => ({ kind, user }))
  })

  /** Whether the name now belongs to another account than in the backup. */
  const isNamesake = (user: Username): boolean =>
    hasAccount(now, user) &&
    related.some(
      ({ clusterId }) =>
        (lastStates.deletedAt.get(`${clusterId} ${user}`) ?? 0) > (saved.users.get(user)?.changedAt ?? 0),
    )
  const current = new Map(mergedKeys(now).map((record) => [record.handle, record]))
  const keys = [...saved.keys].flatMap(([handle, record]): ReadonlyArray<ReturningAccess> => {
    const ofKey = { key: handleText(handle), label: labelText(record.mutable.CKA_LABEL) }
    const last = current.get(handle) ?? lastOf(lastStates.keys, handle, ofKey.key)
    const shares = sharedWith(record).flatMap((user): ReadonlyArray<ReturningAccess> => {
      const isAsBefore = last !== undefined && sharedWith(last).includes(user)
      // A share outlives its user.
      if (saved.users.get(user)?.role !== 'crypto-user' || (isAsBefore && current.has(handle))) return []
      return [{ kind: 'share', user, ...ofKey, ...(isAsBefore && !isNamesake(user) && { isAsBefore }) }]
    })
    const attributes = looserKey(last ?? record, record).map((each): ReturningAccess =>
      each.name === 'extractable' ? { kind: 'extractable', ...ofKey } : { kind: 'attribute', ...ofKey, ...each },
    )
    return [...shares, ...attributes]
  })

  const all = [...policies.map((each) => ({ kind: 'policy', ...each }) as const), ...users, ...keys]
  return { access: [...new Map(all.map((each) => [JSON.stringify(each), each])).values()], unknown }
}
