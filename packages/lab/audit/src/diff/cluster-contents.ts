import { handleText } from '@hsmlab/domain'
import { consensusOf, hasAccount, type HsmState, type KeyRecord } from '@hsmlab/domain/hsm'
import { accountsOf, keyAttributes, mergedKeys, settingFields, userItems } from './cluster-items.ts'
import type { Item } from './item.ts'

type Fields = Item['fields']

/** A user or a key. `name` is the label of a key. */
type Member = Pick<Item, 'id' | 'name' | 'fields'>

/** `fields` has the HSM's own values of the fields that differ. `undeleted`: the HSM has missed the deletion. */
export type HsmDifference = Member &
  Readonly<{ hsmId: string; kind: 'settings' | 'user' | 'key'; difference: 'missing' | 'undeleted' | 'different' }>

/** The contents of the HSMs `hsmIds`, merged as for `replay --diff`, and where each HSM differs from them. */
export type ClusterContents = Readonly<{
  clusterId: string
  hsmIds: ReadonlyArray<string>
  settings: Fields
  users: ReadonlyArray<Member>
  keys: ReadonlyArray<Member>
  differences: ReadonlyArray<HsmDifference>
}>

const byId = (a: Member, b: Member): number => (a.id < b.id ? -1 : 1)

const idOf = ({ identity }: HsmState): string => identity?.hsmId ?? ''

const keyOf = (record: KeyRecord): Member => {
  const fields = keyAttributes(record)
  return { id: handleText(record.handle), name: fields.label, fields }
}

/** The users of `hsms`. A password is `older` if another HSM of `all` got one later. */
const usersOf = (hsms: ReadonlyArray<HsmState>, all: ReadonlyArray<HsmState>): ReadonlyArray<Member> =>
  userItems('', hsms).map(({ id, fields, passwordTimes = [] }) => {
    const isOlder = accountsOf(all, id).some(({ changedAt = 0 }) => changedAt > Math.max(...passwordTimes))
    const failures = consensusOf(accountsOf(hsms, id).map((user) => user.failures))
    return { id, fields: { ...fields, 'failed-logins': failures, ...(isOlder && { password: 'older' }) } }
  })

type Comparison = Omit<HsmDifference, 'hsmId'>

const compare = (kind: Comparison['kind'], merged: Member, own: Member | undefined): ReadonlyArray<Comparison> => {
  if (own === undefined) return [{ kind, ...merged, difference: 'missing', fields: {} }]
  const fields = Object.keys({ ...merged.fields, ...own.fields })
    .filter((name) => name !== 'cluster-coverage')
    .filter((name) => JSON.stringify(own.fields[name]) !== JSON.stringify(merged.fields[name]))
    .map((name) => [name, own.fields[name] ?? 'none'] as const)
  return fields.length === 0 ? [] : [{ kind, ...merged, difference: 'different', fields: Object.fromEntries(fields) }]
}

const keyDifferences = ({ keys }: HsmState, merged: ReadonlyMap<number, KeyRecord>): ReadonlyArray<Comparison> => [
  ...[...merged.values()].flatMap((record) => {
    const own = keys.get(record.handle)
    return own === record ? [] : compare('key', keyOf(record), own && keyOf(own))
  }),
  ...[...keys.values()]
    .filter(({ handle }) => !merged.has(handle))
    .map((record): Comparison => ({ kind: 'key', ...keyOf(record), difference: 'undeleted' })),
]

export const clusterContents = (clusterId: string, hsms: ReadonlyArray<HsmState>): ClusterContents => {
  const [settings, users] = [settingFields(hsms), usersOf(hsms, hsms).toSorted(byId)]
  const records = new Map(mergedKeys(hsms).map((record) => [record.handle, record]))
  const differences = hsms.flatMap((hsm) => {
    const ownUsers = new Map(usersOf([hsm], hsms).map((user) => [user.id, user]))
    return [
      ...compare('settings', { id: clusterId, fields: settings }, { id: clusterId, fields: settingFields([hsm]) }),
      ...users.flatMap((user) => compare('user', user, ownUsers.get(user.id))),
      ...[...ownUsers.values()]
        .filter(({ id }) => !hasAccount(hsms, id))
        .map(({ id, fields: { role } }): Comparison => ({
          kind: 'user',
          id,
          fields: { role },
          difference: 'undeleted',
        })),
      ...keyDifferences(hsm, records).toSorted(byId),
    ].map((difference) => ({ hsmId: idOf(hsm), ...difference }))
  })
  const keys = [...records.values()].map(keyOf).sort(byId)
  return { clusterId, hsmIds: hsms.map(idOf), settings, users, keys, differences }
}
