import * as E from 'fp-ts/lib/Either.js'
import { canonicalJson } from '@hsmlab/base'
import { type Rejection, rejection } from '@hsmlab/pkcs11'
import type { CommandId, Username } from '../identifiers.ts'
import type { KeyRecord } from '../key/key-record.ts'
import { sharedWith } from '../sync/entry.ts'
import { joinRecords } from '../sync/merge-record.ts'
import { USER_EXISTS, USER_UNKNOWN } from './decide-users.ts'
import type { Caller, HsmDecision, UserRecord } from './messages.ts'
import { repetition } from './repetition.ts'
import type { HsmState } from './state.ts'
import { typeRules } from './type-rules.ts'

/**
 * Why a key from a clone of this cluster is refused, or `undefined` if it is accepted ("Replicate a key with CloudHSM CLI"). All of the
 * key's users must exist here.
 */
export const adoptionRefusal = ({ users }: HsmState, { user }: Caller, record: KeyRecord): Rejection | undefined => {
  const isOwner = user?.role === 'crypto-user' && user.username === record.owner
  if (!isOwner && user?.role !== 'admin') {
    return rejection('CKR_ACTION_PROHIBITED', 'Only its owner or an admin may replicate a key.')
  }
  const missing = [record.owner, ...sharedWith(record)].find((name) => users.get(name)?.role !== 'crypto-user')
  if (missing === undefined) return undefined
  return rejection('CKR_FUNCTION_FAILED', `The crypto user ${missing} does not exist on the destination cluster.`)
}

const versionOf = (record: Omit<KeyRecord, 'mac'>): string =>
  canonicalJson([record.mutable, [...sharedWith(record)].sort()])

/**
 * Compares the key under a handle with the key that arrives from a clone, once that has this cluster's generation. `outdated`: the two
 * differ, and a merge gives the attributes and shares of the arriving key. `conflicting`: it is another key, or has changes that would
 * survive the merge ("Client SDK 5 key replicate failures").
 */
export const compareReplicas = (standing: KeyRecord, arriving: KeyRecord): 'same' | 'outdated' | 'conflicting' => {
  const isMerged = standing.generation === arriving.generation
  const identityOf = ({ owner, fixed, sealed }: KeyRecord) => canonicalJson([owner, fixed, isMerged ? sealed : ''])
  if (identityOf(standing) !== identityOf(arriving)) return 'conflicting'
  if (versionOf(standing) === versionOf(arriving)) return 'same'
  const merged = isMerged ? joinRecords(standing, arriving).record : arriving
  return versionOf(merged) === versionOf(arriving) ? 'outdated' : 'conflicting'
}

/** The account that an admin replicates to a clone of this cluster ("Replicate a user with CloudHSM CLI"). */
export const replicableUser = (
  { users }: HsmState,
  { user: caller }: Caller,
  username: Username,
  role: 'admin' | 'crypto-user',
): E.Either<Rejection, UserRecord> => {
  if (caller?.role !== 'admin') return E.left(rejection('CKR_USER_NOT_LOGGED_IN', 'Only an admin may replicate users.'))
  const user = users.get(username)
  return user?.role === role ? E.right(user) : E.left(USER_UNKNOWN)
}

/** A replicated account replaces an account with the same name and role, so that the replication is idempotent. */
export const decideReplicateUser = (
  state: HsmState,
  { session, user: caller }: Caller,
  commandId: CommandId,
  user: UserRecord,
): HsmDecision<void> => {
  const refused = (tag: Rejection['_tag'], message: string): HsmDecision<void> => ({
    events: [],
    reply: E.left(rejection(tag, message)),
  })
  const before = repetition(state, commandId, 'UserReplicated', () => undefined)
  if (before !== undefined) return before
  if (caller?.role !== 'admin') return refused('CKR_USER_NOT_LOGGED_IN', 'Only an admin may replicate users.')
  const standing = state.users.get(user.username)
  if (standing !== undefined && standing.role !== user.role) {
    return { events: [], reply: E.left(USER_EXISTS) }
  }
  const { usersMax } = typeRules(state)
  if (standing === undefined && state.users.size >= usersMax) {
    return refused('CKR_FUNCTION_FAILED', `The HSM holds at most ${usersMax} users.`)
  }
  return { events: [{ type: 'UserReplicated', session, commandId, user }], reply: E.right(undefined) }
}
