/**
 * An HSM that has missed a deletion or a tightened protection still has the older state. If the HSMs that know the change go away, that
 * state is the cluster's again. The rules for "looser" are those of a restore.
 */
import { visible } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import {
  hasAccount,
  type HsmState,
  mtlsPolicyOf,
  quorumPolicyOf,
  sharedWith,
  type UserRecord,
} from '@hsmlab/domain/hsm'
import type { Loss } from '@hsmlab/operator-api'
import { type LooserAccount, looserCluster, looserKey, type LooserSetting, looserUser } from '../backups/protections.ts'
import { accountsOf, mergedKeys } from '../diff/cluster-items.ts'
import type { Item } from '../diff/item.ts'
import { labelText } from '../keys/hsm-key.ts'
import { type Holders, missingFrom } from './hsm-losses.ts'

type Hsms = ReadonlyArray<HsmState>

/** An older password is a loss of its own kind. */
const ACCOUNT_CHANGES: Readonly<Record<LooserAccount, string | undefined>> = {
  password: undefined,
  unlocked: 'the lockout ends',
  'no-mfa': 'no second factor is needed',
  'signing-key': 'another key signs for quorum approvals and MFA',
  admin: 'the role becomes admin',
  'crypto-user': 'the role becomes crypto-user',
}

const settingText = ({ name, from, to }: LooserSetting): string =>
  name.endsWith('template')
    ? `${name} demands less`
    : from === undefined
      ? `${name} ${to} returns`
      : `${name} changes from ${from} to ${to}`

/** Users and policies are not synchronized. A protection that one of `before` has is lost if each of `after` lacks it. */
const lackedByAll = <A>(
  before: ReadonlyArray<A>,
  after: ReadonlyArray<A>,
  looser: (from: A, to: A) => ReadonlyArray<string>,
): ReadonlyArray<string> => [
  ...new Set(
    before.flatMap((from) => {
      const [first = [], ...others] = after.map((to) => looser(from, to))
      return first.filter((change) => others.every((changes) => changes.includes(change)))
    }),
  ),
]

const newestAccounts = (hsms: Hsms, username: string): ReadonlyArray<UserRecord> => {
  const accounts = hasAccount(hsms, username) ? accountsOf(hsms, username) : []
  const newest = Math.max(...accounts.map(({ changedAt = 0 }) => changedAt))
  return accounts.filter(({ changedAt = 0 }) => changedAt === newest)
}

const ofPolicies = (clusterId: string, before: Hsms, after: Hsms): ReadonlyArray<Loss> => {
  const policiesOf = (hsm: HsmState) => ({ quorum: quorumPolicyOf(hsm), mtls: mtlsPolicyOf(hsm) })
  return lackedByAll(before.map(policiesOf), after.map(policiesOf), (from, to) =>
    looserCluster(from, to).map(settingText),
  ).map((change) => ({ kind: 'policy', clusterId, change }))
}

const ofUsers = (clusterId: string, before: Hsms, after: Hsms): ReadonlyArray<Loss> =>
  [...new Set(before.flatMap(({ users }) => [...users.keys()]))].flatMap((username) => {
    const accounts = newestAccounts(before, username)
    const role = accounts[0]?.role ?? ''
    return lackedByAll(accounts, newestAccounts(after, username), (from, to) =>
      looserUser(from, to).flatMap((kind) => ACCOUNT_CHANGES[kind] ?? []),
    ).map((change): Loss => ({ kind: 'user-protection', clusterId, username, role, change }))
  })

const ofKeys = (clusterId: string, before: Hsms, after: Holders<HsmState>): ReadonlyArray<Loss> => {
  const current = new Map(mergedKeys(before).map((record) => [record.handle, record]))
  return mergedKeys(after.keys).flatMap((to) => {
    const from = current.get(to.handle)
    if (from === undefined) return []
    // A share outlives its user, but then gives no access.
    const shares = sharedWith(to).filter((user) => !sharedWith(from).includes(user) && hasAccount(after.users, user))
    const changes = [
      ...looserKey(from, to).map(settingText),
      ...shares.map((user) => `shared with ${visible(user)} again`),
    ]
    const key = { clusterId, handle: handleText(from.handle), label: labelText(from.mutable.CKA_LABEL) }
    return changes.map((change): Loss => ({ kind: 'key-protection', ...key, change }))
  })
}

/** The deleted keys, certificates and users that `after` has again. */
export const lostDeletions = (
  clusterId: string,
  before: ReadonlyArray<Item>,
  after: ReadonlyArray<Item>,
): ReadonlyArray<Loss> =>
  missingFrom(clusterId, after, before).flatMap((loss): ReadonlyArray<Loss> => {
    if ('handle' in loss) return [{ ...loss, kind: loss.kind === 'key' ? 'key-deletion' : 'certificate-deletion' }]
    return loss.kind === 'user' ? [{ ...loss, kind: 'user-deletion' }] : []
  })

/** The policies, users and keys that stay, but with less protection. */
export const lostProtections = (
  clusterId: string,
  before: Holders<HsmState>,
  after: Holders<HsmState>,
): ReadonlyArray<Loss> => [
  ...ofPolicies(clusterId, before.users, after.users),
  ...ofUsers(clusterId, before.users, after.users),
  ...ofKeys(clusterId, before.keys, after),
]
